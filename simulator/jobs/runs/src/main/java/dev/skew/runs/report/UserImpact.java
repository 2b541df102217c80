package dev.skew.runs.report;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.Listing;
import dev.skew.rehearse.meter.RequestCounts;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.rehearse.scenario.WorkloadTarget.Feature;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.result.DisplayText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The requests of users that failed or were slow, by the time of their start. */
public final class UserImpact {
  static final String WHOLE_RUN = "whole run";

  private static final int MAX_LISTED_WORKLOADS = 3;
  private static final int MAX_STEPS = 20_000;

  /** The share of failed or slow requests up to which they are background noise. */
  private static final double TOLERATED = 0.01;

  /** A period has at least this many such requests beyond the tolerated share. */
  private static final int MIN_EXCESS = 4;

  /** A period ends after this many steps that have requests and do not add to its excess. */
  private static final int QUIET_STEPS = 30;

  /** The margin of error of a sample is shown from this many percentage points. */
  private static final int MIN_MARGIN_POINTS = 4;

  private final long stepNanos;
  private final boolean isSampled;
  private final boolean hasStore;
  private final int steps;
  private final RequestCounts requests;

  /** The names of the workloads, if they enter the application at different services. */
  private final List<String> mixedWorkloads;

  UserImpact(long durationNanos, boolean hasStore, boolean isSampled, List<String> mixedWorkloads) {
    this.mixedWorkloads = List.copyOf(mixedWorkloads);
    this.isSampled = isSampled;
    this.stepNanos = (1 + durationNanos / SimTime.SECOND / MAX_STEPS) * SimTime.SECOND;
    this.hasStore = hasStore;
    this.steps = (int) (durationNanos / stepNanos + 1);
    this.requests = new RequestCounts(stepNanos / SimTime.MILLISECOND);
  }

  /** Whether a scenario has workloads, and all of them target services. */
  public static boolean isApplication(Scenario scenario) {
    return !scenario.workloads().isEmpty()
        && scenario.workloads().stream()
            .allMatch(each -> WorkloadTarget.named(each.targetName()).has(Feature.APPLICATION));
  }

  static UserImpact of(RunRequest request) {
    Scenario scenario = request.scenario();
    boolean hasStore =
        WorkloadTarget.all().stream()
            .filter(target -> !target.has(Feature.APPLICATION))
            .anyMatch(target -> !scenario.topology().withRole(target.role()).isEmpty());
    return new UserImpact(
        request.endNanos(),
        hasStore,
        scenario.workloads().stream().anyMatch(Workload::isSampled),
        mixedWorkloads(scenario));
  }

  private static List<String> mixedWorkloads(Scenario scenario) {
    boolean isMixed =
        isApplication(scenario)
            && scenario.workloads().stream().map(Workload::entry).distinct().count() > 1;
    return isMixed ? scenario.workloads().stream().map(Workload::name).toList() : List.of();
  }

  /** Empty unless a healthy workload can dilute the shares of another. */
  Paragraph noteOnWorkloads() {
    return Paragraph.onlyIf(
        !mixedWorkloads.isEmpty() && !periods().isEmpty(),
        "These shares are of all workloads together (%s)."
            .formatted(Listing.of(mixedWorkloads, MAX_LISTED_WORKLOADS)));
  }

  /** The length of the steps in which requests are counted. */
  long stepNanos() {
    return stepNanos;
  }

  RequestCounts requests() {
    return requests;
  }

  private RequestCounts.Count count(int from, int to) {
    long millis = stepNanos / SimTime.MILLISECOND;
    return requests.between(from * millis, to * millis);
  }

  /**
   * A period of harm.
   *
   * @param shares what users saw
   * @param harmed the requests that failed or were slow
   */
  record Period(String span, String shares, long harmed) {}

  /** What users saw in each period of harm, and then in the whole run. */
  public Map<String, String> rows() {
    Map<String, String> rows = new LinkedHashMap<>();
    periods().forEach(each -> rows.put(each.span, each.shares));
    rows.put(WHOLE_RUN, sharesOfWholeRun());
    return rows;
  }

  /** The periods of impact, in order of time. */
  List<Period> periods() {
    List<Period> periods = new ArrayList<>();
    for (int from = 0; from < steps; ) {
      int to = periodEnd(from);
      if (to > from) {
        RequestCounts.Count count = count(from, to);
        periods.add(new Period(span(from, to), shares(from, to), count.failed() + count.slow()));
      }
      from = Math.max(to, from + 1);
    }
    return periods;
  }

  String sharesOfWholeRun() {
    return shares(0, steps);
  }

  /** The step after the period that starts at a step, or that step if none does. */
  private int periodEnd(int from) {
    double excess = 0;
    double peak = 0;
    int end = from;
    for (int step = from, quiet = 0; step < steps && quiet < QUIET_STEPS; step++) {
      RequestCounts.Count count = count(step, step + 1);
      excess += count.failed() + count.slow() - TOLERATED * count.total();
      if (excess <= 0) {
        break;
      } else if (excess > peak) {
        peak = excess;
        end = step + 1;
        quiet = 0;
      } else if (count.total() > 0) {
        quiet++;
      }
    }
    return peak >= MIN_EXCESS ? end : from;
  }

  private String span(int from, int to) {
    return "%s-%s (%s)"
        .formatted(
            DisplayText.shortClock(from * stepNanos),
            DisplayText.shortClock(to * stepNanos),
            DisplayText.roughDuration((to - from) * stepNanos / 1e9));
  }

  private String shares(int from, int to) {
    RequestCounts.Count count = count(from, to);
    return count.total() == 0
        ? "no requests completed"
        : "%s of requests failed, %s took over 1 s%s"
            .formatted(
                percent(count.failed(), count.total()),
                percent(count.slow(), count.total()),
                margin(count));
  }

  /** Two standard errors of the less certain share, if the sample is so small that they matter. */
  private String margin(RequestCounts.Count count) {
    double failed = (double) count.failed() / count.total();
    double slow = (double) count.slow() / count.total();
    double variance = Math.max(failed * (1 - failed), slow * (1 - slow)) / count.total();
    long points = Math.round(100 * 2 * Math.sqrt(variance));
    return isSampled && points >= MIN_MARGIN_POINTS
        ? " (sample: +/-%d points)".formatted(points)
        : "";
  }

  private static String percent(long part, long all) {
    double percent = 100.0 * part / all;
    if (percent < 0.1) {
      return part == 0 ? "0 %" : "under 0.1 %";
    }
    return String.format(Locale.ROOT, "%.1f %%", percent);
  }

  /** The measures of a run, without those of data stores if there is none. */
  public Map<String, String> measures(Report report) {
    Map<String, String> shown = ReportText.measures(report);
    if (!hasStore) {
      shown
          .keySet()
          .removeIf(name -> name.matches("(read|write)-(availability|p..)|longest-write-gap"));
      for (String loss : List.of("acknowledged-writes-lost", "data-loss")) {
        if (report.measures().getOrDefault(loss, 0).doubleValue() == 0) {
          shown.remove(loss);
        }
      }
    }
    return shown;
  }

  /** The criteria of a run, without those about conflicts or stored data that it does not have. */
  public List<Criterion> criteria(Report report) {
    return report.criteria().stream()
        .filter(
            each ->
                switch (each.name()) {
                  case "no-data-loss" ->
                      hasStore || each.judgement() == Criterion.Judgement.NOT_MET;
                  case "conflicts-resolved" ->
                      each.judgement() != Criterion.Judgement.NOT_APPLICABLE;
                  default -> true;
                })
        .toList();
  }
}
