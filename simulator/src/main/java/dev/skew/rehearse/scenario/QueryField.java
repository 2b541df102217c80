package dev.skew.rehearse.scenario;

import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.promql.ValueType;

/** A field that holds a PromQL expression; an error is reported at its column. */
final class QueryField {

  private static final PromqlEngine ENGINE = new PromqlEngine(PromqlOptions.of(Mode.V3));

  private QueryField() {}

  /** Reports invalid PromQL, and expressions that return neither a scalar nor an instant vector. */
  static void check(Values values, Field<?, ?> field, String expression) {
    try {
      ValueType type = PromqlEngine.typeOf(ENGINE.parse(expression));
      if (type != ValueType.VECTOR && type != ValueType.SCALAR) {
        values.reject(field, "must return an instant vector or a scalar, got a " + type.words());
      }
    } catch (PromqlParseException e) {
      int column = CommandField.column(values.nodeOrRecord(field), e.offset());
      values.reject(field, column, "invalid PromQL: " + e.reason());
    }
  }
}
