package dev.skew.audit.trace;

import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.routing.Branch;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.LabelFlow;
import dev.skew.observe.lint.RecordingRules;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.template.AlertTemplate;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Derives the label sets that the alerts of a rule can have, without evaluating it. */
final class ExpressionLabels {
  /** A template that only copies a label of the series. */
  private static final Pattern COPIED_LABEL =
      Pattern.compile("\\{\\{-?\\s*(?:\\$labels|\\.Labels)\\.(\\w+)\\s*-?}}");

  private static final List<PartialLabels> UNKNOWN = List.of(SeriesLookup.ANY_SERIES);
  private static final List<PartialLabels> NONE = List.of(PartialLabels.NONE);

  private final Function<VectorSelector, List<PartialLabels>> ofStored;
  private final RecordingRules recordingRules;

  // None of the maps is iterated.
  private final IdentityHashMap<Rule, List<PartialLabels>> recorded = new IdentityHashMap<>();
  private final IdentityHashMap<List<PartialLabels>, List<PartialLabels>> bounded =
      new IdentityHashMap<>();
  private int depth;

  ExpressionLabels(
      Function<VectorSelector, List<PartialLabels>> ofStored, RecordingRules recordingRules) {
    this.ofStored = ofStored;
    this.recordingRules = recordingRules;
  }

  List<PartialLabels> ofAlert(Rule.Alerting rule) {
    return LabelVariants.map(of(rule.expression()), each -> withLabelsOf(rule, each));
  }

  private static PartialLabels withLabelsOf(Rule.Alerting rule, PartialLabels ofSeries) {
    PartialLabels labels = ofSeries;
    for (Map.Entry<String, AlertTemplate> label : rule.labels().entrySet()) {
      Matcher copied = COPIED_LABEL.matcher(label.getValue().text());
      labels =
          copied.matches()
              ? labels.with(label.getKey(), ofSeries.value(copied.group(1)))
              : labels.with(label.getKey(), label.getValue().text());
    }
    return labels.with("alertname", rule.name());
  }

  private List<PartialLabels> of(Expr expression) {
    if (expression instanceof VectorSelector selector) {
      return LabelVariants.of(
          sourcesOf(selector).stream()
              .flatMap(each -> perNamespace(selector, selectedBy(selector, each))));
    }
    if (expression instanceof Expr.Aggregate aggregate) {
      return LabelVariants.map(of(aggregate.operand()), each -> aggregated(aggregate, each));
    }
    if (expression instanceof Expr.Binary binary) {
      return ofBinary(binary);
    }
    if (expression instanceof Expr.Call call) {
      return ofCall(call);
    }
    return expression.children().isEmpty() ? NONE : of(expression.children().get(0));
  }

  private List<PartialLabels> sourcesOf(VectorSelector selector) {
    List<Rule> writers = recordingRules.writersOf(selector);
    if (writers.isEmpty()) {
      return bounded.computeIfAbsent(
          ofStored.apply(selector), all -> LabelVariants.of(all.stream()));
    }
    List<PartialLabels> all = writers.stream().flatMap(each -> ofRecord(each).stream()).toList();
    List<PartialLabels> selected =
        all.stream().filter(each -> each.satisfy(selector.matchers()).isPossible()).toList();
    return selected.isEmpty() ? all : selected;
  }

  private static PartialLabels selectedBy(VectorSelector selector, PartialLabels source) {
    PartialLabels labels = source;
    for (LabelMatcher matcher : selector.matchers()) {
      labels =
          matcher.listedValues().size() == 1
              ? labels.with(matcher.name(), matcher.listedValues().get(0))
              : labels.mentioning(List.of(matcher.name()));
    }
    return labels;
  }

