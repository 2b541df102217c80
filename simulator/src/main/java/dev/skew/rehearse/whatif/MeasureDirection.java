package dev.skew.rehearse.whatif;

import dev.skew.rehearse.scenario.Measure;
import java.util.EnumSet;
import java.util.Set;

/** Whether a higher value of a measure is better, worse or neither. */
enum MeasureDirection {
  MORE_IS_BETTER,
  LESS_IS_BETTER,
  NEITHER;

  private static final Set<Measure> MORE =
      EnumSet.of(
          Measure.WRITE_AVAILABILITY,
          Measure.WRITE_AVAILABILITY_MAJORITY,
          Measure.READ_AVAILABILITY,
          Measure.MINORITY_READ_AVAILABILITY,
          Measure.CONFLICTS_RESOLVED,
          Measure.REQUEST_SUCCESS,
          Measure.CRITICAL_SUCCESS,
          Measure.ATTEMPT_SUCCESS,
          Measure.GOODPUT,
          Measure.NODES_UP);

  private static final Set<Measure> NEUTRAL =
      EnumSet.of(
          Measure.OPERATIONS,
          Measure.LEADERS,
          Measure.PRIMARIES,
          Measure.VERSIONS,
          Measure.CONFLICTS,
          Measure.CONFLICTS_AUTO,
          Measure.CONFLICTS_MANUAL,
          Measure.BYZANTINE_ACCUSATIONS,
          Measure.QUARANTINED_NODES,
          Measure.HASH_MISMATCHES,
          Measure.WRITES_FROZEN);

  /** Unlisted measures count failures or durations, so less is better. */
  static MeasureDirection of(String name) {
    for (Measure measure : Measure.values()) {
      if (measure.label().equals(name)) {
        return MORE.contains(measure)
            ? MORE_IS_BETTER
            : NEUTRAL.contains(measure) ? NEITHER : LESS_IS_BETTER;
      }
    }
    return LESS_IS_BETTER;
  }
}
