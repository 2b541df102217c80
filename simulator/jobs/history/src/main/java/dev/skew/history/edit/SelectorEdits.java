package dev.skew.history.edit;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.telemetry.LabelMatcher;

/** Changes the selectors of an expression. */
public final class SelectorEdits {

  private SelectorEdits() {}

  /** The same expression on earlier data. */
  public static Expr earlier(Expr expression, long millis) {
    return ExprEdits.replaceSelectors(
        expression,
        each -> each.with(new Expr.Shift(each.shift().offsetMillis() + millis, each.shift().at())));
  }

  public static Expr narrowed(Expr expression, LabelMatcher matcher) {
    return ExprEdits.replaceSelectors(expression, each -> each.narrowedBy(matcher));
  }
}
