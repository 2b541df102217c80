package dev.skew.observe.alert;

import java.util.List;
import java.util.Optional;

/**
 * The result of a Grafana query or expression, in PromQL.
 *
 * @param number yields its values; safe to use as an operand
 * @param filter yields the series whose value is not zero, which are those that alert
 * @param compared the expression whose values the filter yields
 * @param data is empty when Grafana has no data
 */
record GrafanaValue(String number, String filter, String compared, String data, Shape shape) {
  private static final int MAX_CHARACTERS = 100_000;

  /**
   * The known properties of the series.
   *
   * @param query the refId that they come from; empty for a constant
   * @param labels their label names, if an aggregation determines them
   * @param window the subquery suffix of time series; empty for single numbers
   */
  record Shape(String query, Optional<List<String>> labels, String window) {
    static final Shape CONSTANT = new Shape("", Optional.of(List.of()), "");

    boolean isConstant() {
      return query.isEmpty();
    }

    Shape reduced() {
      return new Shape(query, labels, "");
    }
  }

  GrafanaValue {
    if (number.length() + filter.length() + data.length() > MAX_CHARACTERS) {
      throw new UnsupportedRuleException(
          "the expressions expand to more than " + MAX_CHARACTERS + " characters");
    }
  }

  static GrafanaValue of(String number, Shape shape) {
    return new GrafanaValue(number, number + " != 0", number, number, shape);
  }

  /** A test of this value: 1 for the series that pass the filter, and 0 for the others. */
  GrafanaValue test(String passing) {
    String truth = "((%s) ^ 0 or %s ^ 0 - 1)".formatted(passing, number);
    return new GrafanaValue(truth, passing, number, data, shape);
  }
}
