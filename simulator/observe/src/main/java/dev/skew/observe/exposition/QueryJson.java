package dev.skew.observe.exposition;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject.Fields;
import dev.skew.kernel.text.JsonObject.Raw;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.promql.PromqlResult.Matrix;
import dev.skew.observe.promql.PromqlResult.Points;
import dev.skew.observe.promql.PromqlResult.Sample;
import dev.skew.observe.promql.PromqlResult.Scalar;
import dev.skew.observe.promql.PromqlResult.Text;
import dev.skew.observe.promql.PromqlResult.Vector;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads and writes query results as the {@code data} field of the Prometheus HTTP API. */
public final class QueryJson {

  private QueryJson() {}

  /**
   * One object: {@code resultType} and {@code result}.
   *
   * @param clock maps a result timestamp to the reader's clock, both in milliseconds
   */
  public static Fields of(PromqlResult result, LongUnaryOperator clock) {
    return json ->
        json.put("resultType", result.type().wireName()).put("result", result(result, clock));
  }

  public static Fields of(PromqlResult result) {
    return of(result, LongUnaryOperator.identity());
  }

  /**
   * Reads the output of {@link #of}.
   *
   * @throws IllegalArgumentException for anything else
   */
  public static PromqlResult read(JsonNode data) {
    JsonNode result = data.path("result");
    return switch (data.path("resultType").asText()) {
      case "scalar" -> new Scalar(millis(result), value(result));
      case "string" -> new Text(millis(result), result.path(1).asText());
      case "vector" -> {
        List<Sample> samples = new ArrayList<>();
        for (JsonNode each : result) {
          JsonNode point = each.path("value");
          samples.add(new Sample(labels(each.path("metric")), millis(point), value(point)));
        }
        yield new Vector(samples);
      }
      case "matrix" -> {
        List<Points> series = new ArrayList<>();
        for (JsonNode each : result) {
          Samples samples = new Samples();
          each.path("values").forEach(point -> samples.add(millis(point), value(point)));
          series.add(new Points(labels(each.path("metric")), samples));
        }
        yield new Matrix(series);
      }
      default -> throw new IllegalArgumentException("not a query result: " + data);
    };
  }

  private static long millis(JsonNode point) {
    return Math.round(point.path(0).asDouble() * 1000);
  }

  /** Parses a number in Go's format. */
  private static double value(JsonNode point) {
    String text = point.path(1).asText();
    return switch (text) {
      case "+Inf" -> Double.POSITIVE_INFINITY;
      case "-Inf" -> Double.NEGATIVE_INFINITY;
      default -> Double.parseDouble(text);
    };
  }

  /** Reads an object of label names and values. */
  public static Labels labels(JsonNode metric) {
    Map<String, String> labels = new TreeMap<>();
    metric.properties().forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
    return Labels.of(labels);
  }

  private static Object result(PromqlResult result, LongUnaryOperator clock) {
    if (result instanceof Scalar scalar) {
      return point(clock, scalar.atMillis(), FloatText.plain(scalar.value()));
    }
    if (result instanceof Text text) {
      return point(clock, text.atMillis(), text.value());
    }
    if (result instanceof Vector vector) {
      return vector.samples().stream().map(each -> sample(each, clock));
    }
    return ((Matrix) result)
        .series().stream()
            .filter(each -> !each.samples().isEmpty())
            .map(each -> series(each, clock));
  }

  private static Fields sample(Sample sample, LongUnaryOperator clock) {
    List<Object> point = point(clock, sample.atMillis(), FloatText.plain(sample.value()));
    return json -> json.put("metric", sample.labels().toMap()).put("value", point);
  }

  private static Fields series(Points series, LongUnaryOperator clock) {
    var samples = series.samples();
    Stream<List<Object>> points =
        IntStream.range(0, samples.size())
            .mapToObj(i -> point(clock, samples.millisAt(i), FloatText.plain(samples.valueAt(i))));
    return json -> json.put("metric", series.labels().toMap()).put("values", points);
  }

  /** Times are numbers and values are text, since JSON has neither NaN nor infinity. */
  private static List<Object> point(LongUnaryOperator clock, long atMillis, String value) {
    return List.of(new Raw(OpenMetricsDump.seconds(clock.applyAsLong(atMillis))), value);
  }
}
