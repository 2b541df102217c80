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
import java.util.function.Function;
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

  /** The counters, at the times of the scrapes. */
  Counters counters() {
    return Counters.over(
        Stream.concat(
                metrics.stream().map(RequestMetric::counter),
                Stream.of(CONTAINER_CPU, CONTAINER_MEMORY))
            .flatMap(name -> series(name).values().stream())
            .toList());
  }

  /** The error ratio is the highest that anyone saw, because a dead instance counts nothing. */
  Map<String, Measured> requests(Counters counters) {
    Map<String, Measured> found = new TreeMap<>();
    for (RequestMetric metric : metrics) {
      var failed =
          group(
              metric.counter(),
              each -> RequestMetric.isFailure(each) ? metric.serviceOf(each) : "");
      var judged =
          group(metric.counter(), each -> metric.hasOutcome(each) ? metric.serviceOf(each) : "");
      var sums = group(metric.timer() + "_sum", metric::serviceOf);
      var counts = group(metric.timer() + "_count", metric::serviceOf);
      for (var each : group(metric.counter(), metric::serviceOf).entrySet()) {
        String service = each.getKey();
        Curve total = counters.rate(each.getValue());
        Curve failures = counters.rate(failed.getOrDefault(service, List.of()));
        Curve ratio = total.with(failures, (all, bad) -> (Double.isNaN(bad) ? 0 : bad) / all);
        Curve time = counters.rate(sums.getOrDefault(service, List.of()));
        Curve timed = counters.rate(counts.getOrDefault(service, List.of()));
        Curve mean = time.with(timed, (sum, count) -> metric.seconds() * sum / count);
        Stream.of(
                new Measured(service, Quantity.TRAFFIC, "/s", total),
                new Measured(service, Quantity.ERRORS, "%", ratio),
                new Measured(service, Quantity.LATENCY, "s", mean))
            .filter(one -> !one.curve().isEmpty())
            .filter(one -> one.quantity() != Quantity.ERRORS || judged.containsKey(service))
            .forEach(one -> found.merge(one.name(), one, RawSeries::combine));
      }
    }
    return found;
  }

  private static Measured combine(Measured first, Measured second) {
    return first.quantity() == Quantity.ERRORS
        ? first.with(Curve.merge(List.of(first.curve(), second.curve()), Math::max))
        : first;
  }

  /** CPU and memory of every container, and of the processes of the given services. */
  List<Measured> resources(Counters counters, Set<String> services) {
    List<Measured> found = new ArrayList<>();
    for (var each : usage(PROCESS_CPU, CONTAINER_CPU, services).entrySet()) {
      found.add(new Measured(each.getKey(), Quantity.CPU, "cores", counters.rate(each.getValue())));
    }
    for (var each : usage(PROCESS_MEMORY, CONTAINER_MEMORY, services).entrySet()) {
      found.add(new Measured(each.getKey(), Quantity.MEMORY, "B", counters.sum(each.getValue())));
    }
    return found;
  }

  private Map<String, List<Curve>> usage(String process, String container, Set<String> services) {
    Map<String, List<Curve>> usage = group(process, RequestMetric::exporterOf);
    usage.keySet().retainAll(services);
    usage.putAll(group(container, RawSeries::workloadOf));
    return usage;
  }

  /** cAdvisor also reports the sums of pods and machines, without a container. */
  private static String workloadOf(Labels series) {
    String pod = series.get("container").matches("|POD") ? "" : series.get("pod");
    String compose = series.get("container_label_com_docker_compose_service");
    String name = series.has("pod") ? ServiceNames.ofInstance(pod) : ServiceNames.of(compose);
    return name.isEmpty() ? "" : Measured.nameOf(name);
  }

  /** The calls that labels show, with their usual rates. */
  Calls calls(Counters counters) {
    Calls calls = new Calls();
    for (RequestMetric metric : metrics) {
      Function<Labels, String> call = each -> metric.callerOf(each) + " " + metric.serviceOf(each);
      for (var each : group(metric.counter(), call).entrySet()) {
        String[] ends = each.getKey().split(" ", 2);
        if (!ends[0].isEmpty() && !ends[1].isEmpty()) {
          calls.add(ends[0], ends[1], counters.rate(each.getValue()));
        }
      }
    }
    return calls;
  }

  /** A percentile of a simulated service's latency. */
  Curve percentile(Counters counters, String service, double rank) {
    SortedMap<Double, Curve> rates = new TreeMap<>();
    group(BUCKETS, each -> SIMULATED.serviceOf(each).equals(service) ? each.get("le") : "")
        .forEach(
            (bound, all) ->
                rates.put(Double.valueOf(bound.replace("Inf", "Infinity")), counters.rate(all)));
    return Curve.merge(rates.values(), Math::max)
        .compute(
            time -> {
              BucketQuantile quantile = new BucketQuantile(rates.size(), Mode.V3);
              rates.forEach((bound, rate) -> quantile.add(bound, rate.at(time, 0)));
              return quantile.quantile(rank);
            });
  }

  /** Series with an empty key are left out. */
  private Map<String, List<Curve>> group(String metric, Function<Labels, String> key) {
    Map<String, List<Curve>> groups = new TreeMap<>();
    for (var each : series(metric).entrySet()) {
      groups
          .computeIfAbsent(key.apply(each.getKey()), any -> new ArrayList<>())
          .add(each.getValue());
    }
    groups.remove("");
    return groups;
  }
}
