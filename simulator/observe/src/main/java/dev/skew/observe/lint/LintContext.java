package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.binding.Binding;
import dev.skew.observe.lint.KnownMetric.Property;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the rule set, the profile and the exporters say, for checks of one rule. Not thread-safe.
 */
public final class LintContext {

  /** The length of a chain of recording rules beyond which nothing is concluded. */
  private static final int MAX_RULES_DEEP = 8;

  /** Cloud exporters give their gauges the suffixes _count and _sum. */
  private static final Pattern COUNTER_NAME =
      Pattern.compile(".*_(total|seconds_(count|sum)|bucket)");

  /** Labels that service discovery or a collector adds to the metrics of any library. */
  private static final Pattern OF_DEPLOYMENT =
      Pattern.compile(
          "app|application|team|(app|exported|k8s|kubernetes|otel|service)_.*|__name__");

  private final ServerFacts server;
  private final List<RuleGroup> groups;
  private final List<Labels> series;
  private final KnownMetrics knownMetrics;
  private final RecordingRules recordingRules = new RecordingRules();
  private final DuplicateAlerts duplicates = new DuplicateAlerts();
  private final Map<Ratios.Health, RangeAnalysis> ranges = new EnumMap<>(Ratios.Health.class);

  // None of the hashed collections is iterated.
  private final Map<String, List<Labels>> seriesByMetric = new HashMap<>();
  private final Set<String> targetLabels = new HashSet<>();
  private final Set<String> labelsInUse = new HashSet<>();
  private final Map<String, Set<String>> labelsByMetric = new HashMap<>();
  private final Set<String> rated = new HashSet<>();
  private final Map<String, Double> largestBound = new HashMap<>();
  private final IdentityHashMap<Rule, RuleGroup> groupOf = new IdentityHashMap<>();
  private final IdentityHashMap<Rule, Boolean> hasFindings = new IdentityHashMap<>();
  private final IdentityHashMap<List<Rule>, Boolean> filtered = new IdentityHashMap<>();
  private final IdentityHashMap<List<Rule>, Double> topBuckets = new IdentityHashMap<>();
  private @Nullable SelectorCoverage coverage;
  private int rulesDeep;

  /** Creates the context of a rule set whose profile declares no metrics. */
  public LintContext(long scrapeMillis, List<RuleGroup> groups, List<Labels> series) {
    this(scrapeMillis, groups, series, List.of());
  }

  /**
   * Creates the context of a rule set.
   *
   * @param series the series under the user's scrape configuration; empty if that is unknown
   * @param declared the bindings whose types and buckets are facts and not assumptions
   */
  public LintContext(
      long scrapeMillis, List<RuleGroup> groups, List<Labels> series, List<Binding> declared) {
    this(() -> scrapeMillis, groups, series, declared);
  }

  /** Creates the context of the rules that a known server evaluates. */
  public LintContext(ServerFacts server, List<RuleGroup> groups) {
    this(server, groups, List.of(), List.of());
  }

  private LintContext(
      ServerFacts server, List<RuleGroup> groups, List<Labels> series, List<Binding> declared) {
    this.server = server;
    this.groups = groups;
    this.series = series;
    this.knownMetrics = new KnownMetrics(declared);
    series.forEach(
        each -> seriesByMetric.computeIfAbsent(each.metric(), name -> new ArrayList<>()).add(each));
    seriesOf("up").forEach(each -> targetLabels.addAll(each.names()));
    groups.forEach(group -> group.rules().forEach(rule -> add(rule, group)));
  }

  private void add(Rule rule, RuleGroup group) {
    groupOf.put(rule, group);
    if (rule instanceof Rule.Recording recording) {
      recordingRules.add(recording);
    } else {
      duplicates.add((Rule.Alerting) rule, group);
    }
    ExprTrees.walk(rule.expression()).forEach(this::add);
  }

