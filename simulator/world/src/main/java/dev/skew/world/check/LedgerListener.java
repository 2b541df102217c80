package dev.skew.world.check;

import dev.skew.world.workload.Invocation;
import java.util.Optional;

/** Receives the decisions of a {@link WriteLedger}, in order. It must not affect the simulation. */
public interface LedgerListener {

  /**
   * A client has been told that its write succeeded.
   *
   * @param value empty for a deletion
   */
  default void onAcknowledged(AcknowledgedWrite write, Optional<String> value) {}

  default void onLost(LostWrite loss) {}

  /** A lost write has come back, as after a failback, and no longer counts as lost. */
  default void onRestored(LostWrite loss) {}

  /** A successful read has been judged. */
  default void onRead(Invocation read, Optional<StaleRead> staleness) {}
}
