package dev.skew.runs;

import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.Set;

/**
 * One seed of a scenario, and what to report about it.
 *
 * @param run what is simulated; it alone determines the trace hash
 * @param alerting the rules and the routing by which the expectations are judged
 * @param hasOwnRules whether the rules are the user's, who is told of those that were not tested
 */
public record SeedRequest(
    RunRequest run, AlertingConfig alerting, boolean hasOwnRules, Set<Detail> details) {

  /** What a report can have besides the verdict. Each costs time and memory. */
  public enum Detail {
    /** All scraped series, for exports. */
    TELEMETRY,
    /** Every alert and page, and the telemetry from which they follow. */
    ALERTS,
    /** The faults and their effect on users, for summaries and charts. */
    OVERVIEW,
    /** Why the history before the run is missing or may be unrealistic. */
    HISTORY_WARNINGS
  }

  public SeedRequest {
    details = Set.copyOf(details);
  }

  public static SeedRequest withoutDetails(RunRequest run, AlertingConfig alerting) {
    return new SeedRequest(run, alerting, /* hasOwnRules= */ false, Set.of());
  }

  /** The request of a sweep, with its first seed. See {@link #forSeed} for the others. */
  public static SeedRequest ofSweep(RunRequest first, AlertingConfig alerting) {
    return new SeedRequest(first, alerting, false, Set.of(Detail.HISTORY_WARNINGS));
  }

  /**
   * The request for any seed of the sweep that starts with this one. Only the first seed reports
   * details, because checking a history can take longer than the run itself.
   */
  public SeedRequest forSeed(long seed) {
    RunRequest other = new RunRequest(run.scenario(), seed, run.commands(), run.untilNanos());
    return new SeedRequest(other, alerting, hasOwnRules, seed == run.seed() ? details : Set.of());
  }

  public boolean wants(Detail detail) {
    return details.contains(detail);
  }
}
