package dev.skew.world.node;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.Keyword;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The service unit of a server: how its process last ended, and when it is restarted. */
public final class ServiceUnit {

  /** A process that has run this long starts with the shortest delay again, as in the kubelet. */
  private static final long STABLE_NANOS = 600 * SimTime.SECOND;

  /** How a process ended. The labels are systemd's results. */
  public enum Exit implements Keyword {
    SUCCESS,
    EXIT_CODE,
    SIGNAL,
    OOM_KILL
  }

  /** The active states of systemd that a unit can have here. */
  public enum State implements Keyword {
    ACTIVE,
    ACTIVATING,
    INACTIVE,
    FAILED
  }

  private RestartPolicy policy = RestartPolicy.NEVER;
  private BooleanSupplier isEnabled = () -> true;
  private int maxDescriptors = 65_536;
  private State state = State.INACTIVE;
  private @Nullable Exit lastExit;
  private boolean isStopRequested;
  private boolean isMasked;
  private boolean skipsStart;
  private long startedNanos;
  private int restarts;
  private long leakedBytes;
  private int leakedDescriptors;
  private int failures;

  /** Sets its policy and limit. It restarts a process only while it is enabled. */
  public void configure(RestartPolicy restart, int descriptorLimit, BooleanSupplier enabled) {
    policy = restart;
    maxDescriptors = descriptorLimit;
    isEnabled = enabled;
  }

  public State state() {
    return state;
  }

  /** Whether it waits to restart a process that failed. */
  public boolean isBackingOff() {
    return state == State.ACTIVATING;
  }

  /** How the previous process ended, if there was one. */
  public Optional<Exit> lastExit() {
    return Optional.ofNullable(lastExit);
  }

  /** Automatic restarts since the last manual start, as systemd's {@code NRestarts}. */
  public int restarts() {
    return restarts;
  }

  /** The descriptor limit of the process. */
  public int maxDescriptors() {
    return maxDescriptors;
  }

  /** The next end of the process is an operator's request, not a failure. */
  public void requestStop() {
    isStopRequested = true;
  }

  /** Whether it refuses to be started, by hand or after a failure. */
  public boolean isMasked() {
    return isMasked;
  }

  public void setMasked(boolean masked) {
    isMasked = masked;
  }

  /** Keeps the process from starting with the machine, which is booting. */
  public void skipStart() {
    skipsStart = true;
    state = State.INACTIVE;
  }

  boolean takeSkippedStart() {
    boolean isSkipped = skipsStart;
    skipsStart = false;
    return isSkipped;
  }

  public void resetFailed() {
    state = state == State.FAILED ? State.INACTIVE : state;
  }

  /** Sets the resources that the current process holds in addition to its {@link ProcessUsage}. */
  public void setLeaks(long bytes, int descriptors) {
    leakedBytes = bytes;
    leakedDescriptors = descriptors;
  }

  long leakedBytes() {
    return leakedBytes;
  }

  int leakedDescriptors() {
    return leakedDescriptors;
  }

  void onStart(long nowNanos, boolean isAutomatic) {
    restarts = isAutomatic ? restarts + 1 : 0;
    failures = isAutomatic ? failures : 0;
    state = State.ACTIVE;
    isStopRequested = false;
    startedNanos = nowNanos;
  }

  /** The process has ended, or a pending restart is canceled. */
  void onExit(Exit exit) {
    if (state == State.ACTIVE) {
      lastExit = isStopRequested ? Exit.SUCCESS : exit;
    }
    state = isStopRequested || exit == Exit.SUCCESS ? State.INACTIVE : State.FAILED;
    setLeaks(0, 0);
  }

  /** After a failure, the time until the restart; empty if there is none. */
  OptionalLong backOff(long nowNanos) {
    if (nowNanos - startedNanos >= STABLE_NANOS) {
      failures = 0;
    }
    if (!policy.onFailure() || (policy.limit() > 0 && failures >= policy.limit())) {
      return OptionalLong.empty();
    }
    state = State.ACTIVATING;
    return OptionalLong.of(policy.delayNanos(failures++));
  }

  boolean restartsOnFailure() {
    return policy.onFailure();
  }

  boolean isEnabled() {
    return !isMasked && isEnabled.getAsBoolean();
  }
}
