package dev.skew.observe.exposition;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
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
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/** Reads and writes query results as the {@code data} field of the Prometheus HTTP API. */
public final class QueryJson {

  private final JsonGenerator json;

  private final LongUnaryOperator clock;

  private QueryJson(JsonGenerator json, LongUnaryOperator clock) {
    this.json = json;
    this.clock = clock;
  }

  /** Writes one object: {@code resultType} and {@code result}. */
  public static void write(PromqlResult result, JsonGenerator json) throws IOException {
    write(result, LongUnaryOperator.identity(), json);
  }

  /**
   * Writes a result with translated timestamps.
   *
   * @param clock maps a result timestamp to the reader's clock, both in milliseconds
   */
  public static void write(PromqlResult result, LongUnaryOperator clock, JsonGenerator json)
      throws IOException {
    json.writeStartObject();
    json.writeStringField("resultType", result.type().wireName());
    json.writeFieldName("result");
    new QueryJson(json, clock).result(result);
    json.writeEndObject();
  }

  /**
   * Reads the output of {@link #write}.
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
          samples.add(new Sample(labels(each), millis(point), value(point)));
        }
        yield new Vector(samples);
      }
      case "matrix" -> {
        List<Points> series = new ArrayList<>();
        for (JsonNode each : result) {
          Samples samples = new Samples();
          each.path("values").forEach(point -> samples.add(millis(point), value(point)));
          series.add(new Points(labels(each), samples));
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

  private static Labels labels(JsonNode series) {
    Map<String, String> labels = new TreeMap<>();
    series
        .path("metric")
        .properties()
        .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
    return Labels.of(labels);
  }

  private void result(PromqlResult result) throws IOException {
    if (result instanceof Scalar scalar) {
      point(scalar.atMillis(), FloatText.plain(scalar.value()));
    } else if (result instanceof Text text) {
      point(text.atMillis(), text.value());
    } else if (result instanceof Vector vector) {
      vector(vector);
    } else if (result instanceof Matrix matrix) {
      matrix(matrix);
    }
  }

  private void vector(Vector vector) throws IOException {
    json.writeStartArray();
    for (Sample sample : vector.samples()) {
      json.writeStartObject();
      metric(sample.labels());
      json.writeFieldName("value");
      point(sample.atMillis(), FloatText.plain(sample.value()));
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private void matrix(Matrix matrix) throws IOException {
    json.writeStartArray();
    for (Points series : matrix.series()) {
      if (!series.samples().isEmpty()) {
        json.writeStartObject();
        metric(series.labels());
        json.writeArrayFieldStart("values");
        for (int i = 0; i < series.samples().size(); i++) {
          point(series.samples().millisAt(i), FloatText.plain(series.samples().valueAt(i)));
        }
        json.writeEndArray();
        json.writeEndObject();
      }
    }
    json.writeEndArray();
  }

  private void metric(Labels labels) throws IOException {
    json.writeObjectFieldStart("metric");
    for (Map.Entry<String, String> label : labels.toMap().entrySet()) {
      json.writeStringField(label.getKey(), label.getValue());
    }
    json.writeEndObject();
  }

  /** Times are numbers and values are text, since JSON has neither NaN nor infinity. */
  private void point(long atMillis, String value) throws IOException {
    json.writeStartArray();
    json.writeNumber(OpenMetricsDump.seconds(clock.applyAsLong(atMillis)));
    json.writeString(value);
    json.writeEndArray();
  }
}
