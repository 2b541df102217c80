package dev.skew.setup.metrics;

import dev.skew.observe.promql.Durations;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.monitor.Stack;
import dev.skew.rehearse.scenario.ScrapeJob;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The series of real metrics that have a meaning for Skew, and the names of the others. */
public final class Measurements {

  static final int MAX_SERIES = 200_000;

  /** A job of this kind scrapes many programs, which other labels tell apart. */
  private static final Pattern SHARED_JOB =
      Pattern.compile("|kubernetes.*|.*(pods|endpoints|services|containers)|docker|consul");

  /** A job of this kind passes on the metrics of other programs. */
  private static final Pattern COLLECTOR =
      Pattern.compile(".*(otel|opentelemetry|collector|alloy).*");

  private static final List<String> PROGRAM_LABELS =
      List.of("app_kubernetes_io_name", "app", "application", "service_name", "service");
  private static final Pattern NAME = Pattern.compile("[\\w./-]{1,63}");

  private static final List<String> ZONE_LABELS =
      List.of(
          "topology_kubernetes_io_zone",
          "cloud_availability_zone",
          "availability_zone",
          "az",
          "zone");
  private static final String NODE_LABELS = "kube_node_labels";

  private final List<LabelMatcher> matchers;
  private final Map<String, String> types = new HashMap<>(); // never iterated
  private final Map<String, Use> uses = new TreeMap<>();
  private final Map<String, Program> programs = new TreeMap<>();
  private final Map<String, Object> settings = new LinkedHashMap<>();
  private final List<Calls.Series> calls = new ArrayList<>();

  /** The proxies and collectors that report the calls of others, by their job or page. */
  private final Map<String, Program> reporters = new TreeMap<>();

  /** The seconds with samples, of the programs that lack them for a part of the window. */
  final Map<Program, Double> shortTimes = new LinkedHashMap<>();

  private int series;

  /** What the series of a name tell. */
  private record Use(
      boolean isKept,
      boolean isCall,
      boolean isThirdParty,
      Optional<Product> product,
      Optional<String> exporter,
      Optional<String> sign) {}

  /** The scrape job of each metric that only one exporter has. */
  private static final class Exporters {
    static final Map<String, String> BY_METRIC = new HashMap<>(); // never iterated

    static {
      for (ScrapeJob job : ScrapeJob.all()) {
        boolean isExporter = !job.equals(ScrapeJob.CLIENT) && !ScrapeJob.ofServices().contains(job);
        for (String metric : ReferenceSeries.metricsOf(job)) {
          BY_METRIC.merge(metric, isExporter ? job.label() : "", (first, second) -> "");
        }
      }
      BY_METRIC.values().removeIf(String::isEmpty);
      BY_METRIC.keySet().removeIf(name -> name.matches("(grpc|process|go|jvm|http)_.*"));
    }
  }

  /**
   * Starts without any series.
   *
   * @param matchers the label matchers that a series must satisfy
   */
  public Measurements(List<LabelMatcher> matchers) {
    this.matchers = matchers;
  }

  /**
   * The label matchers for a metric. The namespace of a proxy or a collector is not that of its
   * calls.
   */
  public List<LabelMatcher> matchers(String metric) {
    boolean isThirdParty = use(metric).isThirdParty;
    return matchers.stream().filter(each -> !isThirdParty || !isNamespace(each)).toList();
  }

  private static boolean isNamespace(LabelMatcher matcher) {
    return matcher.name().equals("namespace");
  }

  private boolean isSelected(String namespace) {
    return matchers.stream().allMatch(each -> !isNamespace(each) || each.matches(namespace));
  }

  public void declare(String family, String type) {
    requireRoom(types.size());
    types.put(family, type);
  }

  /** Sets a top-level key of the profile. */
  public void set(String key, Object value) {
    settings.put(key, value);
  }

  public Map<String, Object> settings() {
    return settings;
  }

  public boolean isCounter(String sample) {
    return Family.isCounter(sample, types);
  }

