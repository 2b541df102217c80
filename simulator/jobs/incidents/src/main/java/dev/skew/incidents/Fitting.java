package dev.skew.incidents;

import dev.skew.rehearse.incident.fit.Fitter;
import dev.skew.runs.input.BadInputException;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The simulations that adjust a draft to the record.
 *
 * @param isRequired whether a step that does not apply to the incident is an error; otherwise it is
 *     skipped
 * @param maxRuns the most runs of {@link Step#FIT_METRICS}; 1 only compares
 */
public record Fitting(Set<Step> steps, boolean isRequired, int maxRuns) {

  public static final Fitting NONE = new Fitting(Set.of(), false, Fitter.DEFAULT_RUNS);

  private static final int MAX_RUNS = 1000;

  /** The steps, in the order in which they run. */
  public enum Step {
    /** Tries the causes that the text suggests. */
    RANK_CAUSES,
    /** Finds the lead and the size of the cause that the user named. */
    FIT_CAUSE,
    /** Adjusts the times and sizes of the faults in the metrics. */
    FIT_METRICS
  }

  public Fitting {
    if (maxRuns < 1 || maxRuns > MAX_RUNS) {
      throw new BadInputException(
          "expected 1 to " + MAX_RUNS + " runs for the fit, got " + maxRuns);
    }
    steps = Set.copyOf(steps);
  }

  /** Fits the cause or the metrics, whichever the incident has. Null means the default runs. */
  public static Fitting usual(boolean ranksCauses, @Nullable Integer maxRuns) {
    Set<Step> steps =
        ranksCauses ? EnumSet.allOf(Step.class) : EnumSet.of(Step.FIT_CAUSE, Step.FIT_METRICS);
    return new Fitting(steps, false, Objects.requireNonNullElse(maxRuns, Fitter.DEFAULT_RUNS));
  }

  public static Fitting only(Step step) {
    return new Fitting(Set.of(step), /* isRequired= */ true, Fitter.DEFAULT_RUNS);
  }

  boolean has(Step step) {
    return steps.contains(step);
  }
}
