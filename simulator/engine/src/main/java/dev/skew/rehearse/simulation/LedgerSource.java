package dev.skew.rehearse.simulation;

import dev.skew.world.check.DataCopies;
import dev.skew.world.check.WriteLedger;

/** A deployment whose data a {@link WriteLedger} can read. */
public interface LedgerSource {

  DataCopies copies();

  /**
   * From now on, tells the ledger whenever the copies that count can have become older, as at a
   * failover or a restart.
   */
  void feed(WriteLedger ledger);
}
