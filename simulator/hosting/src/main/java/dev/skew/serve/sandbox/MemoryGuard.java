package dev.skew.serve.sandbox;

import static dev.skew.kernel.Checks.check;

import dev.skew.serve.sandbox.SandboxException.Kind;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Keeps one run within the {@link MemoryBudget}, and remembers the limit at which it stopped. */
final class MemoryGuard {

  /** What a run is doing when its size is checked. */
  enum Phase {
    /** It replays its stored history. */
    RECOVERING,
    LIVE,
    /** It cannot grow any more, so no limit applies. */
    ENDED
  }

  private final MemoryBudget.Lease lease;
  private long checkedAtWallNanos;
  private @Nullable SandboxException limit;

  /** The first check is due at once. */
  MemoryGuard(MemoryBudget.Lease lease, long wallNanos) {
    this.lease = lease;
    this.checkedAtWallNanos = wallNanos - MemoryBudget.CHECK_INTERVAL_NANOS;
  }

  boolean isCheckDue(long wallNanos) {
    return wallNanos - checkedAtWallNanos >= MemoryBudget.CHECK_INTERVAL_NANOS;
  }

  /**
   * Reports the size of the run to the budget.
   *
   * @return the limit at which the run must stop
   * @throws SandboxException if other simulations leave no room for a recovery, which is then
   *     abandoned so that a later request can retry it
   */
  Optional<SandboxException> checkSize(long bytes, Phase phase, long wallNanos) {
    check(limit == null, "the run continued beyond its limit: %s", String.valueOf(limit));
    checkedAtWallNanos = wallNanos;
    Optional<SandboxException> reached = lease.resize(bytes, phase == Phase.RECOVERING);
    if (reached.isEmpty() || phase == Phase.ENDED) {
      return Optional.empty();
    }
    if (phase == Phase.RECOVERING && reached.get().kind() == Kind.UNAVAILABLE) {
      throw reached.get();
    }
    limit = reached.get();
    return reached;
  }

  /** The limit at which the run has stopped. It stays until {@link #clearLimit}. */
  Optional<SandboxException> limit() {
    return Optional.ofNullable(limit);
  }

  void clearLimit() {
    limit = null;
  }

  /** Lets the budget unload the run if another simulation needs its memory. */
  void allowUnloading() {
    lease.idle();
  }

  void close() {
    lease.close();
  }
}
