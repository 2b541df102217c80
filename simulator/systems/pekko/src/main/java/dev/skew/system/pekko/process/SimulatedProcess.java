package dev.skew.system.pekko.process;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the threads of one JVM. A step takes one input from the machine, and then runs the
 * tasks that it causes on the calling thread, in an order that the seed decides. It takes no
 * virtual time.
 */
public final class SimulatedProcess implements Executor {

  /** Far more than the start of a node or any burst of messages needs. */
  private static final int MAX_TASKS_PER_STEP = 2_000_000;

  private static final int MAX_CLOCK_READS_PER_STEP = 20_000_000;

  private static final ThreadLocal<@Nullable SimulatedProcess> CURRENT = new ThreadLocal<>();

  private final ProcessHost host;
  private final ClassLoader loader;
  private final RandomSource random;
  private final RandomSource taskOrder;
  private final Timers timers = new Timers();
  private final List<Runnable> ready = new ArrayList<>();
  private final IdentityHashMap<Object, Object> ownCopies =
      new IdentityHashMap<>(); // never iterated
  private IdentityHashMap<Object, @Nullable Object> threadLocals =
      new IdentityHashMap<>(); // never iterated

  /** The index in {@link #ready} of the first task that the running task has caused. */
  private int firstCaused;

  private int tasks;
  private int clockReads;
  private long wakeNanos = Long.MAX_VALUE;
  private boolean hasExited;

  /** The thread of the step in progress; null between steps. */
  private volatile @Nullable Thread owner;

  private volatile @Nullable NodeCodeException failure;

  /**
   * @param loader the context class loader during a step
   */
  public SimulatedProcess(ProcessHost host, ClassLoader loader, Seed seed) {
    this.host = host;
    this.loader = loader;
    this.random = seed.fork("process", "random").random();
    this.taskOrder = seed.fork("process", "tasks").random();
  }

  /** The process whose step runs on this thread. */
  public static SimulatedProcess current() {
    SimulatedProcess process = CURRENT.get();
    if (process == null) {
      throw Hazard.THREAD.at(Thread.currentThread().getName());
    }
    return process;
  }

  /** Makes another process the current one, and returns the one that it replaces. */
  static @Nullable SimulatedProcess swap(@Nullable SimulatedProcess next) {
    SimulatedProcess previous = CURRENT.get();
    CURRENT.set(next);
    return previous;
  }

  /**
   * Runs an input, the timers that are due, and all tasks that they cause.
   *
   * @param observer runs last, and may read the state of the code
   * @throws NodeCodeException if the code has done something that cannot be simulated
   */
  public void step(Runnable input, Runnable observer) {
    Thread thread = Thread.currentThread();
    ClassLoader outerLoader = thread.getContextClassLoader();
    SimulatedProcess outer = swap(this);
    thread.setContextClassLoader(loader);
    owner = thread;
    tasks = 0;
    clockReads = 0;
    try {
      throwIfFailed();
      run(input);
      runDueTimers();
      runReadyTasks();
      observer.run();
    } finally {
      owner = null;
      thread.setContextClassLoader(outerLoader);
      swap(outer);
    }
    requestNextStep();
  }

  /** Call this before the step that {@link ProcessHost#wakeAt} has asked for. */
  public void onWakeUp() {
    wakeNanos = Long.MAX_VALUE;
  }

  private void runDueTimers() {
    long nowNanos = host.monotonicNanos();
    for (Runnable due = timers.takeDue(nowNanos); due != null; due = timers.takeDue(nowNanos)) {
      run(due);
    }
  }

  private void runReadyTasks() {
    while (!ready.isEmpty() && !hasExited) {
      int last = ready.size() - 1;
      int chosen = last == 0 ? 0 : taskOrder.nextInt(ready.size());
      Runnable task = ready.set(chosen, ready.get(last));
      ready.remove(last);
      run(task);
    }
  }

