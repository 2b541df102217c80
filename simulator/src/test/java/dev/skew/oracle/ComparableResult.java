package dev.skew.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.exposition.QueryJson;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlResult;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A query result from either Skew or Prometheus.
 *
 * @param points the values by series and milliseconds; empty if the query failed
 * @param error the error message, or empty
 */
record ComparableResult(SortedMap<String, String> points, String error) {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** The relative error allowed for a different summation order. */
  private static final double TOLERANCE = 1e-9;

  /** Runs a query in Skew, and reads the result from its JSON form. */
  static ComparableResult ofSkew(Supplier<PromqlResult> query) throws IOException {
    try {
      return new ComparableResult(
          points(JSON.readTree(JsonText.of(QueryJson.of(query.get())))), "");
    } catch (PromqlException e) {
      return new ComparableResult(new TreeMap<>(), String.valueOf(e.getMessage()));
    }
  }

  /** Reads a response of Prometheus. */
  static ComparableResult ofPrometheus(JsonNode response) {
    return new ComparableResult(points(response.path("data")), response.path("error").asText());
  }

  private static SortedMap<String, String> points(JsonNode data) {
    SortedMap<String, String> points = new TreeMap<>();
    JsonNode result = data.path("result");
    if (data.path("resultType").asText().matches("scalar|string")) {
      add("", result, points);
    } else {
      for (JsonNode series : result) {
        SortedMap<String, String> labels = new TreeMap<>();
        for (Map.Entry<String, JsonNode> label : series.path("metric").properties()) {
          labels.put(label.getKey(), label.getValue().asText());
        }
        Iterable<JsonNode> values =
            series.has("values") ? series.path("values") : List.of(series.path("value"));
        values.forEach(point -> add(labels.toString(), point, points));
      }
    }
    return points;
  }

  private static void add(String series, JsonNode point, Map<String, String> into) {
    long millis = Math.round(point.path(0).asDouble() * 1000);
    into.put(series + " @" + millis, point.path(1).asText());
  }

  /** Whether both have the same points, or both failed. */
  boolean agreesWith(ComparableResult other) {
    return error.isEmpty() == other.error.isEmpty()
        && points.keySet().equals(other.points.keySet())
        && points.entrySet().stream()
            .allMatch(e -> isSame(e.getValue(), String.valueOf(other.points.get(e.getKey()))));
  }

  private static boolean isSame(String one, String other) {
    if (one.equals(other)) {
      return true;
    }
    double a = number(one);
    double b = number(other);
    return Math.abs(a - b) <= TOLERANCE * Math.max(Math.abs(a), Math.abs(b));
  }

  private static double number(String value) {
    return Double.parseDouble(value.replace("Inf", "Infinity"));
  }
}
