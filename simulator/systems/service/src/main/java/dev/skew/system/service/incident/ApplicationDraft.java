package dev.skew.system.service.incident;

import static dev.skew.kernel.text.YamlText.line;

import dev.skew.kernel.text.YamlBlock;
import dev.skew.kernel.text.YamlFlow;
import dev.skew.rehearse.compose.MachineSize;
import dev.skew.rehearse.compose.ServiceGraph;
import dev.skew.rehearse.incident.metrics.Curve;
import dev.skew.rehearse.incident.sheet.Quantity;
import dev.skew.rehearse.meter.Units;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The recorded services in normal operation, behind an ingress. */
final class ApplicationDraft {
  static final String INGRESS = "ingress";

  private static final int MIN_INSTANCES = 2;
  private static final int MAX_INSTANCES = 100;

  /** A service that would keep more CPUs of a machine busy gets further machines. */
  private static final double MAX_BUSY_CORES = MachineSize.MAX_CORES / 2.0;

  private static final double DEFAULT_RATE = 1;
  private static final double DEFAULT_TOTAL_RATE = 10;
  private static final double DEFAULT_WORK_SECONDS = 0.002;
  private static final double MAX_WORK_SECONDS = 60;

  /** Bounds the cost of a run. */
  private static final double MAX_REQUESTS = 20_000;

  private static final double MIN_SAMPLE_RATE = 10;
  private static final double MAX_WEIGHT = 10_000;

  /** Workers and timeouts get this multiple of the recorded peak. */
  private static final int HEADROOM = 4;

  private final List<Measured> series;
  private final ToDoubleFunction<Measured> usual;
  private final List<String> order;

  /** By caller and callee, the calls per request. */
  private final Map<String, Map<String, Double>> calls = new LinkedHashMap<>();

  private final Map<String, Double> routes = new LinkedHashMap<>();
  private final Map<String, Double> rates = new HashMap<>(); // never iterated
  private final double total;
  private final double sample;

  /**
   * Derives the rates.
   *
   * @param usual the level of a series in normal operation
   * @param normal the normal level for the rate of a call
   */
  ApplicationDraft(
      List<Measured> series,
      Calls graph,
      ToDoubleFunction<Measured> usual,
      ToDoubleFunction<Curve> normal,
      double seconds) {
    this.series = series;
    this.usual = usual;
    Stream<String> names = series.stream().map(Measured::service).distinct();
    this.order = graph.inOrder(names.filter(each -> !each.equals(INGRESS)).toList());
    double assumed = Math.max(DEFAULT_RATE, DEFAULT_TOTAL_RATE / order.size());
    for (String service : order) {
      double recorded = usual(service, Quantity.TRAFFIC);
      List<String> callers =
          calls.keySet().stream().filter(each -> graph.from(each).containsKey(service)).toList();
      double called = 0;
      for (String caller : callers) {
        double rate = normal.applyAsDouble(Objects.requireNonNull(graph.from(caller).get(service)));
        if (Double.isNaN(rate)) {
          rate = Double.isNaN(recorded) ? rate(caller) : recorded / callers.size();
        }
        double perRequest = Math.max(1e-4, Math.min(100, rate / rate(caller)));
        callsOf(caller).put(service, perRequest);
        called += perRequest * rate(caller);
      }
      if (callers.isEmpty()) {
        called = Math.max(0.01, Double.isNaN(recorded) ? assumed : recorded);
        routes.put(service, called);
      }
      rates.put(service, called);
      calls.put(service, new LinkedHashMap<>());
    }
    total = Math.min(1e5, routes.values().stream().mapToDouble(Double::doubleValue).sum());
    double visits = order.stream().mapToDouble(this::rate).sum() / total;
    double affordable = Math.max(MIN_SAMPLE_RATE, MAX_REQUESTS / seconds) / Math.max(1, visits / 4);
    sample = Math.min(total, Math.max(affordable, 1.01 * total / MAX_WEIGHT));
  }

  /** The services, without the ingress. */
  List<String> services() {
    return order;
  }

