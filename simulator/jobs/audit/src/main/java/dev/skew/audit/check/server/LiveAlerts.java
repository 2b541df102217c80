package dev.skew.audit.check.server;

import dev.skew.audit.check.Inspection;
import dev.skew.audit.live.LiveServer;
import dev.skew.audit.live.RuleKey;
import dev.skew.audit.trace.Ruler;
import dev.skew.audit.trace.Trace;
import dev.skew.kernel.Searches;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.RecordingRules;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The alerts that go through the running server, and the recording rules that they can read. */
record LiveAlerts(LiveServer server, List<Trace> traces, RecordingRules records) {
  static LiveAlerts of(Inspection inspection) {
    LiveServer server = inspection.live().orElseThrow();
    List<Trace> traces =
        inspection.traces().stream().filter(each -> server.is(each.server())).toList();
    List<RuleUnit> units = traces.isEmpty() ? List.of() : traces.get(0).ruler().units();
    return new LiveAlerts(
        server,
        traces,
        RecordingRules.of(units.stream().flatMap(each -> each.rules().groups().stream()).toList()));
  }

  /**
   * The traces of the alerts whose expression the server can evaluate, on the series that it will
   * read once deployed.
   */
  List<Trace> evaluable() {
    return traces.stream()
        .filter(
            each ->
                each.series().answer() == Answer.YES
                    && !Placeholders.areIn(PromqlEngine.format(each.rule().expression())))
        .filter(
            each -> records.readBy(each.rule().expression()).stream().allMatch(server::hasLoaded))
        .filter(each -> !server.state().failingRules().containsKey(RuleKey.of(each.rule())))
        .toList();
  }

  /** The expression behind a selector, if exactly one rule records it. */
  Optional<Expr> definitionOf(Expr expression) {
    List<Rule> writers =
        expression instanceof VectorSelector selector ? records.writersOf(selector) : List.of();
    return writers.size() == 1 ? Optional.of(writers.get(0).expression()) : Optional.empty();
  }

  /**
   * The subexpressions without whose result an alert cannot fire, including those of its recording
   * rules.
   */
  List<Expr> neededBy(Trace trace) {
    return List.copyOf(
        Searches.reachable(
            List.of(trace.rule().expression()),
            each -> Stream.concat(neededOperands(each).stream(), definitionOf(each).stream())));
  }

  private static List<Expr> neededOperands(Expr expression) {
    if (expression instanceof Expr.Binary binary && binary.operator() == BinaryOperator.UNLESS) {
      return List.of(binary.left());
    }
    return toleratesEmptyOperand(expression) ? List.of() : expression.children();
  }

  static boolean toleratesEmptyOperand(Expr expression) {
    return (expression instanceof Expr.Binary binary && binary.operator() == BinaryOperator.OR)
        || (expression instanceof Expr.Call call
            && (Ruler.isAbsence(call) || call.function().name().equals("scalar")));
  }
}
