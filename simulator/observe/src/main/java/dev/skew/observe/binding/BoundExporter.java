package dev.skew.observe.binding;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.world.meter.Durations;
import dev.skew.world.meter.Signal;
import dev.skew.world.meter.SignalSink;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Exports the signals of one process through bindings. Labels are computed once per series. */
public final class BoundExporter implements Exporter {

  private final List<Binding> bindings;
  private final Map<String, String> process;
  private final Consumer<SignalSink> source;
  private final Map<String, BoundMetric> metrics = new LinkedHashMap<>();
  private final Map<Signal, Map<List<String>, List<Route>>> routes = new EnumMap<>(Signal.class);

  /** Where a binding puts one series of a signal, and the series that exist along with it. */
  private record Route(
      Binding binding,
      BoundMetric metric,
      BoundMetric.Cell cell,
      List<BoundMetric.Cell> siblings) {}

  /**
   * Creates the exporter of one instance of a service.
   *
   * @param source reports the current series of the process
   */
  public BoundExporter(
      List<Binding> bindings, String service, String node, Consumer<SignalSink> source) {
    this.bindings = List.copyOf(bindings);
    this.process = Map.of("service", service, "node", node);
    this.source = source;
    for (Binding each : bindings) {
      metrics.computeIfAbsent(each.name(), name -> new BoundMetric(each));
      routes.putIfAbsent(each.signal(), new HashMap<>()); // never iterated
    }
  }

  @Override
  public void collect(MetricSink sink) {
    metrics.values().forEach(each -> each.begin(sink));
    source.accept(
        new SignalSink() {
          @Override
          public void value(Signal signal, List<String> attributes, double value) {
            for (Route route : routesOf(signal, attributes)) {
              if (route.metric().isNeeded()) {
                route.cell().add(route.binding(), value);
                route.siblings().forEach(BoundMetric.Cell::touch);
              }
            }
          }

          @Override
          public void durations(Signal signal, List<String> attributes, Durations durations) {
            for (Route route : routesOf(signal, attributes)) {
              if (route.metric().isNeeded()) {
                route.cell().add(durations);
                route.siblings().forEach(BoundMetric.Cell::touch);
              }
            }
          }
        });
    metrics.values().forEach(each -> each.flush(sink));
  }

  private List<Route> routesOf(Signal signal, List<String> attributes) {
    Map<List<String>, List<Route>> known = routes.get(signal);
    return known == null
        ? List.of()
        : known.computeIfAbsent(attributes, key -> newRoutes(signal, attributes));
  }

  private List<Route> newRoutes(Signal signal, List<String> attributes) {
    List<Route> found = new ArrayList<>();
    for (Binding binding : bindings) {
      List<Labels> labels =
          binding.signal() == signal ? binding.labelsOf(attributes, process) : List.of();
      if (!labels.isEmpty()) {
        BoundMetric metric = Objects.requireNonNull(metrics.get(binding.name()));
        List<BoundMetric.Cell> cells = labels.stream().map(metric::cell).toList();
        found.add(new Route(binding, metric, cells.get(0), cells.subList(1, cells.size())));
      }
    }
    return found;
  }
}
