package dev.skew.rehearse.monitor;

import dev.skew.observe.binding.Binding;
import dev.skew.observe.binding.BoundExporter;
import dev.skew.observe.binding.PossibleSignals;
import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.history.ScheduledMetrics;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.MetricSettings;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.world.meter.Durations;
import dev.skew.world.meter.Signal;
import dev.skew.world.meter.SignalSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The metrics that a profile's bindings give a target. */
final class BoundSeries {

  private BoundSeries() {}

  /** The exporters of a running process. */
  static List<Exporter> exporters(
      Scenario scenario, DiscoveredTarget target, MachineClock clock, Consumer<SignalSink> source) {
    List<Binding> all = bindingsOf(scenario, target);
    List<Binding> purged =
        all.stream()
            .filter(each -> PurgedCounters.includes(each, target.service(), scenario))
            .toList();
    Exporter lasting =
        exporter(all.stream().filter(each -> !purged.contains(each)).toList(), target, source);
    return purged.isEmpty()
        ? List.of(lasting)
        : List.of(lasting, exporter(purged, target, new PurgedCounters(source, clock)));
  }

  /** The signals of a probe belong to the target of its URL, and all others to the process. */
  private static Exporter exporter(
      List<Binding> bindings, DiscoveredTarget target, Consumer<SignalSink> source) {
    return new BoundExporter(
        bindings,
        target.service(),
        target.host(),
        sink -> source.accept(new ProbeFilter(target.probe().url(), sink)));
  }

  private static List<Binding> bindingsOf(Scenario scenario, DiscoveredTarget target) {
    MetricSettings metrics = scenario.monitoring().metrics();
    List<Binding> all = new ArrayList<>(metrics.bindingsOf(target.service(), scenario.model()));
    List<String> roles =
        ScrapeJob.ofServices().contains(target.job())
            ? scenario.machinery().services().application().rolesOf(target.service())
            : List.of();
    for (String role : roles) {
      List<Binding> further = new ArrayList<>(metrics.bindingsOf(role, scenario.model()));
      further.removeIf(each -> all.stream().anyMatch(known -> known.name().equals(each.name())));
      all.addAll(further);
    }
    return target.exporter(scenario.monitoring()).isEmpty()
        ? all
        : all.stream().filter(each -> each.signal() != Signal.REQUEST_DURATION).toList();
  }

  /** The metrics of the signals that follow a schedule. */
  static ScheduledMetrics schedule(
      Scenario scenario, DiscoveredTarget target, SignalSource source) {
    return new ScheduledMetrics() {
      private long atMillis;
      private final Exporter exporter =
          exporter(
              bindingsOf(scenario, target),
              target,
              sink -> source.collectScheduled(target.service(), atMillis, sink));

      @Override
      public void collect(long millis, MetricSink sink) {
        atMillis = millis;
        exporter.collect(sink);
      }
    };
  }

  /** The series that these signals would have in the wanted metrics, without target labels. */
  static List<Labels> of(
      Scenario scenario,
      DiscoveredTarget target,
      PossibleSignals signals,
      Predicate<String> isWanted) {
    List<Binding> all = bindingsOf(scenario, target);
    // The bindings of one name make one metric together.
    Set<String> wanted =
        all.stream()
            .filter(each -> each.sampleNames().stream().anyMatch(isWanted))
            .map(Binding::name)
            .collect(Collectors.toSet());
    return of(
        all.stream().filter(each -> wanted.contains(each.name())).toList(),
        scenario.monitoring().mode(),
        target,
        signals);
  }

  static List<Labels> of(
      List<Binding> bindings, Mode mode, DiscoveredTarget target, PossibleSignals signals) {
    return listed(exporter(bindings, target, signals::collect), mode);
  }

  /** The series that an exporter has now. */
  static List<Labels> listed(Exporter exporter, Mode mode) {
    boolean isV3 = mode == Mode.V3;
    List<Labels> series = new ArrayList<>();
    exporter.collect(
        new MetricSink() {
          @Override
          public void sample(Metric metric, Labels labels, double value) {
            series.add(labels.with(Labels.NAME, metric.name()));
          }

          @Override
          public void histogram(
              Metric metric, Labels labels, double[] bounds, long[] counts, double sum) {
            FailureSeries.addHistogram(series, metric.name(), labels, bounds, isV3);
          }
        });
    return series;
  }

  private record ProbeFilter(String url, SignalSink sink) implements SignalSink {

    @Override
    public void value(Signal signal, List<String> attributes, double value) {
      if (keeps(signal, attributes)) {
        sink.value(signal, attributes, value);
      }
    }

    @Override
    public void durations(Signal signal, List<String> attributes, Durations durations) {
      if (keeps(signal, attributes)) {
        sink.durations(signal, attributes, durations);
      }
    }

    private boolean keeps(Signal signal, List<String> attributes) {
      int index = signal.attributes().indexOf("target");
      return url.equals(index < 0 ? "" : attributes.get(index));
    }
  }
}
