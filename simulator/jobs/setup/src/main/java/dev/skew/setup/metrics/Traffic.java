package dev.skew.setup.metrics;

import dev.skew.observe.binding.Binding;
import dev.skew.observe.promql.BucketQuantile;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.CheckRequests;
import dev.skew.rehearse.adopt.MetricGuess;
import dev.skew.world.meter.Signal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The requests of a service, without health checks and scrapes.
 *
 * @param perSecond empty if the metrics cover an unknown time
 * @param errors the fraction that fails
 * @param endpoints the fractions of the most frequent methods and routes
 * @param endpointSeconds the mean duration of those that have one
 */
public record Traffic(
    OptionalDouble perSecond,
    double errors,
    Optional<Latency> latency,
    Map<String, Double> endpoints,
    Map<String, Double> endpointSeconds) {

  private static final int MAX_ENDPOINTS = 5;
  private static final double MIN_ENDPOINT_SHARE = 0.01;
  private static final Pattern FAILURE =
      Pattern.compile("(?i)5(\\d\\d|xx)|(server_)?error|fail(ed|ure)|Internal|Unavailable");

  /** Words, versions and placeholders. Any other segment may be an identifier or a token. */
  private static final Pattern PLAIN_SEGMENT =
      Pattern.compile("|[a-z][a-z_.-]{0,19}|v\\d|\\{\\w{1,30}}|:\\w{1,30}");

  private static final Pattern ROUTE = Pattern.compile("/|(/[^/]+){1,6}/?");

  /** The median and the 99th percentile of a duration. */
  public record Latency(double p50Seconds, double p99Seconds) {

    /** The 99th percentile of the standard normal distribution. */
    private static final double Z99 = 2.326;

    /** If the duration is log-normal. */
    public double meanSeconds() {
      double sigma = StrictMath.log(p99Seconds / p50Seconds) / Z99;
      return p50Seconds * StrictMath.exp(sigma * sigma / 2);
    }

    public Latency times(double factor) {
      return new Latency(p50Seconds * factor, p99Seconds * factor);
    }
  }

  /** Returns empty if no metric counts the requests that the program answers. */
  static Optional<Traffic> of(List<Family> families, boolean hasRates) {
    List<Family> requests = requests(families);
    if (requests.isEmpty()) {
      return Optional.empty();
    }
    Family counted = requests.get(0);
    String status = label(counted, "status");
    double total = sum(counted.counts(), each -> true);
    double failed = sum(counted.counts(), each -> FAILURE.matcher(each.get(status)).matches());

    return Optional.of(
        new Traffic(
            hasRates && total > 0 ? OptionalDouble.of(total) : OptionalDouble.empty(),
            total > 0 ? failed / total : 0,
            requests.stream()
                .flatMap(
                    each ->
                        latency(each, each.meaning().orElseThrow().unit() == Binding.Unit.SECONDS)
                            .stream())
                .findFirst(),
            endpoints(counted.counts(), endpointIn(counted)),
            meanSeconds(requests)));
  }

  private static Function<Labels, Optional<String>> endpointIn(Family family) {
    String method = label(family, "method");
    String route = label(family, "route");
    return series ->
        endpoint(
            method.isEmpty() ? "GET" : series.get(method),
            route.isEmpty() && !method.isEmpty() ? "/" : series.get(route));
  }

  private static Map<String, Double> meanSeconds(List<Family> requests) {
    Map<String, Double> means = new TreeMap<>();
    for (Family family : requests) {
      double unit = family.meaning().orElseThrow().unit() == Binding.Unit.SECONDS ? 1 : 1e-3;
      Map<String, Double> sums = byEndpoint(family.part("_sum"), endpointIn(family));
      byEndpoint(family.part("_count"), endpointIn(family))
          .forEach(
              (endpoint, count) -> {
                if (count > 0 && sums.containsKey(endpoint)) {
                  means.putIfAbsent(endpoint, unit * sums.get(endpoint) / count);
                }
              });
    }
    return means;
  }

  /** The traffic in the series of one call, which are given by their names. */
  static Traffic ofCalls(
      CallSource source, Map<String, Map<Labels, Double>> samples, boolean hasRates) {
    Map<Labels, Double> counts = samples.getOrDefault(source.counter(), Map.of());
    double total = sum(counts, each -> true);
    double failed = sum(samples.getOrDefault(source.failureCounter(), Map.of()), source::isFailed);
    return new Traffic(
        hasRates && total > 0 ? OptionalDouble.of(total) : OptionalDouble.empty(),
        total > 0 ? Math.min(1, failed / total) : 0,
        Family.of(samples, Map.of()).stream()
            .flatMap(each -> latency(each, each.name().endsWith("_seconds")).stream())
            .findFirst(),
        endpoints(counts, each -> endpoint(source.method(each), source.route(each))),
        Map.of());
  }

  /** The number or the rate of the requests that a program answers. */
  static double countOf(List<Family> families) {
    return requests(families).stream()
        .limit(1)
        .mapToDouble(each -> sum(each.counts(), any -> true))
        .sum();
  }

  private static List<Family> requests(List<Family> families) {
    return families.stream()
        .filter(
            family ->
                family
                    .meaning()
                    .filter(each -> each.signal() == Signal.REQUEST_DURATION)
                    .filter(each -> each.where().isEmpty())
                    .isPresent())
        .sorted(Comparator.comparing(family -> label(family, "status").isEmpty()))
        .toList();
  }

  /** The label that stands for an attribute; empty if there is none. */
  private static String label(Family family, String attribute) {
    MetricGuess meaning = family.meaning().orElseThrow();
    return family.labelNames().stream()
        .filter(
            name ->
                meaning.attributeOf(name).equals(Optional.of(attribute))
                    || (attribute.equals("status") && name.equals("grpc_code")))
        .findFirst()
        .orElse("");
  }

  private static double sum(Map<Labels, Double> series, Predicate<Labels> filter) {
    return series.entrySet().stream()
        .filter(each -> !CheckRequests.areCountedBy(each.getKey()) && filter.test(each.getKey()))
        .mapToDouble(Map.Entry::getValue)
        .sum();
  }

  /** A summary has only a mean. */
  private static Optional<Latency> latency(Family family, boolean isSeconds) {
    double unit = isSeconds ? 1 : 1e-3;
    double count = sum(family.part("_count"), each -> true);
    double mean = sum(family.part("_sum"), each -> true) / count;
    // A server's buckets and its count can cover different times.
    double all =
        sum(family.part("_bucket"), each -> Double.isInfinite(Family.bound(each.get("le"))));
    List<Double> bounds =
        sum(family.part("_bucket"), each -> true) > 0 ? family.bounds() : List.of();
    BucketQuantile buckets = buckets(family, all > 0 ? all : count);
    Latency latency =
        bounds.isEmpty()
            ? new Latency(mean, mean)
            : new Latency(buckets.quantile(0.5), buckets.quantile(0.99));
    if (!bounds.isEmpty() && latency.p50Seconds < bounds.get(0) && mean < latency.meanSeconds()) {
      latency = latency.times(mean / latency.meanSeconds()); // the first bucket is too wide
    }
    return Optional.of(latency.times(unit)).filter(each -> count > 0 && each.p50Seconds > 0);
  }

  private static BucketQuantile buckets(Family family, double count) {
    Map<Double, Double> counts = new TreeMap<>();
    family
        .part("_bucket")
        .forEach(
            (series, value) ->
                counts.merge(
                    Family.bound(series.get("le")),
                    CheckRequests.areCountedBy(series) ? 0 : value,
                    Double::sum));
    List<Double> bounds = family.bounds();
    BucketQuantile buckets = new BucketQuantile(bounds.size() + 1, Mode.V3);
    bounds.forEach(bound -> buckets.add(bound, counts.getOrDefault(bound, 0.0)));
    buckets.add(Double.POSITIVE_INFINITY, count);
    return buckets;
  }

  private static Map<String, Double> endpoints(
      Map<Labels, Double> counts, Function<Labels, Optional<String>> endpointOf) {
    double total = sum(counts, each -> true);
    Map<String, Double> shares = byEndpoint(counts, endpointOf);
    shares.replaceAll((endpoint, count) -> count / total);
    Map<String, Double> top = new LinkedHashMap<>();
    shares.entrySet().stream()
        .filter(each -> each.getValue() >= MIN_ENDPOINT_SHARE)
        .sorted(Comparator.comparing(each -> -each.getValue()))
        .limit(MAX_ENDPOINTS)
        .forEach(each -> top.put(each.getKey(), each.getValue()));
    return top;
  }

  private static Map<String, Double> byEndpoint(
      Map<Labels, Double> values, Function<Labels, Optional<String>> endpointOf) {
    Map<String, Double> sums = new TreeMap<>();
    values.forEach(
        (series, value) -> {
          if (!CheckRequests.areCountedBy(series)) {
            endpointOf.apply(series).ifPresent(each -> sums.merge(each, value, Double::sum));
          }
        });
    return sums;
  }

  private static Optional<String> endpoint(String method, String path) {
    String verb = method.toUpperCase(Locale.ROOT);
    return verb.matches("GET|HEAD|POST|PUT|PATCH|DELETE") && ROUTE.matcher(path).matches()
        ? Optional.of(verb + " " + masked(path))
        : Optional.empty();
  }

  /**
   * This also covers the placeholders of other libraries, such as {@code #val} and {@code [id]}.
   */
  private static String masked(String path) {
    return Stream.of(path.split("/", -1))
        .map(each -> PLAIN_SEGMENT.matcher(each).matches() ? each : "{id}")
        .collect(Collectors.joining("/"));
  }
}
