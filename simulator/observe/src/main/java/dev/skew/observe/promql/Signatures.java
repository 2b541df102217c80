package dev.skew.observe.promql;

import static dev.skew.observe.promql.ValueType.MATRIX;
import static dev.skew.observe.promql.ValueType.SCALAR;
import static dev.skew.observe.promql.ValueType.STRING;
import static dev.skew.observe.promql.ValueType.VECTOR;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The function signatures by name ({@code promql/parser/functions.go}). As in Prometheus, the
 * functions for native histograms return nothing for float samples.
 */
final class Signatures {

  private static final Map<String, Signature> V2 = new HashMap<>();
  private static final Map<String, Signature> V3 = new HashMap<>();

  private Signatures() {}

  static {
    List.of(
            "abs ceil exp floor ln log10 log2 sgn sqrt deg rad sin cos tan asin acos atan sinh",
            "cosh tanh asinh acosh atanh sort sort_desc timestamp absent",
            "histogram_count histogram_sum")
        .forEach(names -> putAll(names, 0, VECTOR, VECTOR));
    putAll(
        "minute hour day_of_week day_of_month day_of_year days_in_month month year",
        1,
        VECTOR,
        VECTOR);
    putAll("rate increase delta irate idelta deriv resets changes", 0, VECTOR, MATRIX);
    putAll(
        "avg_over_time sum_over_time min_over_time max_over_time count_over_time",
        0,
        VECTOR,
        MATRIX);
    putAll(
        "stddev_over_time stdvar_over_time last_over_time present_over_time absent_over_time",
        0,
        VECTOR,
        MATRIX);
    putAll("quantile_over_time", 0, VECTOR, SCALAR, MATRIX);
    putAll("predict_linear", 0, VECTOR, MATRIX, SCALAR);
    putAll("histogram_quantile", 0, VECTOR, SCALAR, VECTOR);
    putAll("histogram_fraction", 0, VECTOR, SCALAR, SCALAR, VECTOR);
    putAll("clamp", 0, VECTOR, VECTOR, SCALAR, SCALAR);
    putAll("clamp_min clamp_max", 0, VECTOR, VECTOR, SCALAR);
    putAll("round", 1, VECTOR, VECTOR, SCALAR);
    putAll("label_replace", 0, VECTOR, VECTOR, STRING, STRING, STRING, STRING);
    putAll("label_join", -1, VECTOR, VECTOR, STRING, STRING, STRING);
    putAll("scalar", 0, SCALAR, VECTOR);
    putAll("vector", 0, VECTOR, SCALAR);
    putAll("time pi", 0, SCALAR);
    put(V2, "holt_winters", 0, VECTOR, MATRIX, SCALAR, SCALAR);
    put(V3, "double_exponential_smoothing", 0, VECTOR, MATRIX, SCALAR, SCALAR);
    put(V3, "first_over_time", 0, VECTOR, MATRIX);
    put(V3, "mad_over_time", 0, VECTOR, MATRIX);
    put(V3, "ts_of_first_over_time", 0, VECTOR, MATRIX);
    put(V3, "ts_of_last_over_time", 0, VECTOR, MATRIX);
    put(V3, "ts_of_max_over_time", 0, VECTOR, MATRIX);
    put(V3, "ts_of_min_over_time", 0, VECTOR, MATRIX);
    put(V3, "sort_by_label", -1, VECTOR, VECTOR, STRING);
    put(V3, "sort_by_label_desc", -1, VECTOR, VECTOR, STRING);
  }

  private static void putAll(
      String names, int optional, ValueType result, ValueType... parameters) {
    for (String name : names.split(" ", -1)) {
      put(V2, name, optional, result, parameters);
      put(V3, name, optional, result, parameters);
    }
  }

  private static void put(
      Map<String, Signature> into,
      String name,
      int optional,
      ValueType result,
      ValueType... parameters) {
    into.put(name, new Signature(name, List.of(parameters), optional, result));
  }

  static @Nullable Signature of(String name, Mode mode) {
    return (mode == Mode.V2 ? V2 : V3).get(name);
  }

  /** Returns the sorted function names of a mode. */
  static List<String> names(Mode mode) {
    return new ArrayList<>(new TreeSet<>((mode == Mode.V2 ? V2 : V3).keySet()));
  }
}