  /** The operator routes by namespace, so each one that a selector lists is followed. */
  private static Stream<PartialLabels> perNamespace(VectorSelector selector, PartialLabels labels) {
    for (LabelMatcher matcher : selector.matchers()) {
      if (matcher.name().equals(Branch.NAMESPACE)
          && !matcher.listedValues().isEmpty()
          && labels.value(Branch.NAMESPACE).isEmpty()) {
        return matcher.listedValues().stream().map(name -> labels.with(Branch.NAMESPACE, name));
      }
    }
    return Stream.of(labels);
  }

  List<PartialLabels> ofRecord(Rule rule) {
    if (depth < Ruler.MAX_DEPTH && recorded.putIfAbsent(rule, UNKNOWN) == null) {
      depth++;
      List<PartialLabels> variants = of(rule.expression());
      for (Map.Entry<String, String> label : ((Rule.Recording) rule).labels().toMap().entrySet()) {
        variants = LabelVariants.map(variants, each -> each.with(label.getKey(), label.getValue()));
      }
      recorded.put(rule, variants);
      depth--;
    }
    return recorded.getOrDefault(rule, UNKNOWN);
  }

  private static PartialLabels aggregated(Expr.Aggregate aggregate, PartialLabels operand) {
    List<String> names = aggregate.grouping().labels();
    PartialLabels grouped =
        aggregate.grouping().isWithout() ? operand.without(names) : operand.keeping(names);
    return switch (aggregate.operator()) {
      case TOPK, BOTTOMK -> operand;
      case COUNT_VALUES -> grouped.withUnknown(LabelFlow.firstText(aggregate));
      default -> grouped;
    };
  }

  private List<PartialLabels> ofBinary(Expr.Binary binary) {
    if (LabelFlow.isScalar(binary.left()) || LabelFlow.isScalar(binary.right())) {
      return of(LabelFlow.isScalar(binary.left()) ? binary.right() : binary.left());
    }
    List<PartialLabels> left = of(binary.left());
    if (binary.operator().isSet()) {
      return binary.operator() == BinaryOperator.OR
          ? LabelVariants.of(Stream.concat(left.stream(), of(binary.right()).stream()))
          : left;
    }
    Expr.Matching matching = binary.matching();
    return switch (matching.many()) {
      case LEFT -> including(matching.included(), left, of(binary.right()));
      case RIGHT -> including(matching.included(), of(binary.right()), left);
      case NONE ->
          LabelVariants.map(
              left,
              each ->
                  matching.isOn()
                      ? each.keeping(matching.labels())
                      : each.without(matching.labels()));
    };
  }

  private static List<PartialLabels> including(
      List<String> names, List<PartialLabels> many, List<PartialLabels> one) {
    return LabelVariants.of(
        many.stream().flatMap(each -> one.stream().map(partner -> each.copying(names, partner))));
  }

  private List<PartialLabels> ofCall(Expr.Call call) {
    if (Ruler.isAbsence(call)) {
      return List.of(ofAbsence(call.arguments().get(0)));
    }
    List<PartialLabels> operand =
        call.arguments().stream()
            .filter(each -> !LabelFlow.isScalar(each))
            .findFirst()
            .map(this::of)
            .orElse(NONE);
    return switch (call.function().name()) {
      case "label_replace", "label_join" ->
          LabelVariants.map(operand, each -> each.withUnknown(LabelFlow.firstText(call)));
      case "info" -> LabelVariants.map(operand, PartialLabels::opened);
      default -> operand;
    };
  }

  /** {@code absent} takes its labels from the equality matchers of a plain selector. */
  private static PartialLabels ofAbsence(Expr operand) {
    if (operand instanceof Expr.Parens || operand instanceof Expr.MatrixSelector) {
      return ofAbsence(operand.children().get(0));
    }
    PartialLabels labels = PartialLabels.NONE;
    if (operand instanceof VectorSelector selector) {
      for (LabelMatcher matcher : selector.matchers()) {
        labels =
            labels.with(
                matcher.name(), matcher.kind() == LabelMatcher.Kind.EQUAL ? matcher.value() : "");
      }
    }
    return labels;
  }
}
