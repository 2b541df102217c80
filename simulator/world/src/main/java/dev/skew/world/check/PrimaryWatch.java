package dev.skew.world.check;

import dev.skew.world.topology.NodeId;
import java.util.Optional;

/** Tells a ledger when a server begins to run as the primary, after a promotion or a restart. */
public final class PrimaryWatch {

  private final WriteLedger ledger;
  private NodeId primary;
  private boolean isRunning;

  /**
   * @param first the primary with which the store starts
   */
  public PrimaryWatch(WriteLedger ledger, NodeId first) {
    this.ledger = ledger;
    this.primary = first;
  }

  /**
   * Records which server is the primary at a time.
   *
   * @param running the primary whose data counts now; empty while none runs
   */
  public void update(long atNanos, Optional<NodeId> running) {
    boolean isUnchanged = isRunning && running.isPresent() && running.get().equals(primary);
    isRunning = running.isPresent();
    if (isRunning && !isUnchanged) {
      LossCause cause = running.get().equals(primary) ? LossCause.ROLLED_BACK : LossCause.FAILOVER;
      primary = running.get();
      ledger.onNewLeader(atNanos, cause);
    }
  }

  /** The primary that runs, or that ran last. */
  public NodeId primary() {
    return primary;
  }

  public boolean isRunning() {
    return isRunning;
  }
}
