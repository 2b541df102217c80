package dev.skew.world.node;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.EventTarget;
import dev.skew.kernel.RandomSource;
import dev.skew.kernel.SimTime;
import dev.skew.world.clock.Chronyd;
import dev.skew.world.clock.NodeClock;
import dev.skew.world.clock.NodeSources;
import dev.skew.world.clock.NtpEffect;
import dev.skew.world.clock.NtpPeerStatus;
import dev.skew.world.clock.NtpSample;
import dev.skew.world.clock.SourceStatus;
import dev.skew.world.clock.TimeProgram;
import dev.skew.world.clock.Timex;
import dev.skew.world.clock.Tracking;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The NTP daemon of one machine: runs a {@link TimeProgram} and polls external servers over a
 * separate path with delay and jitter.
 */
public final class TimeDaemon {

  private static final long PATH_JITTER_NANOS = SimTime.MILLISECOND;

  /** The error bound of a single query. */
  public static final long QUERY_ERROR_NANOS = NodeSources.PATH_NANOS + PATH_JITTER_NANOS;

  /** Receives the daemon's changes to the clock. */
  @FunctionalInterface
  public interface Listener {

    /** The clock was synchronized, with the given error bound. */
    void onSynchronized(long nowNanos, long errorBoundNanos);

    /**
     * The clock was stepped.
     *
     * @param program the program that stepped it
     * @param byNanos forward if positive
     */
    default void onStepped(String program, long byNanos) {}

    /**
     * The daemon logged a large offset.
     *
     * @param offsetNanos positive if the clock is behind
     */
    default void onLogged(NtpdLogged.Finding finding, long offsetNanos) {}

    /** chronyd has written a log line. */
    default void onChronyLogged(NtpEffect.Logged line) {}
  }

  /**
   * The parts of a daemon.
   *
   * @param isStoppable if false, a daemon that is turned off keeps running and gets no replies
   */
  public record Setup(TimeProgram program, NodeSources sources, boolean isStoppable) {}

  /** A time at which its unit was stopped, and the offset that the clock had then. */
  public record Stop(long atNanos, long offsetNanos) {}

  private record Reply(int generation, int server, NtpSample sample) {}

  private record Timer(int generation, int server, int serial) {}

  private final EventQueue queue;
  private final NodeClock clock;
  private final TimeProgram program;
  private final NodeSources sources;
  private final boolean isStoppable;
  private final RandomSource random;
  private final Listener listener;
  private final EventTarget self = this::onEvent;

  /** The sources that the program polls. They can differ from the file until it restarts. */
  private final BitSet polled = new BitSet();

  /** The serial number of each source's timer; a timer with an older one has been replaced. */
  private int[] timerSerials;

  private final List<Stop> stops = new ArrayList<>();

  private boolean isEnabled = true;
  private int generation;

  public TimeDaemon(
      EventQueue queue, NodeClock clock, Setup setup, RandomSource random, Listener listener) {
    this.queue = queue;
    this.clock = clock;
    this.program = setup.program();
    this.sources = setup.sources();
    this.isStoppable = setup.isStoppable();
    this.random = random;
    this.listener = listener;
    this.timerSerials = new int[sources.size()];
    polled.set(0, sources.size());
  }

  /** Starts the daemon, or starts it again, with the sources of its configuration file. */
  public void restart() {
    exit();
    for (int index = 0; index < sources.size(); index++) {
      setPolled(index, sources.isConfigured(index));
    }
    generation++;
    perform(program.start(queue.nowNanos()));
  }

  /** Turns the daemon on or off. Without a change, one that has exited stays down. */
  public void setEnabled(boolean enabled) {
    boolean isChange = enabled != isEnabled;
    isEnabled = enabled;
    if (isStoppable && isChange) {
      if (enabled) {
        restart();
      } else {
        stops.add(new Stop(queue.nowNanos(), clock.offsetNanos(queue.nowNanos())));
        stop();
      }
    }
  }

  /** Ends the daemon until it is started again. */
  public void exit() {
    if (isStoppable && program.isRunning()) {
      stop();
    }
  }

  /** Starts a daemon that has exited by itself, as {@code systemctl start} does. */
  public void startIfExited() {
    if (isStoppable && isEnabled && !program.isRunning()) {
      restart();
    }
  }

  /** Adds a source to the running daemon, or removes one, until the next restart. */
  public void setPolled(int index, boolean isPolled) {
    if (polled.get(index) == isPolled) {
      return;
    }
    polled.set(index, isPolled);
    timerSerials = Arrays.copyOf(timerSerials, sources.size());
    perform(
        isPolled
            ? program.addSource(queue.nowNanos(), index, sources.server(index))
            : program.removeSource(queue.nowNanos(), index));
  }

  /** Whether the daemon polls a source of this name or address. */
  public boolean polls(String source) {
    int index = sources.indexOf(source);
    return index >= 0 && polled.get(index);
  }

