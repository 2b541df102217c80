package dev.skew.kernel.pekko;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.Trace;
import java.util.Arrays;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.Mailbox;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContextExecutor;

/**
 * The run queue of a virtual actor system. Tasks run in FIFO order on the owner thread, and never
 * nested.
 */
final class VirtualExecutor implements ExecutionContextExecutor {

  /** More tasks than this without virtual time advancing are treated as a livelock. */
  private static final int MAX_TASKS_PER_TIMESTAMP = 10_000_000;

  private static final String USER = "/user/";

  private final EventQueue queue;
  private final Trace trace;
  private final boolean tracesMessages;
  private final RestartDelays restartDelays;
  private final Supervision supervision = new Supervision(this);

  private @Nullable Runnable[] ring = new Runnable[64];
  private int head;
  private int count;

  private Thread owner = Thread.currentThread();
  private @Nullable ActorCell running;
  private boolean stepping;
  private @Nullable TimerTask firing;
  private boolean active;
  private boolean closing;
  private boolean failureReported;
  private volatile @Nullable RunFailedException failure;

  VirtualExecutor(
      EventQueue queue, Trace trace, boolean tracesMessages, RestartDelays restartDelays) {
    this.queue = queue;
    this.trace = trace;
    this.tracesMessages = tracesMessages;
    this.restartDelays = restartDelays;
  }

  @Override
  public void execute(Runnable task) {
    checkThread(task);
    int capacity = ring.length;
    if (count == capacity) {
      grow();
      capacity = ring.length;
    }
    ring[(head + count++) & (capacity - 1)] = task;
  }

  /** Runs tasks until there are none or one of them has failed the run. */
  void drain() {
    for (int tasks = 0; count > 0 && (failure == null || closing); tasks++) {
      if (tasks == MAX_TASKS_PER_TIMESTAMP) {
        fail(
            "more than " + MAX_TASKS_PER_TIMESTAMP + " tasks at one instant",
            new Error("livelock"));
        return;
      }
      Runnable task = ring[head];
      ring[head] = null;
      head = (head + 1) & (ring.length - 1);
      count--;
      if (task != null) {
        run(task);
      }
    }
  }

  private void run(Runnable task) {
    stepping = true;
    running = task instanceof Mailbox mailbox ? mailbox.actor() : null;
    try {
      task.run();
    } catch (Throwable thrown) {
      fail(TraceNames.ofTask(task) + " failed: " + thrown, thrown);
    } finally {
      stepping = false;
    }
  }

  /** Delivers a message directly to an idle actor, bypassing its mailbox. */
  void invoke(ActorCell cell, Mailbox mailbox, Envelope envelope) {
    stepping = true;
    running = cell;
    try {
      if (mailbox.messageQueue() instanceof VirtualMailbox.Messages messages) {
        messages.inspectOwner();
      }
      cell.invoke(envelope);
      if (mailbox.hasSystemMessages()) {
        mailbox.processAllSystemMessages();
      }
    } catch (Throwable thrown) {
      fail("actor " + TraceNames.ofPath(cell.self()) + " failed: " + thrown, thrown);
    } finally {
      stepping = false;
    }
  }

  /** Runs a timer's task; its first message is traced as the timer firing. */
  void fire(TimerTask timer) {
    firing = timer;
    running = null;
    try {
      timer.action().run();
    } catch (Throwable thrown) {
      fail("timer " + TraceNames.ofTask(timer.action()) + " failed: " + thrown, thrown);
    } finally {
      if (firing != null) {
        trace.record(new TimerFired("", TraceNames.ofTask(timer.action())));
        firing = null;
      }
    }
  }

  /** Called for every message before it is enqueued in a mailbox. */
  void onDispatch(ActorCell receiver, Envelope envelope) {
    checkThread(envelope.message());
    if (firing != null) {
      firing = null;
      trace.record(
          new TimerFired(
              TraceNames.ofPath(receiver.self()), TraceNames.ofMessage(envelope.message())));
    } else if (tracesMessages && !closing) {
      traceMessage(receiver, envelope);
    }
  }

  /** Skips Pekko's system actors, some of whose names come from a JVM-wide counter. */
  private void traceMessage(ActorCell receiver, Envelope envelope) {
    String path = TraceNames.ofPath(receiver.self());
    if (path.startsWith(USER)) {
      trace.record(new ActorMessageSent(path, TraceNames.ofMessage(envelope.message())));
    }
  }

  /** Whether no task is running or queued. */
  boolean isIdle() {
    return count == 0 && !stepping;
  }

  boolean isStepping() {
    return stepping;
  }

  EventQueue queue() {
    return queue;
  }

  Supervision supervision() {
    return supervision;
  }

  RestartDelays restartDelays() {
    return restartDelays;
  }

  /** Fails the run; only the first failure is reported. */
  void fail(String reason, Throwable cause) {
    synchronized (this) {
      if (failure == null && !closing) {
        failure = new RunFailedException(queue.nowNanos(), reason, cause);
      }
    }
  }

  boolean hasFailed() {
    return failure != null;
  }

  void throwIfFailed() {
    RunFailedException failed = failure;
    if (failed != null) {
      failureReported = true;
      throw failed;
    }
  }

  void throwIfUnreported() {
    if (!failureReported) {
      throwIfFailed();
    }
  }

  void markClosing() {
    closing = true;
  }

  boolean isClosing() {
    return closing;
  }

  /** Begins a run, making the calling thread the owner. */
  void enter() {
    check(!active, "a run cannot be started from inside a run");
    active = true;
    owner = Thread.currentThread();
  }

  void leave() {
    active = false;
  }

  /** Whether a run is in progress, in an actor or in any other event. */
  boolean isActive() {
    return active;
  }

  /** Names the actor that ran last, for error messages. */
  String runningLabel() {
    return running == null ? "outside of any actor" : "actor " + TraceNames.ofPath(running.self());
  }

  void checkThread(Object task) {
    Thread thread = Thread.currentThread();
    if (thread != owner) {
      String label =
          task instanceof Runnable runnable
              ? TraceNames.ofTask(runnable)
              : TraceNames.ofMessage(task);
      ForeignThreadException violation =
          new ForeignThreadException(thread.getName(), owner.getName(), label);
      fail(String.valueOf(violation.getMessage()), violation);
      throw violation;
    }
  }

  @Override
  public void reportFailure(Throwable cause) {
    fail("a task failed: " + cause, cause);
  }

  private void grow() {
    int capacity = ring.length;
    @Nullable Runnable[] grown = Arrays.copyOfRange(ring, head, head + 2 * capacity);
    System.arraycopy(ring, 0, grown, capacity - head, head);
    Arrays.fill(grown, capacity, 2 * capacity, null);
    ring = grown;
    head = 0;
  }
}
