package dev.skew.rehearse.incident.fit;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.YamlBlock;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;

/**
 * One simulation of a set of findings, compared with the recording.
 *
 * @param observed the detectors' findings in the simulated metrics
 * @param stoppedAt when an invariant violation ended the run early
 */
record FitTrial(
    Analysis analysis,
    List<Finding> findings,
    List<ComparedSeries> series,
    List<Finding> observed,
    Optional<Instant> stoppedAt) {
  /** The run is scraped this much more often, so that it can be read at the recorded times. */
  private static final int OVERSAMPLING = 5;

  private static final long MAX_SCRAPES = 2000;

  static FitTrial run(
      Analysis analysis,
      List<Finding> findings,
      Scenario scenario,
      long seed,
      SimulationRunner runner) {
    long recorded = analysis.scrapeInterval().toSeconds();
    long affordable = scenario.duration().toSeconds() / MAX_SCRAPES;
    long seconds = Math.max(1, Math.min(recorded, Math.max(recorded / OVERSAMPLING, affordable)));
    try {
      YamlBlock settings = new YamlBlock().put("scrape_interval", Math.min(3600, seconds) + "s");
      MonitoringProfile profile =
          MonitoringProfile.read("fit", settings.put("metrics", analysis.bindings()).toString());
      RunRequest request = RunRequest.of(scenario.withMonitoring(profile), seed);
      Monitoring monitoring = new Monitoring(request, List.of());
      monitoring.restrictTo(List.of(), analysis.observedMetrics());
      Report report = runner.run(request, monitoring);
      Analysis.Observation observation =
          analysis.observe(monitoring.series().withoutHistory(), /* isRelabeled= */ false);
      return new FitTrial(
          analysis,
          findings,
          SignalComparison.of(analysis.signals(), observation.signals()),
          observation.findings(),
          Optional.of(scenario.start().plusNanos(report.virtualNanos()))
              .filter(end -> report.virtualNanos() < scenario.duration().toNanos()));
    } catch (BadFileException e) {
      throw new IllegalStateException("invalid monitoring settings for fitting", e);
    }
  }

  /** The objective that fitting minimizes. */
  double loss() {
    return squaredErrors().sum();
  }

  /** The root mean square of the errors of the series that vary. */
  double error() {
    return Math.sqrt(squaredErrors().average().orElse(0));
  }

  private DoubleStream squaredErrors() {
    return series.stream()
        .filter(ComparedSeries::varies)
        .mapToDouble(each -> each.error() * each.error());
  }

  /** The recorded findings that the simulation does not show. */
  List<Finding> missing() {
    return analysis.findings().stream().filter(each -> counterpart(each).isEmpty()).toList();
  }

  /** The observed finding that corresponds to a recorded one, and starts near it. */
  Optional<Finding> counterpart(Finding recorded) {
    Duration tolerance = analysis.resolution().multipliedBy(3).plusSeconds(30);
    return observed.stream()
        .filter(
            each ->
                each.kind().equals(recorded.kind())
                    || recorded.alternatives().contains(each.kind())
                    || each.alternatives().contains(recorded.kind()))
        .filter(each -> !Collections.disjoint(each.nodes(), recorded.nodes()))
        .filter(each -> distance(each, recorded).compareTo(tolerance) <= 0)
        .min(Comparator.comparing(each -> distance(each, recorded)));
  }

  private static Duration distance(Finding first, Finding second) {
    return Duration.between(first.start(), second.start()).abs();
  }
}