  /** Whether the values of its series matter. */
  public boolean isKept(String sample) {
    return use(sample).isKept || use(sample).isCall;
  }

  /** Whether the last value of each of its series matters. */
  static boolean isDescriptive(String gauge) {
    return RedisUsage.GAUGES.contains(gauge) || gauge.equals(NODE_LABELS);
  }

  /** The metrics of a server to ask for: calls, the kept ones, one of each exporter and sign. */
  public List<String> select(List<String> names) {
    Set<Object> seen = new HashSet<>();
    List<String> selected = new ArrayList<>(List.of("up"));
    names.stream().filter(name -> use(name).isCall).forEach(selected::add);
    for (String name : names) {
      Use use = use(name);
      boolean isFirst = use.product.filter(seen::add).isPresent();
      isFirst |= use.sign.filter(seen::add).isPresent();
      isFirst |= use.exporter.filter(seen::add).isPresent();
      if ((isFirst || use.isKept || isDescriptive(name)) && !use.isCall) {
        selected.add(name);
      }
    }
    return selected;
  }

  private Use use(String sample) {
    requireRoom(uses.size());
    return uses.computeIfAbsent(
        sample,
        name ->
            new Use(
                Labels.isLegacyName(name)
                    && (Family.isOfInterest(name) || name.equals(RedisUsage.COMMANDS))
                    && !CallSources.isThirdParty(name),
                CallSources.of(name).isPresent(),
                CallSources.isThirdParty(name),
                Products.byMetric(name),
                Optional.ofNullable(Exporters.BY_METRIC.get(name))
                    .filter(job -> !Family.isOfInterest(name)),
                signOf(name)));
  }

  /** The first two words of a metric that is a sign of a stack, which its relatives share. */
  private static Optional<String> signOf(String metric) {
    return Stack.ALL.stream()
        .flatMap(each -> each.matchMetrics(List.of(metric)).stream())
        .findFirst()
        .map(match -> metric.replaceFirst("^([^_]*_[^_]*).*", "$1"));
  }

  static void requireRoom(int count) {
    if (count >= MAX_SERIES) {
      throw new InitException(
          "the metrics have more than %,d relevant series or names; select fewer with --match"
              .formatted(MAX_SERIES));
    }
  }

  /**
   * Notes that a series exists, and returns its program unless a matcher excludes it.
   *
   * @param page the name of the program if the labels do not identify a target
   */
  Optional<Program> programOf(Labels labels, String page) {
    Use use = use(labels.metric());
    if (!matchers(labels.metric()).stream().allMatch(each -> each.matches(labels))
        || !(use.isThirdParty || isSelected(labels.get("k8s_namespace_name")))) {
      return Optional.empty();
    }
    boolean hasJob = labels.has("instance") || labels.has("otel_scope_name") || page.isEmpty();
    String job = hasJob ? labels.get("job") : "";
    if (use.isThirdParty) {
      requireRoom(reporters.size());
      return Optional.of(
          reporters.computeIfAbsent(
              job + page,
              key -> new Program(labels.metric().replaceFirst("_.*", "_*"), "", types)));
    }
    Stream<String> names =
        SHARED_JOB.matcher(job).matches()
            ? PROGRAM_LABELS.stream()
                .filter(label -> !job.isEmpty() || label.equals("application"))
                .map(labels::get)
            : Stream.empty();
    if (COLLECTOR.matcher(job).matches() || labels.has("exported_instance")) {
      String origin = labels.get("exported_job").replaceFirst(".*/", "");
      names = Stream.concat(Stream.of(origin, labels.get("service_name")), names);
    }
    String name =
        Stream.concat(names, Stream.of(job.substring(job.lastIndexOf('/') + 1), page))
            .filter(NAME.asMatchPredicate())
            .findFirst()
            .orElse("web");
    requireRoom(programs.size());
    Program program =
        programs.computeIfAbsent(
            name, key -> new Program(key, NAME.matcher(job).matches() ? job : "", types));
    use.product.ifPresent(program.products::add);
    use.exporter.ifPresent(program.exporters::add);
    use.sign.ifPresent(any -> program.signs.add(labels.metric()));
    if (!job.isEmpty() && (use.isKept || labels.metric().equals("up"))) {
      Optional.of(labels.get("instance"))
          .filter(each -> !each.isEmpty())
          .ifPresent(program.instances::add);
      Optional.of(labels.get("namespace"))
          .filter(NAME.asMatchPredicate())
          .ifPresent(program.namespaces::add);
    }
    addZone(program, labels);
    return Optional.of(program);
  }

