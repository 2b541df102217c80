package dev.skew.rehearse.drill;

import dev.skew.rehearse.simulation.DataRecovery;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.world.check.WriteLedger;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;

/** A data store whose lost writes a ledger decides. */
record JudgedStore(String role, List<NodeId> servers, WriteLedger ledger, RecoveryCheck check) {

  /**
   * Returns empty for a store in which every running replica counts, so that its ledger knows
   * enough.
   */
  Optional<DataRecovery> recovery() {
    return check instanceof DataRecovery recovery ? Optional.of(recovery) : Optional.empty();
  }
}
