package dev.skew.rehearse.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.meter.MeterContext;
import dev.skew.rehearse.meter.Verdicts;
import dev.skew.rehearse.meter.WorkloadScope;
import dev.skew.rehearse.monitor.TelemetryMeters;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.LiveRun;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SystemFactory;
import dev.skew.rehearse.timeline.TimelineWriter;
import dev.skew.world.plugin.Plugins;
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
          - { role: pekko }
          - { role: service, service: web }
      services:
        graph:
          - { name: web }
      """;

  @Test
  void everyMeasureHasAMeterIfAllSystemsAreDeployed() {
    try (LiveRun run = new LiveRun(ALL_SYSTEMS)) {
      Cluster cluster = run.cluster();
      MeterFactory factory = factory(cluster);

      assertThat(cluster.deployments()).hasSameSizeAs(Plugins.of(SystemFactory.class));
      assertThat(MeasureType.all())
          .isNotEmpty()
          .allSatisfy(measure -> assertThat(factory.of(measure, WorkloadScope.ALL)).isNotNull());
      assertThat(factory.of(MeasureType.of("none", Measure.Unit.COUNT, ""), WorkloadScope.ALL))
          .isNull();
    }
  }

  /** A system's own meter for one of these would never be used. */
  @Test
  void noSystemHasItsOwnMeterOfLeadershipOrLag() {
    try (LiveRun run = new LiveRun(ALL_SYSTEMS)) {
      MeterContext context = new MeterContext(new Verdicts(), SAMPLES, WorkloadScope.ALL);

      assertThat(Measure.values())
          .filteredOn(measure -> MeasureScope.of(measure).isSameForEveryStore())
          .isNotEmpty()
          .allSatisfy(
              measure ->
                  assertThat(run.cluster().deployments())
                      .allMatch(each -> each.meter(measure, context) == null));
    }
  }

  private static MeterFactory factory(Cluster cluster) {
    TelemetryMeters telemetry =
        new TelemetryMeters(
            RunRequest.of(cluster.scenario(), 1), RunListener.NONE, new TimelineWriter());
    return new MeterFactory(
        cluster,
        new RecoveryMeter(cluster, () -> false),
        new StoreMeasures(cluster, () -> false),
        new Verdicts(),
        telemetry,
        SAMPLES);
  }
}
