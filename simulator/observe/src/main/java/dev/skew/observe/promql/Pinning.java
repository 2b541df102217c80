package dev.skew.observe.promql;

import dev.skew.observe.promql.Expr.Shift;
import dev.skew.observe.promql.Expr.Subquery;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.Optional;

/** Adds an {@code @} modifier to subqueries and to selectors outside them, unless they have one. */
final class Pinning {

  private final Shift.At at;

  private Pinning(Shift.At at) {
    this.at = at;
  }

  static Expr at(Expr expression, long millis) {
    return ExprEdits.rewrite(expression, new Pinning(new Shift.Instant(millis))::pinned);
  }

  private Optional<Expr> pinned(Expr node) {
    if (node instanceof VectorSelector selector) {
      return Optional.of(selector.with(pinned(selector.shift())));
    }
    if (node instanceof Subquery old) {
      Shift shift = pinned(old.shift());
      return Optional.of(
          new Subquery(old.inner(), old.rangeMillis(), old.stepMillis(), shift, old.span()));
    }
    return Optional.empty();
  }

  private Shift pinned(Shift shift) {
    return shift.at() == null ? new Shift(shift.offsetMillis(), at) : shift;
  }
}
