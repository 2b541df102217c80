package dev.skew.history.threshold;

import dev.skew.history.backtest.RuleResult;
import dev.skew.history.edit.Edit;
import dev.skew.observe.alert.Rule;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Evaluates edits with the rule engine, each at most once. All reported results come from here. */
final class Trials {

  private final RuleContext context;
  private final Scoring scoring;
  private final Trial current;
  private final Map<Edit, Trial> known = new LinkedHashMap<>();

  Trials(RuleContext context, Scoring scoring) {
    this.context = context;
    this.scoring = scoring;
    RuleResult written = context.result();
    this.current =
        new Trial(Edit.none(context.rule()), written, scoring.score(written.firings()), List.of());
    known.put(current.edit(), current);
  }

  Scoring scoring() {
    return scoring;
  }

  Trial current() {
    return current;
  }

  Trial of(Edit edit) {
    return known.computeIfAbsent(edit, this::evaluate);
  }

  /** The trials that have been evaluated so far. */
  Collection<Trial> known() {
    return known.values();
  }

  private Trial evaluate(Edit edit) {
    context.observer().stopIfCanceled();
    Rule.Alerting rule = context.variant(edit.expressionOf(context.rule()), edit.forMillis());
    RuleResult result = context.backtest().evaluate(context.rule(), rule);
    return new Trial(edit, result, scoring.score(result.firings()), context.marks().lostBy(result));
  }
}