  private void add(Expr expression) {
    VectorSelector source =
        ExprTrees.selected(expression instanceof Expr.Aggregate all ? all.operand() : expression);
    if (source != null && source.metric().endsWith("_bucket")) {
      ExprTrees.labelsUsed(expression)
          .forEach(labelsByMetric.computeIfAbsent(source.metric(), key -> new TreeSet<>())::add);
    }
    if (expression instanceof VectorSelector selector) {
      for (LabelMatcher each : selector.matchers()) {
        labelsInUse.add(each.name());
        if (selector.metric().equals("up")) {
          targetLabels.add(each.name());
        } else if (each.name().equals("le") && each.value().matches("\\d+(\\.\\d+)?")) {
          largestBound.merge(selector.metric(), Double.parseDouble(each.value()), Math::max);
        }
      }
    } else if (expression instanceof Expr.Aggregate aggregate) {
      VectorSelector selector = ExprTrees.selected(aggregate.operand());
      if (selector != null && !TargetLabelCheck.SCRAPE_METRICS.contains(selector.metric())) {
        labelsInUse.addAll(aggregate.grouping().labels());
      }
    } else if (ExprTrees.isCall(expression, CounterCheck.RATES)
        && expression.children().get(0) instanceof Expr.MatrixSelector matrix) {
      rated.add(matrix.vector().metric());
    }
  }

  /** Adds labels that the team's scrape configuration sets, so that no check calls them foreign. */
  public void addTargetLabels(Collection<String> names) {
    targetLabels.addAll(names);
  }

  long scrapeMillis() {
    return server.scrapeMillis();
  }

  ServerFacts server() {
    return server;
  }

  /** The matchers of a selector whose values have no placeholder. */
  List<LabelMatcher> statedMatchers(VectorSelector selector) {
    return selector.matchers().stream()
        .filter(each -> !server.isPlaceholder(each.value()))
        .toList();
  }

  Stream<Rule> rules() {
    return groups.stream().flatMap(each -> each.rules().stream());
  }

  RecordingRules recordingRules() {
    return recordingRules;
  }

  DuplicateAlerts duplicates() {
    return duplicates;
  }

  RangeAnalysis ranges() {
    return ranges(Ratios.Health.UNKNOWN);
  }

  RangeAnalysis ranges(Ratios.Health health) {
    return ranges.computeIfAbsent(health, key -> new RangeAnalysis(this, key));
  }

  /** The group of a rule, or one that is evaluated at every scrape if it is not in the set. */
  RuleGroup groupOf(Rule rule) {
    RuleGroup group = groupOf.get(rule);
    return group != null ? group : new RuleGroup("", "", scrapeMillis(), 0, 0, List.of(rule));
  }

  /** Tests a rule once, however many alerts read it. */
  boolean hasFindings(Rule rule, Predicate<Rule> test) {
    return hasFindings.computeIfAbsent(rule, test::test);
  }

  /** The facts about a metric; none if rules also write it. */
  KnownMetric known(String metric) {
    return recordingRules.count(metric) > 0 ? KnownMetric.UNKNOWN : knownMetrics.of(metric);
  }

  boolean isKnown(String metric) {
    return recordingRules.count(metric) == 0 && KnownMetrics.isReal(metric);
  }

  /** The removal of a label from a known metric, unless the team's configuration restores it. */
  Optional<Trait.Removal> removedLabel(String metric, String label) {
    Optional<Trait.Removal> removal =
        KnownMetrics.builtIn(metric.split("_", 2)[0] + "_*:" + label).trait(Trait.Removal.class);
    boolean isGone =
        removal.isPresent()
            && isKnown(metric)
            && removal.get().appliesTo(server) != ServerFacts.Holds.NO
            && !isTargetLabel(label)
            && seriesOf(metric).stream().noneMatch(each -> each.has(label));
    return isGone ? removal : Optional.empty();
  }

  /** The series of a metric under the user's profile. */
  List<Labels> seriesOf(String metric) {
    return seriesByMetric.getOrDefault(metric, List.of());
  }

  /** Whether the profile gives targets a label, or a rule selects {@code up} by it. */
  boolean isTargetLabel(String name) {
    return targetLabels.contains(name);
  }

  /** Whether a rule selects by a label, or groups an exporter's metric by it. */
  boolean isInUse(String label) {
    return labelsInUse.contains(label);
  }

