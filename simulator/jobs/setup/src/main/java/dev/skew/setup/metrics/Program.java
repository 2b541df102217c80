package dev.skew.setup.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.init.Product;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What the targets of one job, or one page, export. */
public final class Program {

  private final String name;
  private final String job;
  private final Map<String, String> types;
  final Map<String, Map<Labels, Double>> samples = new TreeMap<>();
  final Set<String> instances = new TreeSet<>();
  final Set<String> namespaces = new TreeSet<>();

  /** The zones in the labels of its targets. */
  final Set<String> zones = new TreeSet<>();

  /** The last values of the gauges that describe a server or a machine. */
  final Map<Labels, Double> gauges = new TreeMap<>();

  /** The scrape jobs of Skew whose metrics it has. */
  final Set<String> exporters = new TreeSet<>();

  final Set<Product> products = new LinkedHashSet<>();

  /** Its metrics that are signs of a stack. */
  final Set<String> signs = new TreeSet<>();

  /** How many of its instances ran at the same time; 0 if that is unknown. */
  int concurrent;

  boolean hasRates = true;
  private boolean isAnalyzed;
  private Optional<Traffic> traffic = Optional.empty();

  Program(String name, String job, Map<String, String> types) {
    this.name = name;
    this.job = job;
    this.types = types;
  }

  public String name() {
    return name;
  }

  /** Returns an empty string for a page. */
  public String job() {
    return job;
  }

  public int instances() {
    return concurrent > 0 ? concurrent : Math.max(1, instances.size());
  }

  public List<String> namespaces() {
    return List.copyOf(namespaces);
  }

  public List<String> zones() {
    return List.copyOf(zones);
  }

  Stream<Labels> gaugesOf(String metric) {
    return gauges.keySet().stream().filter(each -> each.metric().equals(metric));
  }

  public List<String> exporters() {
    return List.copyOf(exporters);
  }

  /** The values of the label {@code queue} in its metrics of backlogs, if they are plain names. */
  public List<String> queues() {
    return families().stream()
        .filter(
            each ->
                each.meaning()
                    .filter(meaning -> meaning.signal().attributes().contains("queue"))
                    .isPresent())
        .flatMap(each -> each.valuesOf("queue").stream())
        .filter(each -> each.matches("[\\w.:-]{1,63}"))
        .distinct()
        .toList();
  }

  public List<String> signs() {
    return List.copyOf(signs);
  }

  public List<Product> products() {
    return List.copyOf(products);
  }

  /**
   * Returns empty unless it is a service. It is computed once, so all series must have been added.
   */
  public Optional<Traffic> traffic() {
    if (!isAnalyzed && exporters.isEmpty()) { // a simulated server has its own request metrics
      traffic = Traffic.of(families(), hasRates);
    }
    isAnalyzed = true;
    return traffic;
  }

  List<Family> families() {
    return Family.of(samples, types).stream()
        .filter(each -> !each.name().equals(RedisUsage.COMMANDS))
        .toList();
  }
}
