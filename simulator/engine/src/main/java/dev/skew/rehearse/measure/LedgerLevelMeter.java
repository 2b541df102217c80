package dev.skew.rehearse.measure;

import dev.skew.rehearse.meter.Meter;
import dev.skew.world.check.WriteLedger;
import java.util.List;
import java.util.function.ToLongFunction;

/** The current number of some kind of writes, summed over ledgers. */
record LedgerLevelMeter(List<WriteLedger> ledgers, ToLongFunction<WriteLedger> count)
    implements Meter {

  @Override
  public double value(long atNanos) {
    return (double) ledgers.stream().mapToLong(count).sum();
  }

  @Override
  public boolean isEmpty() {
    return ledgers.stream().allMatch(ledger -> ledger.acknowledgedCount() == 0);
  }

  @Override
  public String excuse() {
    return "no acknowledged writes";
  }
}
