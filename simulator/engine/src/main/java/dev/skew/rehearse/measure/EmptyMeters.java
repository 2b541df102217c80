package dev.skew.rehearse.measure;

import dev.skew.rehearse.meter.LostUpdateMeter;
import dev.skew.rehearse.meter.LostWriteMeter;
import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.meter.StaleReadMeter;
import java.util.Optional;

/** Decides when a meter that had nothing to measure leaves its expectation undecided. */
final class EmptyMeters {

  static final String WIDEN_WINDOW = "move or widen the window, or add a workload that it measures";

  private EmptyMeters() {}

  /** What the user must change; empty if the value can be compared. */
  static Optional<String> remedy(Meter meter, double value) {
    if (readsLedger(meter) && (meter.isEmpty() || Double.isNaN(value))) {
      return Optional.of(WIDEN_WINDOW);
    }
    return Double.isNaN(value) ? meter.remedyForNoValue() : Optional.empty();
  }

  static boolean readsLedger(Meter meter) {
    return meter instanceof LostWriteMeter
        || meter instanceof LostUpdateMeter
        || meter instanceof StaleReadMeter
        || meter instanceof LedgerLevelMeter;
  }
}
