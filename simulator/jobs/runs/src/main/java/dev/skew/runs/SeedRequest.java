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
    OVERVIEW
  }

  public SeedRequest {
    details = Set.copyOf(details);
  }

  /** A seed of a sweep, which reports no details. */
  public static SeedRequest inSweep(RunRequest run, AlertingConfig alerting) {
    return new SeedRequest(run, alerting, false, Set.of());
  }

  /** The same request for another seed. */
  public SeedRequest withSeed(long seed) {
    RunRequest other = new RunRequest(run.scenario(), seed, run.commands(), run.untilNanos());
    return new SeedRequest(other, alerting, hasOwnRules, details);
  }

  boolean wants(Detail detail) {
    return details.contains(detail);
  }
}
