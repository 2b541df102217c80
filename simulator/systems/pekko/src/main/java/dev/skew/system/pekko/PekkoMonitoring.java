package dev.skew.system.pekko;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.text.BundledText;
import dev.skew.observe.dashboard.Unit;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.rehearse.scene.KeyChart;
import dev.skew.rehearse.system.SimulatedSystem;
import dev.skew.system.pekko.cluster.PekkoEvent;
import dev.skew.system.pekko.cluster.PekkoMeasure;
import dev.skew.system.pekko.settings.PekkoSettings;
import dev.skew.system.pekko.telemetry.KamonExporter;
import java.util.List;
import java.util.Optional;

/** What the Pekko nodes offer to monitoring. */
interface PekkoMonitoring extends SimulatedSystem, PekkoTuning {

  /** The port of Kamon's Prometheus reporter. */
  @Override
  default int metricsPort() {
    return 9095;
  }

  @Override
  default List<Labels> exportedSeries() {
    return KamonExporter.exampleSeries(PekkoSettings.DEFAULT.systemName(), name() + "-1", "cart");
  }

  @Override
  default String knownMetrics() {
    return BundledText.read(PekkoMonitoring.class, "known-metrics.txt");
  }

  @Override
  default List<MeasureType> measures() {
    return List.of(PekkoMeasure.values());
  }

  @Override
  default List<KeyChart> keyCharts() {
    return List.of(
        new KeyChart(
            "Members up", Unit.COUNT, "max by (instance) (pekko_cluster_members_up_count)"),
        new KeyChart(
            "Unreachable members",
            Unit.COUNT,
            "max by (instance) (pekko_cluster_members_unreachable_count)"),
        new KeyChart(
            "Shards",
            Unit.COUNT,
            "sum by (instance) (pekko_cluster_sharding_region_hosted_shards_max)"));
  }

  @Override
  default Optional<LogLine> logLine(TraceEvent event) {
    if (!(event instanceof PekkoEvent.Logged logged)) {
      return Optional.empty();
    }
    LogLine.Level level = LogLine.Level.valueOf(logged.line().level().name());
    String message = logged.line().logger() + " - " + logged.line().message();
    return Optional.of(
        new LogLine(logged.node(), level, name(), message, event, 250L + message.length()));
  }
}
