package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.rehearse.scenario.DrillPart;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The alerts of the team in a drill, which may lack some and may not name hosts. */
final class DrillAlerts {

  private static final List<String> HOST_LABELS =
      List.of(
          "instance",
          "node",
          "pod",
          "slot_name",
          "master_host",
          "master_uuid",
          "source_host",
          "source_uuid");

  /** A label in a template, with any noun that introduces it, as in "Pod {{ $labels.pod }}". */
  private static final Pattern HOST_REFERENCE =
      Pattern.compile(
          "(?i:\\b(?:the )?(host|instance|member|node|pod|replica|server|slot) )?"
              + "\\{\\{ *(?:\\$labels|\\.Labels)\\.("
              + String.join("|", HOST_LABELS)
              + ") *(?:\\|[^}]*)?}}");

  private static final ValueCache<SeriesKey, List<Labels>> SERIES = new ValueCache<>(8);

  private record SeriesKey(Scenario system, Set<String> metrics) {}

  private DrillAlerts() {}

  static List<RuleGroup> adapt(List<RuleGroup> groups, DrillPart drill) {
    return groups.stream().map(group -> group.with(adaptRules(group.rules(), drill))).toList();
  }

  /** Leaves out the team's alerts that would fire only because a series is not simulated. */
  static List<RuleGroup> withoutSpurious(List<RuleGroup> groups, Scenario scenario) {
    if (!ModelFeature.TESTED_DRILL_ALERTS.isIn(scenario.model())
        || groups.equals(scenario.builtInRules())
        || !testAbsence(groups)) {
      return groups;
    }
    SelectorCoverage coverage = new SelectorCoverage(groups, seriesReadBy(groups, scenario));
    return groups.stream()
        .map(
            group ->
                group.only(
                    rule ->
                        rule instanceof Rule.Recording || !coverage.of(rule).firesWithoutData()))
        .toList();
  }

  /** Listing them takes a simulation, so drills with the same system and metrics share the list. */
  static List<Labels> seriesReadBy(List<RuleGroup> groups, Scenario scenario) {
    return SERIES.get(
        new SeriesKey(systemOf(scenario), SelectorCoverage.metricNamesIn(groups)),
        key ->
            SystemSeries.byTarget(key.system(), SelectorCoverage.metricsReadBy(groups))
                .values()
                .stream()
                .flatMap(List::stream)
                .toList());
  }

  /** A drill without its incident and its texts. */
  private static Scenario systemOf(Scenario drill) {
    return new Scenario(
        "system",
        "",
        "",
        drill.start(),
        drill.duration(),
        drill.topology(),
        drill.machinery(),
        drill.workloads(),
        List.of(),
        List.of(),
        List.of(),
        Calibration.noiseOf(drill),
        drill.model(),
        drill.monitoring(),
        Map.of());
  }

  /**
   * Whether any rule can give a result for a missing series. If none can, the series need not be
   * listed.
   */
  private static boolean testAbsence(List<RuleGroup> groups) {
    return groups.stream()
        .flatMap(group -> group.rules().stream())
        .map(Rule::expression)
        .anyMatch(
            expression ->
                ExprTrees.walk(expression, Expr.Binary.class)
                        .anyMatch(each -> each.operator().isSet())
                    || ExprTrees.walk(expression, Expr.Call.class)
                        .anyMatch(each -> each.function().name().matches("absent.*|scalar")));
  }

  private static List<Rule> adaptRules(List<Rule> rules, DrillPart drill) {
    return rules.stream()
        .filter(rule -> !(rule instanceof Rule.Alerting) || drill.hasAlert(rule.name()))
        .map(
            rule ->
                drill.perJobAlerts() && rule instanceof Rule.Alerting alert ? perJob(alert) : rule)
        .toList();
  }

  private static Rule perJob(Rule.Alerting alert) {
    Expr perHost = alert.expression();
    Map<String, AlertTemplate> annotations = new LinkedHashMap<>(alert.annotations());
    annotations.replaceAll(
        (name, template) ->
            HOST_REFERENCE.matcher(template.text()).find()
                ? AlertTemplate.parse(alert.name(), withoutHosts(template.text()))
                : template);
    return new Rule.Alerting(
        alert.name(),
        new Expr.Aggregate(
            firesWhenLow(perHost) ? AggregateOperator.MIN : AggregateOperator.MAX,
            perHost,
            null,
            new Expr.Grouping(HOST_LABELS, true),
            perHost.span()),
        alert.forMillis(),
        alert.keepFiringForMillis(),
        alert.labels(),
        annotations,
        alert.source());
  }

  /** Whether the lowest value is the worst. Of a set operation, the left side gives the value. */
  private static boolean firesWhenLow(Expr expression) {
    if (expression instanceof Expr.Parens parens) {
      return firesWhenLow(parens.inner());
    }
    return expression instanceof Expr.Binary binary
        && switch (binary.operator()) {
          case AND, OR, UNLESS -> firesWhenLow(binary.left());
          case LESS, LESS_OR_EQUAL -> binary.left().readsSeries();
          case GREATER, GREATER_OR_EQUAL -> !binary.left().readsSeries();
          default -> false;
        };
  }

  /** An address can only lose the name, while a sentence gets "a host" in its place. */
  static String withoutHosts(String annotation) {
    boolean isAddress = annotation.matches("https?://.*");
    return HOST_REFERENCE
        .matcher(annotation)
        .replaceAll(reference -> isAddress ? "" : indefinite(reference, annotation));
  }

  private static String indefinite(MatchResult reference, String annotation) {
    String written = reference.group(1);
    String noun = written == null ? nounOf(reference.group(2)) : written.toLowerCase(Locale.ROOT);
    String article = noun.equals("instance") ? "an" : "a";
    boolean startsSentence =
        annotation.substring(0, reference.start()).matches("(?s)(.*[.!?]\\s)?\\s*");
    return (startsSentence ? "A" + article.substring(1) : article) + " " + noun;
  }

  private static String nounOf(String label) {
    return switch (label) {
      case "node", "pod" -> label;
      case "slot_name" -> "slot";
      default -> "host";
    };
  }
}
