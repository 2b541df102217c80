package dev.skew.rehearse.scenario;

import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.promql.ValueType;

/** A field that holds a PromQL expression: its mistake is shown where it stands in the text. */
final class QueryField {

  private static final PromqlEngine ENGINE = new PromqlEngine(PromqlOptions.of(Mode.V3));

  private QueryField() {}

  /** Reports what is no expression, and one that yields nothing to compare with a number. */
  static void check(Values values, Field<?, ?> field, String expression) {
    try {
      ValueType type = PromqlEngine.typeOf(ENGINE.parse(expression));
      if (type != ValueType.VECTOR && type != ValueType.SCALAR) {
        values.reject(field, "must return an instant vector or a scalar, got a " + type.words());
      }
    } catch (PromqlParseException wrong) {
      int column = CommandField.column(values.where(field), wrong.offset());
      values.reject(field, column, "invalid PromQL: " + wrong.reason());
    }
  }
}