  /**
   * Whether a selector reads a counter. Many gauges are named like counters, so the name needs a
   * second indication: a rule takes the rate, or the selector picks failed requests.
   */
  boolean isCounter(VectorSelector selector) {
    String metric = selector.metric();
    KnownMetric.Type type = known(metric).type();
    return type == KnownMetric.Type.COUNTER
        || (type == KnownMetric.Type.UNKNOWN
            && COUNTER_NAME.matcher(metric).matches()
            && (rated.contains(metric)
                || (metric.endsWith("_total")
                    && recordingRules.count(metric) == 0
                    && Selectors.selectsFailures(selector.matchers()))));
  }

  /** The largest finite bucket bound of the histograms in an expression; infinite if unknown. */
  double topBucket(Expr buckets) {
    if (ExprTrees.walk(buckets, Expr.StringLiteral.class)
        .anyMatch(each -> each.value().equals("le"))) {
      return Range.INFINITY;
    }
    return ExprTrees.walk(buckets, VectorSelector.class)
        .mapToDouble(this::topBucketOf)
        .max()
        .orElse(Range.INFINITY);
  }

  private double topBucketOf(VectorSelector selector) {
    List<Rule> writers = recordingRules.writersOf(selector);
    if (!writers.isEmpty()) {
      return once(
          topBuckets,
          writers,
          Range.INFINITY,
          () ->
              writers.stream()
                  .mapToDouble(each -> topBucket(each.expression()))
                  .max()
                  .orElseThrow());
    }
    double top =
        server.topBucket(selector).or(known(selector.metric())::topBucket).orElse(Range.INFINITY);
    // A rule that selects a larger bucket shows that the team has configured its own.
    return largestBound.getOrDefault(selector.metric(), 0.0) > top || isForeign(selector.metric())
        ? Range.INFINITY
        : top;
  }

  /** A label that neither the library nor a target has shows that a team defines the histogram. */
  private boolean isForeign(String histogram) {
    KnownMetric known = known(histogram);
    return known.has(Property.OTHER_LABELS)
        && !known.has(Property.DECLARED)
        && labelsByMetric.getOrDefault(histogram, Set.of()).stream()
            .filter(each -> !each.equals("le") && !known.labels().containsKey(each))
            .anyMatch(each -> !mayBeAddedByDeployment(each));
  }

  /** Whether service discovery or a collector is known or likely to add a label. */
  boolean mayBeAddedByDeployment(String label) {
    return TargetLabelCheck.COMMON_TARGET_LABELS.contains(label)
        || isTargetLabel(label)
        || OF_DEPLOYMENT.matcher(label).matches();
  }

  /** Whether the selected series are recorded only while a condition holds. */
  boolean isFiltered(VectorSelector selector) {
    List<Rule> writers = recordingRules.writersOf(selector);
    return !writers.isEmpty()
        && once(
            filtered,
            writers,
            true,
            () ->
                writers.stream()
                    .allMatch(each -> ConditionCheck.hasCondition(each.expression(), this)));
  }

  /** Computes a property of recording rules, with a safe value for cycles and long chains. */
  private <T> T once(
      IdentityHashMap<List<Rule>, T> results, List<Rule> writers, T safe, Supplier<T> property) {
    if (rulesDeep < MAX_RULES_DEEP && results.putIfAbsent(writers, safe) == null) {
      rulesDeep++;
      results.put(writers, property.get());
      rulesDeep--;
    }
    return results.getOrDefault(writers, safe);
  }

  /**
   * The labels other than {@code instance} and {@code region} that differ for all targets of a job.
   */
  List<String> identifyingLabels(String job) {
    List<Labels> ofJob =
        seriesOf("up").stream().filter(each -> each.get("job").equals(job)).toList();
    if (ofJob.size() < 2) {
      return List.of();
    }
    return ofJob.get(0).names().stream()
        .filter(name -> !name.equals("instance") && !name.equals("region"))
        .filter(
            name -> ofJob.stream().map(each -> each.get(name)).distinct().count() == ofJob.size())
        .toList();
  }

  /** The label sets that an expression can return; empty if they are unknown. */
  Set<Labels> possibleLabels(Expr expression) {
    if (series.isEmpty()) {
      return Set.of();
    }
    if (coverage == null) {
      coverage = new SelectorCoverage(groups, series);
    }
    return coverage.labels(expression).orElse(Set.of());
  }
}
