package dev.skew.rehearse.effects;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RefusedCommand;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the monitoring system has scraped in one run, from the time of the fault. */
record Observation(Map<Labels, Course> series, List<RefusedCommand> refusals) {

  private static final long SEED = 1;

  /** One slow request moves a bucket or a quantile, and sums and counts show any real change. */
  private static final List<LabelMatcher> WITHOUT_TAILS =
      List.of(LabelMatcher.equal("le", ""), LabelMatcher.equal("quantile", ""));

  /** Some series exist only while a statement runs, which a scrape meets by chance. */
  private static final int FEWEST_SCRAPES = 3;

  /** Alertmanager is not scraped, so its pages are counted under the name of its own metric. */
  private static final Labels PAGES = Labels.of(Labels.NAME, "alertmanager_notifications_total");

  private static final String RULES =
      """
      groups:
        - name: effects
          interval: 2s
          rules: [{ alert: ClientDown, expr: 'up{job="client"} == 0', labels: { severity: page } }]
      """;

  /**
   * The summary of a series.
   *
   * @param scrapes the number of its samples
   * @param shift the median of their distances from the last value before the fault, so that a
   *     gauge which flickers with each request has none
   * @param largestStep the largest change from one scrape to the next
   * @param hasEnded whether it ends with a staleness marker, which hides it from queries
   */
  record Course(int scrapes, double shift, double largestStep, boolean hasEnded) {
    static final Course ABSENT = new Course(0, 0, 0, false);
  }

  static Observation of(Scenario scenario) {
    RunRequest request = RunRequest.of(scenario, SEED);
    Monitoring monitoring = new Monitoring(request, rules());
    Report report = new Simulation().run(request, monitoring);

    long startMillis = monitoring.millisAt(0);
    long faultMillis = monitoring.millisAt(Setting.FAULT_TIME.toNanos());
    long endMillis = monitoring.millisAt(request.endNanos());
    Map<Labels, Course> courses = new TreeMap<>();
    for (Series each : monitoring.series().select(WITHOUT_TAILS, startMillis, endMillis)) {
      Samples samples = new Samples();
      each.read(startMillis, endMillis, samples);
      courses.put(each.labels(), courseAfter(faultMillis, samples));
    }
    int pages = monitoring.alerts(Routing.prompt(), request.endNanos()).pages().size();
    courses.put(PAGES, new Course(0, pages, 0, false));
    return new Observation(courses, report.refusals());
  }

  private static List<RuleGroup> rules() {
    try {
      return RuleFile.read("effects", RULES, RuleFile.Dialect.DEFAULT).groups();
    } catch (BadFileException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Course courseAfter(long faultMillis, Samples withMarkers) {
    Samples samples = withMarkers.withoutStale();
    int earlier = samples.countUpTo(faultMillis);
    double base = earlier == 0 ? 0 : samples.valueAt(earlier - 1);
    double[] later = samples.values().skip(earlier).sorted().toArray();
    if (later.length < FEWEST_SCRAPES) {
      return Course.ABSENT;
    }
    double largestStep = 0;
    for (int i = earlier; i < samples.size(); i++) {
      double previous = i == 0 ? 0 : samples.valueAt(i - 1);
      largestStep = Math.max(largestStep, Math.abs(samples.valueAt(i) - previous));
    }
    boolean hasEnded = Samples.isStale(withMarkers.valueAt(withMarkers.size() - 1));
    return new Course(later.length, later[later.length / 2] - base, largestStep, hasEnded);
  }

  Course courseOf(Labels labels) {
    return series.getOrDefault(labels, Course.ABSENT);
  }
}
