package dev.skew.rehearse.init.metrics;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.init.InitException;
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

  private static final int MAX_SERIES = 200_000;

  /** A job of this kind scrapes many programs, which other labels tell apart. */
  private static final Pattern SHARED_JOB =
      Pattern.compile("|kubernetes.*|.*(pods|endpoints|services|containers)|docker|consul");

  private static final List<String> PROGRAM_LABELS =
      List.of("app_kubernetes_io_name", "app", "application", "service_name", "service");
  private static final Pattern NAME = Pattern.compile("[\\w./-]{1,63}");

  private final List<LabelMatcher> matchers;
  private final Map<String, String> types = new HashMap<>(); // never iterated
  private final Map<String, Use> uses = new TreeMap<>();
  private final Map<String, Program> programs = new TreeMap<>();
  private final Map<String, Object> settings = new LinkedHashMap<>();
  private int series;

  /** What the series of a name tell. */
  private record Use(
      boolean isKept,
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
   * @param matchers those that a series must satisfy
   */
  public Measurements(List<LabelMatcher> matchers) {
    this.matchers = matchers;
  }

  public List<LabelMatcher> matchers() {
    return matchers;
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
    return use(sample).isKept;
  }

  /** Of a server's metrics, those to ask for: the kept ones, and one of each exporter and sign. */
  public List<String> select(List<String> names) {
    Set<Object> seen = new HashSet<>();
    List<String> selected = new ArrayList<>(List.of("up"));
    for (String name : names) {
      Use use = use(name);
      boolean isFirst = use.product.filter(seen::add).isPresent();
      isFirst |= use.sign.filter(seen::add).isPresent();
      if (use.exporter.filter(seen::add).isPresent() || isFirst || use.isKept) {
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
                Labels.isLegacyName(name) && Family.isOfInterest(name),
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
    if (!matchers.stream().allMatch(each -> each.matches(labels))) {
      return Optional.empty();
    }
    String job = labels.has("instance") || page.isEmpty() ? labels.get("job") : "";
    Stream<String> names =
        SHARED_JOB.matcher(job).matches()
            ? PROGRAM_LABELS.stream()
                .filter(label -> !job.isEmpty() || label.equals("application"))
                .map(labels::get)
            : Stream.empty();
    String name =
        Stream.concat(names, Stream.of(job.substring(job.lastIndexOf('/') + 1), page))
            .filter(NAME.asMatchPredicate())
            .findFirst()
            .orElse("web");
    requireRoom(programs.size());
    Program program =
        programs.computeIfAbsent(
            name, key -> new Program(key, NAME.matcher(job).matches() ? job : "", types));
    Use use = use(labels.metric());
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
    return Optional.of(program);
  }

  /** Adds a series of a server. The value of a counter is its rate. */
  public void add(Labels labels, double value) {
    programOf(labels, "").ifPresent(program -> add(program, labels, value));
  }

  void add(Program program, Labels labels, double value) {
    if (isKept(labels.metric())) {
      requireRoom(series++);
      program
          .samples
          .computeIfAbsent(labels.metric(), key -> new LinkedHashMap<>())
          .merge(labels, Double.isFinite(value) ? Math.max(0, value) : 0, Double::sum);
    }
  }

  public List<Program> programs() {
    return List.copyOf(programs.values());
  }

  /** One for each caller and callee. */
  public List<ObservedCall> calls() {
    return List.of();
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
