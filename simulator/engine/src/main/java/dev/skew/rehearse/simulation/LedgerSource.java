package dev.skew.rehearse.simulation;

import dev.skew.world.check.DataCopies;
import dev.skew.world.check.KeySemantics;
import dev.skew.world.check.WriteLedger;
import java.util.function.Predicate;

/** A deployment whose data a {@link WriteLedger} can read. */
public interface LedgerSource {

  /** Tells which keys of a store have one value at a time; all, if its data cannot be read. */
  static Predicate<String> registersOf(Deployment store) {
    if (!(store instanceof LedgerSource source)) {
      return key -> true;
    }
    DataCopies copies = source.copies();
    return key -> copies.semantics(key) == KeySemantics.REGISTER;
  }

  DataCopies copies();

  /**
   * From now on, tells the ledger whenever the copies that count can have become older, as at a
   * failover or a restart.
   */
  void feed(WriteLedger ledger);
}
