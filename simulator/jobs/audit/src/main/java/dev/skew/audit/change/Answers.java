package dev.skew.audit.change;

import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.Stage;
import dev.skew.audit.trace.Reliance;
import dev.skew.audit.trace.Trace;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * What an audit has concluded about one revision.
 *
 * @param survival whether the findings leave some jobs and targets working
 */
public record Answers(
    Revision revision, Wiring wiring, List<Alert> alerts, Function<Reliance, Conclusion> survival) {

  /** An alerting rule with its ways; at least one. */
  public record Alert(AlertName name, List<Way> ways) {

    Rule.Alerting rule() {
      return ways.get(0).trace.rule();
    }

    String expression() {
      return PromqlEngine.format(rule().expression());
    }

    List<String> metrics() {
      return ExprTrees.walk(rule().expression(), VectorSelector.class)
          .map(VectorSelector::metric)
          .distinct()
          .toList();
    }

    Answer isWired() {
      return Way.best(ways).isWired();
    }
  }

  /** A trace, with its answers in the order of the stages. */
  public record Way(Trace trace, List<Conclusion> stages) {

    static Way best(List<Way> ways) {
      return Collections.max(
          ways,
          Comparator.comparing(Way::isWired)
              .thenComparingInt(
                  way -> way.stages.stream().mapToInt(each -> rankOf(each.answer())).sum()));
    }

    private static int rankOf(Answer answer) {
      return answer.compareTo(Answer.UNKNOWN);
    }

    Answer isWired() {
      return Answer.all(stages.stream().map(Conclusion::answer));
    }

    Conclusion at(Stage stage) {
      return stages.get(List.of(Stage.values()).indexOf(stage));
    }
  }
}
