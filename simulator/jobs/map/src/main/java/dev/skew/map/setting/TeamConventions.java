package dev.skew.map.setting;

import dev.skew.kernel.text.BundledText;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.Severity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Rewrites a built-in alert with only the metrics, selectors and labels that a team has. */
final class TeamConventions {
  private static final List<Exporter> EXPORTERS = Exporter.read();

  /** The labels that say whose series a rule is about. */
  private static final String SCOPE = "(\\w+_)?namespace|job|cluster|env|environment";

  private static final Set<String> TARGET_LABELS = Set.of("job", "instance", "le");
  private static final List<String> SUMMARIES = List.of("summary", "message", "description");

  /** A line of {@code exporters.txt}. */
  private record Exporter(Pattern evidence, Pattern standard, Pattern namespaced, Pattern intent) {
    static List<Exporter> read() {
      return BundledText.read(TeamConventions.class, "exporters.txt")
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> Stream.of(line.split(" +", -1)).map(Pattern::compile).toList())
          .map(fields -> new Exporter(fields.get(0), fields.get(1), fields.get(2), fields.get(3)))
          .toList();
    }
  }

  private final List<Rule.Alerting> alerts;
  private final List<VectorSelector> selectors;
  private final Set<String> labels = new HashSet<>(TARGET_LABELS);

  /** Takes a team's alerts, and the selectors that they read, also through recording rules. */
  TeamConventions(List<Rule.Alerting> alerts, List<VectorSelector> selectors) {
    this.alerts = alerts;
    this.selectors = selectors;
    alerts.forEach(each -> labelsOf(each.expression()).forEach(labels::add));
    selectors.forEach(each -> labelsOf(each).forEach(labels::add));
  }

  /**
   * Returns empty if the team lacks a metric, a label or a severity that the alert needs.
   *
   * @param reads its recording rules, which are the same for every team and so cannot be scoped
   * @param mayPage whether all faults that it detects hurt users
   */
  Optional<Rule.Alerting> adapt(Rule.Alerting alert, List<Rule.Recording> reads, boolean mayPage) {
    List<Expr> expressions =
        Stream.concat(Stream.of(alert), reads.stream()).map(Rule::expression).toList();
    List<VectorSelector> raw =
        expressions.stream()
            .flatMap(ExpressionTraits::selectors)
            .filter(each -> reads.stream().noneMatch(read -> read.name().equals(each.metric())))
            .toList();
    boolean isStandard =
        raw.stream().allMatch(each -> each.metric().equals("up") || exporter(each).isPresent());
    boolean hasLabels =
        isStandard
            || expressions.stream().flatMap(TeamConventions::labelsOf).allMatch(labels::contains);
    if (!hasLabels
        || !raw.stream().allMatch(each -> isAvailable(each, raw))
        || (!reads.isEmpty() && raw.stream().anyMatch(each -> !scope(each, raw).isEmpty()))) {
      return Optional.empty();
    }
    return routingLabels(mayPage, Severity.of(alert))
        .map(
            routed ->
                alert
                    .withCondition(
                        ExprEdits.replaceSelectors(
                            alert.expression(), each -> scoped(each, scope(each, raw))),
                        alert.forMillis())
                    .withLabels(routed)
                    .withAnnotations(annotations(alert)));
  }

  /** Whether all its metrics only say what someone has asked for, which cannot show a failure. */
  static boolean readsOnlyIntent(Expr expression) {
    return ExpressionTraits.metrics(expression).stream()
        .allMatch(
            metric -> EXPORTERS.stream().anyMatch(each -> each.intent.matcher(metric).matches()));
  }

  /** The exporter that has a metric by default, if the team's rules show that it runs. */
  private Optional<Exporter> exporter(VectorSelector selector) {
    return EXPORTERS.stream()
        .filter(each -> each.standard.matcher(selector.metric()).matches())
        .filter(
            each ->
                selectors.stream().anyMatch(own -> each.evidence.matcher(own.metric()).matches()))
        .findFirst();
  }

  private boolean isAvailable(VectorSelector selector, List<VectorSelector> siblings) {
    List<LabelMatcher> scope = scope(selector, siblings);
    boolean hasJob =
        scope.stream().anyMatch(each -> each.name().equals("job"))
            || selector.matchers().stream()
                .filter(each -> each.name().equals("job"))
                .allMatch(job -> selectors.stream().anyMatch(own -> own.matchers().contains(job)));
    boolean isInScope =
        scope.stream().noneMatch(each -> each.name().endsWith("namespace"))
            || exporter(selector)
                .map(each -> each.namespaced.matcher(selector.metric()).matches())
                .orElse(true);
    return hasJob && isInScope && (selector.metric().equals("up") || !peers(selector).isEmpty());
  }

  /** The team's selectors of the same exporter or, for any other metric, of the same name. */
  private List<VectorSelector> peers(VectorSelector selector) {
    Pattern names =
        exporter(selector)
            .map(Exporter::evidence)
            .orElse(Pattern.compile(Pattern.quote(selector.metric())));
    return selectors.stream().filter(each -> names.matcher(each.metric()).matches()).toList();
  }

  /**
   * The matchers with which the team usually selects this metric. {@code up} takes those of the
   * metrics beside it.
   */
  private List<LabelMatcher> scope(VectorSelector selector, List<VectorSelector> siblings) {
    List<VectorSelector> peers =
        !selector.metric().equals("up")
            ? peers(selector)
            : siblings.stream()
                .filter(each -> !each.metric().equals("up"))
                .flatMap(each -> peers(each).stream())
                .toList();
    Map<String, List<LabelMatcher>> byLabel = new TreeMap<>();
    peers.stream()
        .flatMap(each -> each.matchers().stream())
        .filter(each -> each.name().matches(SCOPE))
        .forEach(each -> byLabel.computeIfAbsent(each.name(), key -> new ArrayList<>()).add(each));
    return byLabel.values().stream()
        .filter(each -> 2 * each.size() >= peers.size() || each.get(0).name().endsWith("namespace"))
        .flatMap(each -> mostCommon(each).stream())
        .toList();
  }

  /** Built-in rules tell apart targets of one job by addresses that only the simulation has. */
  private static VectorSelector scoped(VectorSelector selector, List<LabelMatcher> scope) {
    List<LabelMatcher> matchers = new ArrayList<>(scope);
    selector.matchers().stream()
        .filter(each -> !each.name().equals("instance"))
        .filter(each -> scope.stream().noneMatch(own -> own.name().equals(each.name())))
        .forEach(matchers::add);
    return selector.withMatchers(matchers);
  }

  /**
   * The labels that all alerts of the team share, and one of its severities. Empty if the alert
   * must not page and the team has only severities that do.
   */
  private Optional<Map<String, AlertTemplate>> routingLabels(boolean mayPage, Severity builtIn) {
    List<Severity> preferred = new ArrayList<>(List.of(Severity.WARNING, Severity.INFO));
    if (mayPage) {
      preferred.add(builtIn == Severity.CRITICAL ? 0 : 1, Severity.CRITICAL);
    }
    List<Rule.Alerting> models =
        preferred.stream()
            .map(level -> alerts.stream().filter(each -> Severity.of(each) == level).toList())
            .filter(each -> !each.isEmpty())
            .findFirst()
            .orElse(List.of());
    return mostCommon(models.stream().map(PagingPolicy::severityOf).toList())
        .map(
            severity ->
                models.stream()
                    .filter(each -> PagingPolicy.severityOf(each).equals(severity))
                    .toList())
        .map(this::sharedLabels)
        .filter(shared -> shared.values().stream().allMatch(AlertTemplate::isConstant));
  }

  /** A label such as {@code team} routes an alert; one that not all alerts have describes it. */
  private Map<String, AlertTemplate> sharedLabels(List<Rule.Alerting> models) {
    Map<String, AlertTemplate> shared = new TreeMap<>(models.get(0).labels());
    shared
        .entrySet()
        .removeIf(
            label ->
                !PagingPolicy.isSeverityLabel(label.getKey())
                    && !(label.getValue().isConstant()
                        && alerts.stream().allMatch(each -> hasLabel(each, label))));
    return shared;
  }

  private static boolean hasLabel(Rule.Alerting alert, Map.Entry<String, AlertTemplate> label) {
    AlertTemplate own = alert.labels().get(label.getKey());
    return own != null && own.text().equals(label.getValue().text());
  }

  /** The summary of the built-in alert, under the name that the team uses for it. */
  private Map<String, AlertTemplate> annotations(Rule.Alerting alert) {
    AlertTemplate summary = alert.annotations().get("summary");
    String name =
        SUMMARIES.stream()
            .filter(key -> alerts.stream().anyMatch(each -> each.annotations().containsKey(key)))
            .findFirst()
            .orElse("summary");
    return summary == null ? Map.of() : Map.of(name, summary);
  }

  /** The first of the most frequent items. */
  private static <T> Optional<T> mostCommon(List<T> items) {
    Map<T, Integer> counts = new LinkedHashMap<>();
    items.forEach(each -> counts.merge(each, 1, Integer::sum));
    return counts.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
  }

  private static Stream<String> labelsOf(Expr node) {
    Stream<String> own = Stream.empty();
    if (node instanceof VectorSelector selector) {
      own = selector.matchers().stream().map(LabelMatcher::name);
    } else if (node instanceof Aggregate aggregate) {
      own = aggregate.grouping().labels().stream();
    } else if (node instanceof Binary binary) {
      own =
          Stream.concat(binary.matching().labels().stream(), binary.matching().included().stream());
    }
    return Stream.concat(own, node.children().stream().flatMap(TeamConventions::labelsOf));
  }
}
