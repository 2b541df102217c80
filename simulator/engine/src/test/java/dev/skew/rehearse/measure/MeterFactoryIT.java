package dev.skew.rehearse.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.meter.MeterContext;
import dev.skew.rehearse.meter.Verdicts;
import dev.skew.rehearse.meter.WorkloadScope;
import dev.skew.rehearse.monitor.TelemetryMeters;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.LiveRun;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SystemFactory;
import dev.skew.rehearse.timeline.TimelineWriter;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeterFactoryIT {

  private static final int SAMPLES = 100;

  private static final String ALL_SYSTEMS =
      """
      name: all-systems
      duration: 1s
      topology:
        nodes:
          - { role: etcd, count: 3 }
          - { role: store, count: 3 }
          - { role: mysql, count: 2 }
          - { role: postgres, count: 2 }
          - { role: kubernetes }
          - { role: service, service: web }
      services:
        graph:
          - { name: web }
      """;

  /** A measure that gets the fallback meter. */
  private record Unprovided(String label, Measure.Unit unit, String meaning)
      implements MeasureType {}

  /** A measure without a provider would silently be 0, and a second provider would be ignored. */
  @Test
  void everyBuiltInMeasureHasExactlyOneProvider() {
    try (LiveRun run = new LiveRun(ALL_SYSTEMS)) {
      Cluster cluster = run.cluster();

      assertThat(cluster.deployments()).hasSameSizeAs(Plugins.of(SystemFactory.class));
      assertThat(Measure.values())
          .isNotEmpty()
          .allSatisfy(measure -> assertThat(providers(measure, cluster)).hasSize(1));
    }
  }

  private static List<String> providers(Measure measure, Cluster cluster) {
    Verdicts verdicts = new Verdicts();
    TelemetryMeters telemetry =
        new TelemetryMeters(
            RunRequest.of(cluster.scenario(), 1), RunListener.NONE, new TimelineWriter());
    Cluster bare =
        new Cluster(
            cluster.scenario(), cluster.seed(), cluster.actors(), cluster.queue(), cluster.trace());
    MeterFactory shared =
        new MeterFactory(bare, new RecoveryMeter(bare, () -> false), verdicts, telemetry, SAMPLES);
    List<String> providers = new ArrayList<>();
    if (!shared
        .of(measure, WorkloadScope.ALL)
        .equals(
            shared.of(new Unprovided("none", Measure.Unit.COUNT, "nothing"), WorkloadScope.ALL))) {
      providers.add("shared");
    }
    for (Deployment each : cluster.deployments()) {
      if (each.meter(measure, new MeterContext(verdicts, SAMPLES, WorkloadScope.ALL)) != null) {
        providers.add(each.system().name());
      }
    }
    return providers;
  }
}
