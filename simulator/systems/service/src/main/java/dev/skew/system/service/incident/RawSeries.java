package dev.skew.system.service.incident;

import dev.skew.observe.promql.BucketQuantile;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import dev.skew.rehearse.incident.metrics.Curve;
import dev.skew.rehearse.incident.metrics.RecordedMetrics;
import dev.skew.rehearse.incident.sheet.Quantity;
import dev.skew.rehearse.incident.sheet.ServiceNames;
import dev.skew.rehearse.incident.sheet.SheetSeries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Computes the quantities of services, and their calls, from raw Prometheus series. */
final class RawSeries {
  private static final String CONTAINER_CPU = "container_cpu_usage_seconds_total";
  private static final String CONTAINER_MEMORY = "container_memory_working_set_bytes";
  private static final String PROCESS_CPU = "process_cpu_seconds_total";
  private static final String PROCESS_MEMORY = "process_resident_memory_bytes";

  /** The histogram from which percentiles of a simulation are computed. */
  static final RequestMetric SIMULATED = RequestMetric.KNOWN.get(0);

  static final String BUCKETS = SIMULATED.timer() + "_bucket";

  static final List<String> NAMES =
      Stream.concat(
              RequestMetric.KNOWN.stream().flatMap(each -> each.names().stream()),
              Stream.of(CONTAINER_CPU, CONTAINER_MEMORY, PROCESS_CPU, PROCESS_MEMORY))
          .distinct()
          .toList();

  private final Map<String, Map<Labels, Curve>> byMetric = new TreeMap<>();
  private final List<RequestMetric> metrics = new ArrayList<>(RequestMetric.KNOWN);

  RawSeries(RecordedMetrics recorded) {
    Map<String, Boolean> isRead = new HashMap<>(); // never iterated

    for (Series each :
        recorded.series().select(List.of(), recorded.fromMillis(), recorded.toMillis())) {
      String name = each.labels().metric();
      if (name.equals(BUCKETS) || isRead.computeIfAbsent(name, RawSeries::reads)) {
        byMetric
            .computeIfAbsent(name, key -> new TreeMap<>())
            .put(each.labels(), Curve.of(each, recorded.fromMillis(), recorded.toMillis()));
      }
    }
    for (String name : byMetric.keySet()) {
      RequestMetric.guess(name)
          .filter(guess -> guess.counter().equals(name))
          .filter(guess -> metrics.stream().noneMatch(each -> each.counter().equals(name)))
          .ifPresent(metrics::add);
    }
  }

  static boolean reads(String metric) {
    return metric.equals(SheetSeries.METRIC)
        || NAMES.contains(metric)
        || RequestMetric.guess(metric).isPresent();
  }

  Map<Labels, Curve> series(String metric) {
    return byMetric.getOrDefault(metric, Map.of());
  }

  /** Whether a service, or a proxy in front of it, counts requests. */
  boolean hasRequests() {
    return metrics.stream()
        .anyMatch(each -> !each.isOfCallers() && !group(each.counter(), each::serviceOf).isEmpty());
  }

  /** At the times of the scrapes. */
  Counters counters() {
    return Counters.over(
        Stream.concat(
                metrics.stream().map(RequestMetric::counter),
                Stream.of(CONTAINER_CPU, CONTAINER_MEMORY))
            .flatMap(name -> series(name).values().stream())
            .toList());
  }

  /** The error ratio is the highest that anyone saw, because a dead instance counts nothing. */
  List<Measured> requests(Counters counters) {
    Map<String, Measured> found = new TreeMap<>();
    Consumer<Measured> add =
        each -> {
          if (!each.curve().isEmpty()) {
            found.merge(each.service() + " " + each.quantity(), each, RawSeries::combine);
          }
        };
    for (RequestMetric metric : metrics) {
      Map<String, Map<Labels, Curve>> sums = group(metric.timer() + "_sum", metric::serviceOf);
      Map<String, Map<Labels, Curve>> counts = group(metric.timer() + "_count", metric::serviceOf);
      group(metric.counter(), metric::serviceOf)
          .forEach(
              (service, series) -> {
                Curve total = counters.rate(matching(series, any -> true));
                add.accept(new Measured(service, Quantity.TRAFFIC, "/s", total));
                if (series.keySet().stream().anyMatch(RequestMetric::hasStatus)
                    || metric.isOfCallers()) {
                  Curve failed = counters.rate(matching(series, RequestMetric::isFailure));
                  Curve ratio =
                      total.with(failed, (all, bad) -> (Double.isNaN(bad) ? 0 : bad) / all);
                  add.accept(new Measured(service, Quantity.ERRORS, "%", ratio));
                }
                Curve time =
                    counters.rate(matching(sums.getOrDefault(service, Map.of()), any -> true));
                Curve timed =
                    counters.rate(matching(counts.getOrDefault(service, Map.of()), any -> true));
                add.accept(
                    new Measured(
                        service,
                        Quantity.LATENCY,
                        "s",
                        time.with(timed, (sum, count) -> metric.seconds() * sum / count)));
              });
    }
    return List.copyOf(found.values());
  }

