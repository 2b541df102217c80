package dev.skew.rehearse.monitor;

import dev.skew.observe.promql.Mode;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.rehearse.simulation.SystemFactory;
import dev.skew.world.meter.Histogram;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.List;

/** The series that a target exports only after a failure, such as those of an error code. */
public final class FailureSeries {

  private FailureSeries() {}

  /** The series of a job's targets, before target labels are added. */
  static List<Labels> of(String job, Scenario scenario, String node) {
    if (job.equals(ScrapeJob.NODE.label())) {
      return Plugins.of(MachineExporter.class).stream()
          .flatMap(exporter -> exporter.failureSeries(scenario, node).stream())
          .toList();
    }
    if (!job.equals(ScrapeJob.CLIENT.label())) {
      return Plugins.named(SystemFactory.class, job)
          .map(system -> system.failureSeries(scenario, node))
          .orElse(List.of());
    }
    List<Labels> series = new ArrayList<>();
    for (Workload workload : scenario.workloads()) {
      if (workload.isSampled()) {
        continue;
      }
      String destination =
          WorkloadTarget.named(workload.targetName()).destination(scenario, workload);
      for (String error : errorTypesOfClients(scenario)) {
        addHistogram(
            series,
            "http_client_request_duration_seconds",
            Labels.of("error_type", error, "server_address", destination),
            scenario);
      }
    }
    return series;
  }

  private static List<String> errorTypesOfClients(Scenario scenario) {
    return ModelFeature.CLIENT_ERRORS.isIn(scenario.model())
        ? List.of("timeout", "_OTHER")
        : List.of("timeout");
  }

  /** Adds the series of a request duration histogram. */
  public static void addHistogram(
      List<Labels> series, String name, Labels labels, Scenario scenario) {
    boolean isV3 = scenario.monitoring().mode() == Mode.V3;
    addHistogram(series, name, labels, Histogram.ofRequests().upperBounds(), isV3);
  }

  static void addHistogram(
      List<Labels> series, String name, Labels labels, double[] bounds, boolean isV3) {
    Labels bucket = labels.with(Labels.NAME, name + "_bucket");
    for (double bound : bounds) {
      series.add(bucket.with("le", isV3 ? FloatText.bound(bound) : FloatText.general(bound)));
    }
    series.add(bucket.with("le", "+Inf"));
    series.add(labels.with(Labels.NAME, name + "_sum"));
    series.add(labels.with(Labels.NAME, name + "_count"));
  }
}