  /** Requests per second; 0 for an unknown service. */
  double rate(String service) {
    return service.equals(INGRESS) ? total : rates.getOrDefault(service, 0.0);
  }

  /** How many requests a simulated one stands for. */
  double weight() {
    return total / sample;
  }

  private Map<String, Double> callsOf(String service) {
    return Objects.requireNonNull(calls.get(service));
  }

  /** Returns NaN if it was not recorded. */
  private double usual(String service, Quantity quantity) {
    return of(service, quantity::equals).mapToDouble(usual).findFirst().orElse(Double.NaN);
  }

  private Stream<Measured> of(String service, Predicate<Quantity> quantity) {
    return series.stream()
        .filter(each -> each.service().equals(service) && quantity.test(each.quantity()));
  }

  /** The mean, or else the lowest percentile; 0 if none was recorded. */
  private double latency(String service) {
    return of(service, Quantity::isLatency).mapToDouble(usual).findFirst().orElse(0);
  }

  /** The part of a service's latency that is its own work, and not its calls. */
  double ownPart(String service) {
    double called =
        calls.getOrDefault(service, Map.of()).entrySet().stream()
            .mapToDouble(each -> each.getValue() * latency(each.getKey()))
            .sum();
    return called == 0 ? 1 : Math.max(0.05, 1 - called / latency(service));
  }

  int instances(String service) {
    double needed = Math.ceil(busyCores(service) / MAX_BUSY_CORES);
    return (int) Math.max(MIN_INSTANCES, Math.min(MAX_INSTANCES, needed));
  }

  /** The CPUs of each machine. */
  int cores() {
    return MachineSize.coresFor(
        withIngress().mapToDouble(each -> busyCores(each) / instances(each)).max().orElse(0));
  }

  private Stream<String> withIngress() {
    return Stream.concat(Stream.of(INGRESS), order.stream());
  }

  /** The CPUs that all instances of a service use at its peak rate. */
  private double busyCores(String service) {
    if (service.equals(INGRESS) || latency(service) == 0) {
      return peakRate(service) * DEFAULT_WORK_SECONDS;
    }
    // The geometric mean of the lowest and the highest percentile is above the usual mean.
    double highest = of(service, Quantity::isLatency).mapToDouble(usual).max().orElse(0);
    double seconds = Math.sqrt(latency(service) * highest) * ownPart(service);
    return peakRate(service) * Math.min(MAX_WORK_SECONDS, seconds);
  }

  private double peakRate(String service) {
    return of(service, Quantity.TRAFFIC::equals)
        .mapToDouble(each -> each.curve().max())
        .findFirst()
        .orElse(rate(service));
  }

  List<String> withoutTraffic() {
    return routes.keySet().stream()
        .filter(each -> Double.isNaN(usual(each, Quantity.TRAFFIC)))
        .toList();
  }

  Map<String, YamlBlock> sections() {
    YamlBlock nodes = new YamlBlock();
    withIngress().forEach(each -> nodes.item(line(ServiceGraph.nodes(each, instances(each)))));
    double slowest =
        series.stream()
            .filter(each -> each.quantity().isLatency())
            .mapToDouble(each -> each.curve().max())
            .max()
            .orElse(0);
    String timeout = (long) Math.min(3600, Math.max(3, Math.ceil(HEADROOM * slowest))) + "s";
    YamlBlock graph = new YamlBlock().item(ingress());
    order.forEach(each -> graph.item(service(each, slowest)));
    YamlFlow edge = line(ServiceGraph.defaultEdge(timeout));
    YamlFlow open =
        line(ServiceGraph.load(Units.rate(total), weight() > 1.1 ? Units.rate(sample) : null));
    YamlFlow users =
        new YamlFlow().put("name", "users").put("target", "services").put("open", open);
    Map<String, YamlBlock> sections = new LinkedHashMap<>();
    sections.put("topology", new YamlBlock().put("nodes", nodes));
    if (cores() > MachineSize.DEFAULT_CORES) {
      sections.put("hosts", new YamlBlock().put("default", new YamlFlow().put("cores", cores())));
    }
    sections.put("services", new YamlBlock().put("defaultEdge", edge).put("graph", graph));
    sections.put(
        "workloads",
        new YamlBlock().item(users.put("requests", new YamlFlow().put("timeout", timeout))));
    return sections;
  }

