package dev.skew.audit.trace;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.source.DefaultBuckets;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.LabelFlow;
import dev.skew.observe.lint.RecordingRules;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A server with the rules that it may load. It tells whether an expression gets the series that it
 * needs.
 */
public final class Ruler {
  /** The length of a chain of recording rules beyond which nothing is concluded. */
  static final int MAX_DEPTH = 16;

  /** The number of selectors whose matchers are followed into one recording rule. */
  private static final int MAX_SELECTORS = 256;

  private static final Presence UNFOLLOWED = Presence.of(Conclusion.unknown(Doubt.OUTSIDE_RECORDS));

  private final PrometheusServer server;
  private final SeriesLookup series;
  private final List<RuleUnit> units;
  private final RecordingRules recordingRules;
  private final MissingRecords missingRecords;
  private final RecordedLabels recordedLabels;
  private final ExpressionLabels labels;

  // None of the maps is iterated.
  private final IdentityHashMap<Rule, Map<List<LabelMatcher>, Presence>> recorded =
      new IdentityHashMap<>();
  private final IdentityHashMap<Rule, Reliance> unitOf = new IdentityHashMap<>();
  private int depth;

  Ruler(
      PrometheusServer server,
      SeriesLookup series,
      List<RuleUnit> units,
      List<RuleUnit> unloaded,
      boolean hasAllRules) {
    this.server = server;
    this.series = series;
    this.units = units;
    this.recordingRules =
        RecordingRules.of(units.stream().flatMap(each -> each.rules().groups().stream()).toList());
    this.missingRecords = new MissingRecords(server, units, unloaded);
    this.recordedLabels = new RecordedLabels(server, units, recordingRules, hasAllRules);
    this.labels = new ExpressionLabels(series::labelsOf, recordingRules);
    for (RuleUnit unit : units) {
      Reliance isLoaded = Reliance.on(unit.part());
      unit.allRules().forEach(rule -> unitOf.put(rule, isLoaded));
    }
  }

  public PrometheusServer server() {
    return server;
  }

  public RecordingRules recordingRules() {
    return recordingRules;
  }

  public List<RuleUnit> units() {
    return units;
  }

  public Optional<DefaultBuckets> bucketsOf(VectorSelector selector) {
    return series.bucketsOf(selector);
  }

  ExpressionLabels labels() {
    return labels;
  }

  public Presence presenceOf(Expr expression) {
    return presenceOf(expression, List.of());
  }

  /** Only the results that satisfy {@code wanted} count. */
  private Presence presenceOf(Expr expression, List<LabelMatcher> wanted) {
    if (expression instanceof VectorSelector selector) {
      List<LabelMatcher> all =
          Stream.concat(selector.matchers().stream(), wanted.stream()).distinct().toList();
      return presenceOf(wanted.isEmpty() ? selector : selector.withMatchers(all));
    }
    if (expression instanceof Expr.Binary binary && binary.operator() == BinaryOperator.OR) {
      return presenceOfEither(binary, wanted);
    }
    if (expression instanceof Expr.Binary binary && binary.operator() == BinaryOperator.UNLESS) {
      return presenceOf(binary.left(), wanted);
    }
    if (expression instanceof Expr.Call call && isAbsence(call)) {
      return watched(presenceOf(call.arguments().get(0)));
    }
    if (expression instanceof Expr.Call call && call.function().name().equals("scalar")) {
      return optional(presenceOf(call.arguments().get(0)));
    }
    return expression.children().stream()
        .map(each -> presenceOf(each, LabelFlow.inherited(expression, each, wanted)))
        .reduce(Presence.CERTAIN, Presence::and);
  }

