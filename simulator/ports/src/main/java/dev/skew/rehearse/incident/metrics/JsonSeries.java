package dev.skew.rehearse.incident.metrics;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.exposition.PartialResponse;
import dev.skew.observe.exposition.QueryJson;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.SampleCollector;
import java.io.IOException;
import java.io.Reader;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.DoubleStream;

/**
 * Reads responses of the Prometheus query API, their bare results, and the lines of {@code
 * /api/v1/export} of VictoriaMetrics. Only one series at a time is held uncompressed.
 */
final class JsonSeries {
  private static final int PENDING_NUMBER_BYTES = 16;

  private final String file;
  private final SampleCollector target;
  private final ObjectMapper mapper = JsonText.mapper();
  private final Set<String> partial = new LinkedHashSet<>();
  private long pendingNumbers;
  private boolean hasSeries;
  private final Set<Labels> histograms = new TreeSet<>();

  /** The fields of an object that may be a series. They can come in any order. */
  private static final class Fields {
    private final DoubleStream.Builder millis = DoubleStream.builder();
    private final DoubleStream.Builder values = DoubleStream.builder();
    private Labels labels = Labels.EMPTY;
    private boolean hasSamples;
    private boolean hasHistograms;
    private boolean isInstant;
  }

  JsonSeries(String file, SampleCollector target) {
    this.file = file;
    this.target = target;
  }

  void read(Reader text) throws IOException {
    JsonParser json = mapper.createParser(text);
    try {
      while (json.nextToken() != null) {
        readContainer(json);
      }
    } catch (JsonProcessingException e) {
      throw error(json, "invalid or incomplete JSON; export the file again");
    }
    if (!hasSeries) {
      throw new MetricsException(
          file
              + ": no series; expected a response of /api/v1/query_range, /api/v1/query or /api/v1/export");
    }
  }

  /** Why responses were partial. */
  List<String> partial() {
    return List.copyOf(partial);
  }

  /** The series with native histograms, whose samples were skipped. */
  List<Labels> histograms() {
    return List.copyOf(histograms);
  }

  /** The heap of the samples that the target does not have yet. */
  long pendingBytes() {
    return PENDING_NUMBER_BYTES * pendingNumbers;
  }

  private void readContainer(JsonParser json) throws IOException {
    if (json.currentToken() == JsonToken.START_ARRAY) {
      while (json.nextToken() != JsonToken.END_ARRAY) {
        readContainer(json);
      }
    } else if (json.currentToken() == JsonToken.START_OBJECT) {
      Fields fields = new Fields();
      for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
        json.nextToken();
        readField(json, name, fields);
      }
      if (fields.isInstant && !fields.labels.isEmpty()) {
        throw error(json, "an instant vector has no history; use query_range or a range selector");
      }
      if (fields.hasHistograms) {
        histograms.add(fields.labels);
      }
      if (fields.hasSamples) {
        store(json, fields);
      }
    }
  }

  private void readField(JsonParser json, String name, Fields fields) throws IOException {
    switch (name) {
      case "metric" -> fields.labels = QueryJson.labels(mapper.readTree(json));
      case "values" -> readValues(json, fields);
      case "timestamps" -> readTimestamps(json, fields);
      case "value" -> {
        fields.isInstant = true;
        json.skipChildren();
      }
      case "histograms" -> {
        fields.hasHistograms = true;
        json.skipChildren();
      }
      case "frames" ->
          throw error(
              json, "data frames of Grafana are not supported; download CSV under Inspect > Data");
      case "error" -> {
        if (json.currentToken() == JsonToken.VALUE_STRING) {
          throw new MetricsException(
              file + ": an error response of Prometheus; repeat the query: " + json.getText());
        }
        json.skipChildren();
      }
      case PartialResponse.WARNINGS, PartialResponse.IS_PARTIAL -> {
        ObjectNode response = mapper.createObjectNode();
        response.set(name, mapper.readTree(json));
        partial.addAll(PartialResponse.reasons(response));
      }
      default -> readContainer(json);
    }
  }

  private void readValues(JsonParser json, Fields fields) throws IOException {
    requireList(json);
    fields.hasSamples = true;
    while (json.nextToken() != JsonToken.END_ARRAY) {
      if (json.currentToken() == JsonToken.START_ARRAY) {
        readPoint(json, fields);
      } else {
        fields.values.add(number(json));
      }
    }
  }

  private void readPoint(JsonParser json, Fields fields) throws IOException {
    json.nextToken();
    double seconds = number(json);
    json.nextToken();
    fields.values.add(number(json));
    fields.millis.add(seconds * 1000);
    if (!SampleText.isSeconds(seconds) || json.nextToken() != JsonToken.END_ARRAY) {
      throw error(json, "expected [seconds, \"value\"] as a sample");
    }
  }

  private void readTimestamps(JsonParser json, Fields fields) throws IOException {
    requireList(json);
    fields.hasSamples = true;
    while (json.nextToken() != JsonToken.END_ARRAY) {
      double millis = number(json);
      if (!SampleText.isMillis(millis)) {
        throw error(json, "expected timestamps in milliseconds, such as 1717372800000");
      }
      fields.millis.add(millis);
    }
  }

  private void requireList(JsonParser json) {
    if (json.currentToken() != JsonToken.START_ARRAY) {
      throw error(json, "expected a list of values or timestamps");
    }
  }

  /** VictoriaMetrics writes a staleness marker as null. */
  private double number(JsonParser json) throws IOException {
    pendingNumbers++;
    try {
      return json.currentToken() == JsonToken.VALUE_NULL
          ? Double.NaN
          : SampleText.value(json.getText());
    } catch (NumberFormatException e) {
      throw error(json, "expected a number as the time or the value of a sample");
    }
  }

  private void store(JsonParser json, Fields fields) {
    if (!fields.labels.has(Labels.NAME)) {
      throw error(json, "a series has no metric name; query raw metrics, without rate() or sum()");
    }
    double[] millis = fields.millis.build().toArray();
    double[] values = fields.values.build().toArray();
    if (millis.length != values.length) {
      throw error(
          json,
          "%s has %d values and %d timestamps; expected [seconds, \"value\"] as each sample, or a timestamp for each value"
              .formatted(fields.labels.metric(), values.length, millis.length));
    }
    SampleCollector.Appender series = target.series(fields.labels);
    for (int i = 0; i < millis.length; i++) {
      series.add(Math.round(millis[i]), values[i]);
    }
    pendingNumbers -= 2L * millis.length;
    hasSeries = true;
  }

  private MetricsException error(JsonParser json, String problem) {
    return new MetricsException(file + ":" + json.currentLocation().getLineNr() + ": " + problem);
  }
}
