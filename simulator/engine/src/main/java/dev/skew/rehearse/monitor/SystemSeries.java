package dev.skew.rehearse.monitor;

import dev.skew.kernel.SimTime;
import dev.skew.observe.binding.PossibleSignals;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.observe.telemetry.Scraper;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * The series that one system can export, including those that appear only during a failure. They
 * are read from its targets after a short start without faults.
 */
public final class SystemSeries {
  /** Long enough for elections, replication and the first requests. */
  private static final long START_NANOS = 15 * SimTime.SECOND;

  /** Gives the result of {@link #byTarget}, which it may have kept from an earlier call. */
  @FunctionalInterface
  public interface Lister {
    Map<ScrapedTarget, List<Labels>> byTarget(Scenario system, Predicate<String> filter);
  }

  private SystemSeries() {}

  /** Lists all series of a system, in a form that can be stored. */
  public static byte[] packed(Scenario system) {
    Packed.Out out = new Packed.Out();
    return out.list(
            byTarget(system, metric -> true).entrySet(),
            each -> {
              each.getKey().write(out);
              out.list(each.getValue(), out::labels);
            })
        .toBytes();
  }

  /** The result of {@link #byTarget}, from that of {@link #packed} for the same system. */
  public static Map<ScrapedTarget, List<Labels>> unpacked(
      byte[] bytes, Scenario system, Predicate<String> filter) {
    Packed.In in = new Packed.In(bytes);
    Predicate<String> isKept =
        filter.or(metric -> metric.equals("up") || metric.startsWith("scrape_"));
    Map<ScrapedTarget, List<Labels>> stored = new LinkedHashMap<>();
    for (int left = in.count(); left > 0; left--) {
      ScrapedTarget target = ScrapedTarget.read(in);
      List<Labels> series = in.list(in::labels);
      if (target.discovered().settings(system.monitoring()).metricRelabeling().isEmpty()) {
        series.removeIf(each -> !isKept.test(each.metric()));
      }
      stored.put(target, series);
    }
    return stored;
  }

  /**
   * The stored series of each target, under the profile of the system.
   *
   * @param filter selects metrics by their stored name; {@code up} is always kept
   */
  public static Map<ScrapedTarget, List<Labels>> byTarget(
      Scenario system, Predicate<String> filter) {
    Scenario healthy =
        system.withTimeline(List.of()).withExpect(List.of()).withHistory(Duration.ZERO);
    long nanos = Math.min(START_NANOS, system.duration().toNanos());
    RunRequest request = new RunRequest(healthy, 1, List.of(), OptionalLong.of(nanos));
    Monitoring monitoring = new Monitoring(request, List.of());
    monitoring.restrictTo(List.of());
    new Simulation().run(request, monitoring);

    Scraper scraper = new Scraper(new TimeSeriesStore(1), monitoring.scrapeSettings(), 0);
    Mode mode = system.monitoring().mode();
    Map<ScrapedTarget, List<Labels>> stored = new LinkedHashMap<>();
    for (Candidate each : monitoring.listed()) {
      ScrapeTarget target = each.target();
      DiscoveredTarget discovered = each.endpoint().target();
      List<Labels> exposed = new ArrayList<>(BoundSeries.listed(target.exporter(), mode));
      exposed.addAll(each.endpoint().failureSeries());
      PossibleSignals injected = each.endpoint().possibleSignals();
      exposed.addAll(
          BoundSeries.of(
              system, discovered, injected.withStatuses(ExampleSignals.STATUSES), metric -> true));
      if (discovered.settings(system.monitoring()).metricRelabeling().isEmpty()) {
        exposed.removeIf(series -> !filter.test(series.metric()));
      }
      List<Labels> series = new ArrayList<>(scraper.storedAs(target, exposed));
      series.addAll(Scraper.report(target, ScrapeResponses.IMMEDIATE, 0, 0).keySet());
      stored.put(
          new ScrapedTarget(discovered, target.labels()), series.stream().distinct().toList());
    }
    return stored;
  }
}