  private Presence presenceOf(VectorSelector selector) {
    String metric = selector.metric();
    Optional<Presence> ofRules = presenceOfRecords(selector);
    if (ofRules.isPresent()) {
      return selector.matchers().isEmpty() || ofRules.get().answer() == Answer.YES
          ? ofRules.get()
          : series.findRecorded(selector, ofRules.get());
    }
    if (metric.startsWith("ALERTS")) {
      return Presence.CERTAIN;
    }
    // A placeholder can stand for a part of the name, or for matchers.
    if (Placeholders.areIn(metric)) {
      return Presence.of(Conclusion.unknown(Doubt.TEMPLATED_VALUE));
    }
    return metric.contains(":")
        ? series.findUnrecorded(selector, missingRecords.explain(metric))
        : series.find(selector);
  }

  /** Returns empty if the recording rules say nothing about the selected series. */
  private Optional<Presence> presenceOfRecords(VectorSelector selector) {
    List<LabelMatcher> wanted = recordedLabels.decidedIn(selector);
    List<Presence> written =
        recordingRules.writersOf(selector).stream()
            .filter(rule -> recordedLabels.mayWrite(rule, wanted))
            .map(rule -> presenceOfRecord((Rule.Recording) rule, wanted))
            .toList();
    return written.isEmpty()
        ? recordedLabels.explain(selector)
        : Optional.of(Presence.anyOf(written));
  }

  /**
   * A fallback such as {@code or vector(0)} gives a result, but does not show that anything is
   * scraped.
   */
  private Presence presenceOfEither(Expr.Binary or, List<LabelMatcher> wanted) {
    Presence left = presenceOf(or.left(), wanted);
    return or.right().readsSeries() ? left.or(presenceOf(or.right(), wanted)) : optional(left);
  }

  /** The operand of {@code absent}, whose lack does not delay the alert, but fires it. */
  private static Presence watched(Presence operand) {
    Presence presence = optional(operand);
    return presence.conclusion().doubt().equals(Optional.of(Doubt.NO_SERIES_YET))
        ? Presence.of(
                Conclusion.unknown(Doubt.ALREADY_ABSENT).because(presence.conclusion().evidence()))
            .relyingOn(presence.reliance())
        : presence;
  }

  private static Presence optional(Presence operand) {
    Presence.Cause cause = operand.gap().map(Presence.Gap::cause).orElse(null);
    if (cause == Presence.Cause.MISSING_SERIES || cause == Presence.Cause.VANISHED_SERIES) {
      // The rule expects a running server to lack these series at times.
      return Presence.of(
              operand.answer().isPossible()
                  ? Conclusion.yes(SeriesLookup.WILL_APPEAR)
                  : Conclusion.unknown(Doubt.NO_SERIES_YET)
                      .because(operand.conclusion().evidence()))
          .relyingOn(operand.reliance());
    }
    return operand.gap().isEmpty()
        ? operand
        : Presence.of(
            Conclusion.unknown(Doubt.OUTSIDE_TARGETS).because(operand.conclusion().evidence()));
  }

  public static boolean isAbsence(Expr.Call call) {
    return call.function().name().startsWith("absent");
  }

  /** A cycle leaves the answer unknown. */
  private Presence presenceOfRecord(Rule.Recording rule, List<LabelMatcher> wanted) {
    Map<List<LabelMatcher>, Presence> known =
        recorded.computeIfAbsent(rule, key -> new HashMap<>());
    List<LabelMatcher> onInputs =
        wanted.stream().filter(each -> !rule.labels().has(each.name())).toList();
    List<LabelMatcher> followed =
        known.size() < MAX_SELECTORS || known.containsKey(onInputs) ? onInputs : List.of();
    if (depth < MAX_DEPTH && known.putIfAbsent(followed, UNFOLLOWED) == null) {
      depth++;
      Presence inputs = presenceOf(rule.expression(), followed);
      known.put(
          followed,
          inputs.relyingOn(inputs.reliance().and(unitOf.getOrDefault(rule, Reliance.NONE))));
      depth--;
    }
    return known.getOrDefault(followed, UNFOLLOWED);
  }
}