  /** The first route takes the share that the others leave. */
  private YamlFlow ingress() {
    double sum = routes.values().stream().mapToDouble(Double::doubleValue).sum();
    List<String> busiestFirst =
        routes.keySet().stream().sorted(Comparator.comparingDouble(each -> -rate(each))).toList();
    List<Object> all = new ArrayList<>();
    for (String each : busiestFirst) {
      String share = all.isEmpty() ? null : Units.percent(Math.max(1e-5, rate(each) / sum));
      all.add(ServiceGraph.route(all.isEmpty() ? "/" : "/" + each, each, share));
    }
    return new YamlFlow()
        .put("name", INGRESS)
        .put("ingress", line(ServiceGraph.ingress(null, null, all)));
  }

  private YamlFlow service(String name, double slowestSeconds) {
    YamlFlow service = new YamlFlow().put("name", name);
    addWork(name, service);
    double errors = usual(name, Quantity.ERRORS);
    List<YamlFlow> steps = new ArrayList<>();
    for (var call : callsOf(name).entrySet()) {
      double inherited = usual(call.getKey(), Quantity.ERRORS) * call.getValue();
      errors -= Double.isNaN(inherited) ? 0 : inherited;
      long times = (long) Math.ceil(call.getValue() - 0.05);
      YamlFlow step = new YamlFlow().put("to", call.getKey());
      double share = call.getValue() / Math.max(1, times);
      step = share < 0.97 ? step.put("share", Units.percent(share)) : step;
      steps.add(times > 1 ? step.put("times", times) : step);
    }
    if (errors >= 1e-5) {
      service.put("errors", Units.percent(Math.min(1, errors)));
    }
    double workers = HEADROOM * peakRate(name) * slowestSeconds / instances(name);
    if (workers > 200) {
      service.put("concurrency", (long) Math.min(100_000, workers));
    }
    return steps.isEmpty()
        ? service
        : service.list("endpoints", line(ServiceGraph.endpoint("GET /", null, steps)));
  }

  /** Two or more percentiles give a distribution, which is log-normal where they leave it open. */
  private void addWork(String name, YamlFlow service) {
    List<Measured> percentiles = of(name, each -> each.rank() > 0).toList();
    Function<Double, String> work =
        seconds ->
            Units.duration(Math.max(1e-6, Math.min(MAX_WORK_SECONDS, seconds * ownPart(name))));
    if (percentiles.size() < 2) {
      service.put(
          "work",
          latency(name) > 0 ? work.apply(latency(name)) : Units.duration(DEFAULT_WORK_SECONDS));
      return;
    }
    Measured low = percentiles.get(0);
    Measured high = percentiles.get(percentiles.size() - 1);
    double from = Math.max(1e-6, usual.applyAsDouble(low));
    double slope =
        StrictMath.log(Math.max(1, usual.applyAsDouble(high) / from))
            / (deviations(high.quantity()) - deviations(low.quantity()));
    YamlFlow values = new YamlFlow();
    double least = 0;
    for (Quantity each : List.of(Quantity.P50, Quantity.P90, Quantity.P99)) {
      double recorded = usual(name, each);
      least =
          Math.max(
              least,
              Double.isNaN(recorded)
                  ? from * StrictMath.exp(slope * (deviations(each) - deviations(low.quantity())))
                  : recorded);
      values.put(each.name().toLowerCase(Locale.ROOT), work.apply(least));
    }
    service.put("work", new YamlFlow().put("percentiles", values));
  }

  /** The standard deviations of a percentile above the median, by Tukey's approximation. */
  private static double deviations(Quantity percentile) {
    return 4.91
        * (StrictMath.pow(percentile.rank(), 0.14) - StrictMath.pow(1 - percentile.rank(), 0.14));
  }
}
