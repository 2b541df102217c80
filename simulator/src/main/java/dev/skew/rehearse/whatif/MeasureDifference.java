package dev.skew.rehearse.whatif;

import dev.skew.rehearse.simulation.Report;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A measure that differs between two branches.
 *
 * @param base its value in the baseline; null if not measured
 * @param forked its value in the fork; null if not measured
 */
public record MeasureDifference(String name, @Nullable Number base, @Nullable Number forked) {

  /** A smaller difference can result from message timing alone. */
  private static final double NOTABLE_FRACTION = 0.1;

  /** All differing measures, sorted by name. */
  public static List<MeasureDifference> between(Report base, Report forked) {
    Map<String, Number> ours = base.measures();
    Map<String, Number> theirs = forked.measures();
    Set<String> names = new TreeSet<>(ours.keySet());
    names.addAll(theirs.keySet());
    return names.stream()
        .filter(name -> !Objects.equals(ours.get(name), theirs.get(name)))
        .map(name -> new MeasureDifference(name, ours.get(name), theirs.get(name)))
        .toList();
  }

  /** The fork's effect on a measure. */
  public enum Change {
    WORSE,
    BETTER,
    OTHER
  }

  public Change change() {
    if (base == null || forked == null) {
      return Change.OTHER;
    }
    boolean more = forked.doubleValue() > base.doubleValue();
    return switch (MeasureDirection.of(name)) {
      case MORE_IS_BETTER -> more ? Change.BETTER : Change.WORSE;
      case LESS_IS_BETTER -> more ? Change.WORSE : Change.BETTER;
      case NEITHER -> Change.OTHER;
    };
  }

  /** Whether it is large enough to report. */
  public boolean isNotable() {
    return relativeSize() >= NOTABLE_FRACTION;
  }

  /** The difference as a fraction of the larger value; 1 if either is zero, infinite or absent. */
  public double relativeSize() {
    if (base == null || forked == null) {
      return 1;
    }
    double one = base.doubleValue();
    double other = forked.doubleValue();
    double larger = Math.max(Math.abs(one), Math.abs(other));
    return Double.isInfinite(larger) ? 1 : Math.abs(one - other) / larger;
  }
}
