package dev.skew.observe.promql;

import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Value.Vector;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoubleUnaryOperator;

/** The implementations of PromQL functions, by name. */
final class Functions {

  private static final Map<String, Body> BODIES = new HashMap<>();

  /** Evaluates a call at all steps. */
  @FunctionalInterface
  interface Body {

    Value apply(Call call, Steps steps, Evaluator evaluator);
  }

  /** Creates the range function of a call, evaluating its other arguments if needed. */
  @FunctionalInterface
  interface RangeFunctionFactory {

    RangeFunction of(Call call, Steps steps, Evaluator evaluator);
  }

  private Functions() {}

  static {
    MathFunctions.addTo(BODIES);
    CalendarFunctions.addTo(BODIES);
    LabelFunctions.addTo(BODIES);
    HistogramFunctions.addTo(BODIES);
    PresenceFunctions.addTo(BODIES);
    registerPerMode("rate", RateFunctions::rate);
    registerPerMode("increase", RateFunctions::increase);
    registerPerMode("delta", RateFunctions::delta);
    registerPerMode("avg_over_time", OverTimeFunctions::average);
    register("irate", RateFunctions::irate);
    register("idelta", RateFunctions::idelta);
    register("resets", RateFunctions::resets);
    register("changes", RateFunctions::changes);
    registerPerMode("deriv", RateFunctions::deriv);
    registerPerMode("sum_over_time", OverTimeFunctions::sum);
    register("min_over_time", OverTimeFunctions::min);
    register("max_over_time", OverTimeFunctions::max);
    register("count_over_time", OverTimeFunctions::count);
    register("present_over_time", OverTimeFunctions::present);
    registerPerMode("stddev_over_time", OverTimeFunctions::standardDeviation);
    registerPerMode("stdvar_over_time", OverTimeFunctions::variance);
    register("mad_over_time", OverTimeFunctions::medianAbsoluteDeviation);
    register("ts_of_first_over_time", OverTimeFunctions::firstTime);
    register("ts_of_last_over_time", OverTimeFunctions::lastTime);
    register("ts_of_min_over_time", OverTimeFunctions::minTime);
    register("ts_of_max_over_time", OverTimeFunctions::maxTime);
    BODIES.put("first_over_time", keepingNames(OverTimeFunctions::first));
    BODIES.put("last_over_time", keepingNames(OverTimeFunctions::last));
    registerWithArguments(
        "quantile_over_time",
        1,
        (call, steps, evaluator) ->
            OverTimeFunctions.quantile(evaluator.scalar(call.arguments().get(0), steps)));
    registerWithArguments(
        "predict_linear",
        0,
        (call, steps, evaluator) ->
            RateFunctions.predictLinear(
                evaluator.scalar(call.arguments().get(1), steps), evaluator.mode()));
    registerWithArguments("holt_winters", 0, Functions::smoothed);
    registerWithArguments("double_exponential_smoothing", 0, Functions::smoothed);
  }

  static Body body(String name) {
    return Objects.requireNonNull(BODIES.get(name), name);
  }

  private static RangeFunction smoothed(Call call, Steps steps, Evaluator evaluator) {
    return RateFunctions.smoothed(
        evaluator.scalar(call.arguments().get(1), steps),
        evaluator.scalar(call.arguments().get(2), steps));
  }

  private static void register(String name, RangeFunction function) {
    registerWithArguments(name, 0, (call, steps, evaluator) -> function);
  }

  private static void registerPerMode(
      String name, java.util.function.Function<Mode, RangeFunction> function) {
    registerWithArguments(name, 0, (call, steps, evaluator) -> function.apply(evaluator.mode()));
  }

  private static void registerWithArguments(
      String name, int rangeIndex, RangeFunctionFactory factory) {
    BODIES.put(
        name,
        (call, steps, evaluator) -> {
          RangeFunction function = factory.of(call, steps, evaluator);
          ColumnBuilder columns = evaluator.newColumns();
          evaluator
              .selectors()
              .overWindows(call.arguments().get(rangeIndex), steps, function)
              .forEach(each -> columns.addDroppingName(each, each.values()));
          return columns.build();
        });
  }

  private static Body keepingNames(RangeFunction function) {
    return (call, steps, evaluator) -> {
      ColumnBuilder columns = evaluator.newColumns();
      evaluator
          .selectors()
          .overWindows(call.arguments().get(0), steps, function)
          .forEach(each -> columns.add(each.labels(), each.values(), each.dropsName()));
      return columns.build();
    };
  }

  /** Maps each value of a vector, dropping the metric name. */
  static Vector mapped(Vector vector, ColumnBuilder columns, DoubleUnaryOperator function) {
    return mappedByStep(vector, columns, (value, step) -> function.applyAsDouble(value));
  }

  /** A function of a value and its step index. */
  @FunctionalInterface
  interface StepOperator {

    double apply(double value, int step);
  }

  static Vector mappedByStep(Vector vector, ColumnBuilder columns, StepOperator function) {
    for (Column each : vector.columns()) {
      double[] values = new double[each.values().length];
      for (int i = 0; i < values.length; i++) {
        values[i] = each.isPresentAt(i) ? function.apply(each.values()[i], i) : Column.ABSENT;
      }
      columns.addDroppingName(each, values);
    }
    return columns.build();
  }
}