  private void run(Runnable task) {
    if (++tasks > MAX_TASKS_PER_STEP) {
      throw stop(Hazard.BUSY_LOOP.at(String.format(Locale.ROOT, "%,d tasks in a row", tasks - 1)));
    }
    firstCaused = ready.size();
    try {
      task.run();
    } catch (NodeCodeException e) {
      stop(e);
    } catch (LinkageError e) {
      stop(
          new NodeCodeException(
              "cannot load its code: " + e,
              "Put the application and all its libraries on the class path.",
              e));
    } catch (RuntimeException e) {
      logUncaught(e);
    } catch (StackOverflowError e) {
      logUncaught(e);
      exit(); // as Pekko ends its JVM at a fatal error
    }
    throwIfFailed();
  }

  private void logUncaught(Throwable thrown) {
    host.log(new LogRecord(LogRecord.Level.ERROR, Thread.class.getName(), "Uncaught " + thrown));
  }

  private void requestNextStep() {
    long dueNanos = timers.nextDueNanos();
    if (dueNanos < wakeNanos) {
      wakeNanos = dueNanos;
      host.wakeAt(dueNanos);
    }
  }

  /**
   * Lets the running task wait for other tasks, as Pekko does while it starts. The tasks that it
   * has caused run first, because an older task could need a lock or an extension that it holds.
   *
   * @return false if the condition does not hold when no task is left
   */
  public boolean runUntil(BooleanSupplier condition) {
    int ownFirstCaused = firstCaused;
    IdentityHashMap<Object, @Nullable Object> ownLocals = threadLocals;
    threadLocals = new IdentityHashMap<>(); // the tasks would run on other threads
    try {
      while (!condition.getAsBoolean() && !ready.isEmpty()) {
        ownFirstCaused = Math.min(ownFirstCaused, ready.size() - 1);
        run(ready.remove(ownFirstCaused));
      }
    } finally {
      threadLocals = ownLocals;
      firstCaused = Math.min(ownFirstCaused, ready.size());
    }
    return condition.getAsBoolean();
  }

  @Override
  public void execute(Runnable task) {
    checkThread();
    ready.add(task);
  }

  /** Runs an action at a time of the monotonic clock. */
  public Timers.Timer scheduleAt(long monotonicNanos, Runnable action) {
    checkThread();
    return timers.add(monotonicNanos, action);
  }

  public Timers.Timer scheduleAfter(long delayNanos, Runnable action) {
    return scheduleAt(host.monotonicNanos() + Math.min(delayNanos, Long.MAX_VALUE / 2), action);
  }

  private void checkThread() {
    if (!Thread.currentThread().equals(owner)) {
      throw stop(Hazard.THREAD.at(Thread.currentThread().getName()));
    }
  }

  /**
   * Stops the run at the end of the current task, even if the code catches the exception.
   *
   * @return the exception, for the caller to throw
   */
  public NodeCodeException stop(NodeCodeException reason) {
    if (failure == null) {
      failure = reason;
    }
    return reason;
  }

  private void throwIfFailed() {
    NodeCodeException first = failure;
    if (first != null) {
      throw first;
    }
  }

  /** Ends the process after the current task. */
  public void exit() {
    hasExited = true;
  }

  public boolean hasExited() {
    return hasExited;
  }

  public long monotonicNanos() {
    countClockRead();
    return host.monotonicNanos();
  }

  public long wallNanos() {
    countClockRead();
    return host.wallNanos();
  }

  private void countClockRead() {
    if (++clockReads >= MAX_CLOCK_READS_PER_STEP) {
      throw stop(Hazard.BUSY_LOOP.at("a loop that reads the clock"));
    }
  }

  public RandomSource random() {
    return random;
  }

  public ProcessHost host() {
    return host;
  }

  /** The values of the thread-local variables, by variable. */
  public IdentityHashMap<Object, @Nullable Object> threadLocals() {
    return threadLocals;
  }

  /** The process's own copies of counters and generators that all nodes share, by original. */
  public IdentityHashMap<Object, Object> ownCopies() {
    return ownCopies;
  }
}