  /** Another program has stepped the clock. */
  public void onClockStepped(long byNanos) {
    perform(program.onClockStepped(queue.nowNanos(), byNanos));
  }

  /** {@code chronyc makestep}; only chronyd has it. */
  public void makeStep() {
    perform(((Chronyd) program).makeStep(queue.nowNanos()));
  }

  /** Whether the daemon answers its control tool. */
  public boolean isRunning() {
    return isEnabled && program.isRunning();
  }

  /** Whether the daemon has exited by itself. */
  public boolean hasExited() {
    return isEnabled && !program.isRunning();
  }

  /** Whether the daemon is turned off in a way that isolates the node from all time servers. */
  public boolean isCutOff() {
    return !isEnabled && !isStoppable;
  }

  public boolean isStoppable() {
    return isStoppable;
  }

  public boolean isChrony() {
    return program instanceof Chronyd;
  }

  public TimeProgram program() {
    return program;
  }

  public NodeSources sources() {
    return sources;
  }

  /** The data of {@code ntpq -p}. */
  public List<NtpPeerStatus> peers() {
    return program.peers(queue.nowNanos());
  }

  /** The data of {@code chronyc sources} and {@code chronyc sourcestats}. */
  public List<SourceStatus> sourceStatus() {
    return program.sources(queue.nowNanos());
  }

  /** The data of {@code chronyc tracking}. */
  public Tracking tracking() {
    return program.tracking(queue.nowNanos());
  }

  /** The kernel's clock state. */
  public Timex timex() {
    return program.timex(queue.nowNanos());
  }

  public List<Stop> stops() {
    return List.copyOf(stops);
  }

  private void stop() {
    generation++;
    perform(program.stop(queue.nowNanos()));
  }

  private void onEvent(@Nullable Object payload) {
    if (payload instanceof Timer timer && timer.generation() == generation) {
      if (timer.serial() == timerSerials[timer.server()]) {
        perform(program.onTimer(queue.nowNanos(), timer.server()));
      }
    } else if (payload instanceof Reply reply && reply.generation() == generation) {
      perform(program.onReply(queue.nowNanos(), reply.server(), reply.sample()));
    }
  }

  private void perform(List<NtpEffect> effects) {
    long nowNanos = queue.nowNanos();
    for (NtpEffect effect : effects) {
      if (effect instanceof NtpEffect.Poll poll) {
        sendPoll(poll.server());
      } else if (effect instanceof NtpEffect.SetTimer timer) {
        setTimer(timer.server(), timer.localNanos());
      } else if (effect instanceof NtpEffect.ReplaceTimer timer) {
        timerSerials[timer.server()]++;
        setTimer(timer.server(), timer.localNanos());
      } else if (effect instanceof NtpEffect.Step step) {
        clock.step(nowNanos, step.deltaNanos());
        listener.onStepped(program.name(), step.deltaNanos());
      } else if (effect instanceof NtpEffect.Slew slew) {
        clock.slew(nowNanos, slew.amountNanos(), slew.overNanos());
      } else if (effect instanceof NtpEffect.SetFrequency frequency) {
        clock.setFrequency(nowNanos, frequency.ppb());
      } else if (effect instanceof NtpEffect.SpikeDetected spike) {
        listener.onLogged(NtpdLogged.Finding.SPIKE, spike.offsetNanos());
      } else if (effect instanceof NtpEffect.Panicked panic) {
        listener.onLogged(NtpdLogged.Finding.PANIC, panic.offsetNanos());
      } else if (effect instanceof NtpEffect.Logged line) {
        listener.onChronyLogged(line);
      } else if (effect instanceof NtpEffect.Synchronized synced) {
        listener.onSynchronized(nowNanos, synced.errorBoundNanos());
      }
    }
  }

  private void setTimer(int server, long localNanos) {
    long nowNanos = queue.nowNanos();
    queue.schedule(
        nowNanos + clock.virtualDelay(nowNanos, localNanos),
        self,
        new Timer(generation, server, timerSerials[server]));
  }

  /** The asymmetry of the two delays is the error of the sample. */
  private void sendPoll(int server) {
    long outNanos = NodeSources.PATH_NANOS + (long) (random.nextDouble() * PATH_JITTER_NANOS);
    long backNanos = NodeSources.PATH_NANOS + (long) (random.nextDouble() * PATH_JITTER_NANOS);
    long nowNanos = queue.nowNanos();
    NodeSources.Answer answer = isEnabled ? sources.query(nowNanos, server).orElse(null) : null;
    if (answer == null) {
      return;
    }
    long offsetNanos = answer.offsetNanos() + (outNanos - backNanos) / 2;
    queue.schedule(
        nowNanos + outNanos + backNanos,
        self,
        new Reply(generation, server, new NtpSample(offsetNanos, outNanos + backNanos)));
  }
}