  /**
   * Only {@code up} has nothing but target labels. Elsewhere, a zone can be one of DNS or memory.
   */
  private static void addZone(Program program, Labels labels) {
    if (labels.metric().equals("up")) {
      ZONE_LABELS.stream()
          .map(labels::get)
          .filter(NAME.asMatchPredicate())
          .findFirst()
          .ifPresent(program.zones::add);
    }
  }

  /** Keeps the value of a series, if it is that of a descriptive gauge. */
  void describe(Labels labels, double value, String page) {
    if (isDescriptive(labels.metric()) && Double.isFinite(value)) {
      programOf(labels, page)
          .ifPresent(
              program -> {
                requireRoom(program.gauges.size());
                program.gauges.put(labels, value);
              });
    }
  }

  /** Adds a series of a server. The value of a counter is its rate. */
  public void add(Labels labels, double value) {
    describe(labels, value, "");
    programOf(labels, "").ifPresent(program -> add(program, labels, value));
  }

  void add(Program program, Labels labels, double value) {
    double amount = Double.isFinite(value) ? Math.max(0, value) : 0;
    if (use(labels.metric()).isCall) {
      requireRoom(calls.size());
      calls.add(new Calls.Series(program, labels, amount));
    }
    if (use(labels.metric()).isKept) {
      requireRoom(series++);
      program
          .samples
          .computeIfAbsent(labels.metric(), key -> new LinkedHashMap<>())
          .merge(labels, amount, Double::sum);
    }
  }

  /** Says which rates rest on little data. All series must have been added. */
  public void explain(Notes notes) {
    shortTimes.forEach(
        (program, seconds) -> {
          if (program.traffic().isEmpty() && !reporters.containsValue(program)) {
            return;
          }
          if (program.hasRates) {
            notes.assume(
                "Rates are the mean over the only time with samples",
                program.name() + " (" + Durations.format(Math.round(seconds) * 1000) + ")");
          } else {
            notes.assume("Too few samples for a rate; run again in a few minutes", program.name());
          }
        });
  }

  public List<Program> programs() {
    return List.copyOf(programs.values());
  }

  /**
   * One entry for each caller, callee and kind, with the better sources first. If two entries turn
   * out to have names of the same services, add them if their evidence is equal, and else take the
   * first. Each invocation computes them anew.
   */
  public List<ObservedCall> calls() {
    return Calls.of(calls, this::isSelected);
  }

  /** The zones of the nodes of a Kubernetes cluster. */
  public List<String> clusterZones() {
    return programs.values().stream()
        .flatMap(each -> each.gaugesOf(NODE_LABELS))
        .map(each -> each.get("label_topology_kubernetes_io_zone"))
        .filter(NAME.asMatchPredicate())
        .distinct()
        .toList();
  }

  public boolean isEmpty() {
    return uses.isEmpty();
  }

  /** The prefixes of the metrics that a run does not export, such as {@code jvm_*}. */
  public List<String> unknownPrefixes() {
    return uses.entrySet().stream()
        .filter(each -> !each.getValue().isKept && each.getValue().exporter.isEmpty())
        .map(each -> each.getKey().replaceFirst("(?s)([_:.]).*", "$1*"))
        .filter(prefix -> !prefix.matches("up|scrape_.|ALERTS.*"))
        .distinct()
        .toList();
  }
}