  private static Measured combine(Measured first, Measured second) {
    return first.quantity() == Quantity.ERRORS
        ? first.with(Curve.merge(List.of(first.curve(), second.curve()), Math::max))
        : first;
  }

  /** CPU and memory of every container, and of the processes of the given services. */
  List<Measured> resources(Counters counters, Set<String> services) {
    List<Measured> found = new ArrayList<>();
    Function<Labels, String> process =
        series ->
            services.contains(RequestMetric.exporterOf(series))
                ? RequestMetric.exporterOf(series)
                : "";
    Map<String, Map<Labels, Curve>> cpu = group(PROCESS_CPU, process);
    cpu.putAll(group(CONTAINER_CPU, RawSeries::workloadOf));
    cpu.forEach(
        (service, series) ->
            found.add(
                new Measured(
                    service, Quantity.CPU, "cores", counters.rate(List.copyOf(series.values())))));
    Map<String, Map<Labels, Curve>> memory = group(PROCESS_MEMORY, process);
    memory.putAll(group(CONTAINER_MEMORY, RawSeries::workloadOf));
    memory.forEach(
        (service, series) ->
            found.add(
                new Measured(
                    service, Quantity.MEMORY, "B", counters.sum(List.copyOf(series.values())))));
    return found;
  }

  /** cAdvisor also reports the sums of pods and machines, without a container. */
  private static String workloadOf(Labels series) {
    String name =
        series.has("pod")
            ? series.get("container").matches("|POD")
                ? ""
                : ServiceNames.ofInstance(series.get("pod"))
            : ServiceNames.of(series.get("container_label_com_docker_compose_service"));
    return name.isEmpty() ? "" : Measured.nameOf(name);
  }

  /** The calls that labels show, with their usual rates. */
  Calls calls(Counters counters) {
    Calls calls = new Calls();
    for (RequestMetric metric : metrics) {
      Function<Labels, String> edge =
          series ->
              metric.callerOf(series).isEmpty() || metric.serviceOf(series).isEmpty()
                  ? ""
                  : metric.callerOf(series) + " " + metric.serviceOf(series);
      group(metric.counter(), edge)
          .forEach(
              (names, series) -> {
                Curve rate = counters.rate(List.copyOf(series.values()));
                String[] ends = names.split(" ", 2);
                calls.add(ends[0], ends[1], rate);
              });
    }
    return calls;
  }

  /** A percentile of a simulated service's latency. */
  Curve percentile(Counters counters, String service, double rank) {
    SortedMap<Double, List<Curve>> buckets = new TreeMap<>();
    series(BUCKETS)
        .forEach(
            (series, curve) -> {
              if (SIMULATED.serviceOf(series).equals(service)) {
                double bound = Double.parseDouble(series.get("le").replace("Inf", "Infinity"));
                buckets.computeIfAbsent(bound, key -> new ArrayList<>()).add(curve);
              }
            });
    SortedMap<Double, Curve> rates = new TreeMap<>();
    buckets.forEach((bound, curves) -> rates.put(bound, counters.rate(curves)));
    return Curve.merge(rates.values(), Math::max)
        .compute(
            time -> {
              BucketQuantile quantile = new BucketQuantile(rates.size(), Mode.V3);
              rates.forEach((bound, rate) -> quantile.add(bound, rate.at(time, 0)));
              return quantile.quantile(rank);
            });
  }

  /** Series with an empty key are left out. */
  private Map<String, Map<Labels, Curve>> group(String metric, Function<Labels, String> key) {
    Map<String, Map<Labels, Curve>> groups = new TreeMap<>();
    series(metric)
        .forEach(
            (labels, curve) ->
                groups
                    .computeIfAbsent(key.apply(labels), any -> new TreeMap<>())
                    .put(labels, curve));
    groups.remove("");
    return groups;
  }

  private static List<Curve> matching(Map<Labels, Curve> series, Predicate<Labels> filter) {
    return series.entrySet().stream()
        .filter(each -> filter.test(each.getKey()))
        .map(Map.Entry::getValue)
        .toList();
  }
}
