package dev.skew.rehearse.meter;

import dev.skew.kernel.SimTime;
import dev.skew.world.check.LedgerListener;
import dev.skew.world.check.StaleRead;
import dev.skew.world.check.WriteLedger;
import dev.skew.world.workload.Invocation;
import java.util.List;
import java.util.Optional;

/** Measures the reads within a span that missed an acknowledged write. */
public final class StaleReadMeter implements Meter, LedgerListener {

  /** What it says about those reads. */
  public enum Form {
    COUNT,
    /** Their fraction of the successful reads. */
    SHARE,
    /** The longest time for which the result of a read had been out of date, in seconds. */
    GREATEST_AGE
  }

  private final WorkloadScope scope;
  private final Form form;
  private long reads;
  private long stale;
  private long ageNanos;
  private long possibleAgeNanos;

  private StaleReadMeter(WorkloadScope scope, Form form) {
    this.scope = scope;
    this.form = form;
  }

  public static Meter of(List<WriteLedger> ledgers, WorkloadScope scope, Form form) {
    StaleReadMeter meter = new StaleReadMeter(scope, form);
    ledgers.forEach(ledger -> ledger.listen(meter));
    return meter;
  }

  @Override
  public void begin(long atNanos) {
    reads = 0;
    stale = 0;
    ageNanos = 0;
    possibleAgeNanos = 0;
  }

  @Override
  public void onRead(Invocation read, Optional<StaleRead> staleness) {
    if (!scope.includes(read)) {
      return;
    }
    reads++;
    if (staleness.isPresent()) {
      StaleRead found = staleness.get();
      stale++;
      ageNanos = Math.max(ageNanos, found.ageNanos());
      possibleAgeNanos = Math.max(possibleAgeNanos, found.ageNanos() + found.uncertaintyNanos());
    }
  }

  @Override
  public double value(long atNanos) {
    if (reads == 0) {
      return Double.NaN;
    }
    return switch (form) {
      case COUNT -> stale;
      case SHARE -> (double) stale / reads;
      case GREATEST_AGE -> (double) ageNanos / SimTime.SECOND;
    };
  }

  @Override
  public double uncertainty() {
    return form == Form.GREATEST_AGE ? (double) (possibleAgeNanos - ageNanos) / SimTime.SECOND : 0;
  }

  @Override
  public boolean isEmpty() {
    return reads == 0;
  }

  @Override
  public String excuse() {
    return "no successful reads of a data store";
  }
}
