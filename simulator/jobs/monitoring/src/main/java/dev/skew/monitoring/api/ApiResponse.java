package dev.skew.monitoring.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.exposition.PartialResponse;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.observe.time.ClosedRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A response of the Prometheus HTTP API. Samples are parsed as a stream to save memory. */
public final class ApiResponse {
  private static final ObjectMapper JSON = JsonText.mapper();

  private final ObjectNode envelope = JSON.createObjectNode();
  private final ObjectNode data = JSON.createObjectNode();
  private final Map<Labels, Samples> series = new LinkedHashMap<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Set<Labels> histograms = new TreeSet<>();

  private ApiResponse() {}

  /** Returns empty if the body is not a complete API response. */
  static Optional<ApiResponse> parse(ByteBuffer body) {
    ApiResponse response = new ApiResponse();
    try (JsonParser json = JSON.createParser(body.array(), body.arrayOffset(), body.limit())) {
      json.nextToken();
      for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
        if (json.nextToken() == JsonToken.START_OBJECT && name.equals("data")) {
          response.readData(json);
        } else {
          response.envelope.set(name, JSON.readTree(json));
        }
      }
      response.warnings.addAll(PartialResponse.reasons(response.envelope));
      return Optional.of(response).filter(each -> each.isSuccess() || !each.error().isEmpty());
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** A complete response with these series. */
  public static ApiResponse of(Map<Labels, Samples> series) {
    ApiResponse response = new ApiResponse();
    response.series.putAll(series);
    return response;
  }

  /** The samples in a closed range, of the series that have any, sorted by labels. */
  public Map<Labels, Samples> within(ClosedRange range) {
    Map<Labels, Samples> found = new TreeMap<>();
    series.forEach(
        (labels, samples) -> {
          int first = samples.countUpTo(range.firstMillis() - 1);
          int end = samples.countUpTo(range.lastMillis());
          if (first < end) {
            Samples part = new Samples(end - first);
            for (int i = first; i < end; i++) {
              part.add(samples.millisAt(i), samples.valueAt(i));
            }
            found.put(labels, part);
          }
        });
    return found;
  }

  private void readData(JsonParser json) throws IOException {
    for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
      if (json.nextToken() == JsonToken.START_ARRAY && name.equals("result")) {
        while (json.nextToken() != JsonToken.END_ARRAY) {
          readSeries(JSON.readTree(json));
        }
      } else {
        data.set(name, JSON.readTree(json));
      }
    }
  }

  private void readSeries(JsonNode node) {
    Map<String, String> labels = new TreeMap<>();
    node.path("metric")
        .properties()
        .forEach(each -> labels.put(each.getKey(), each.getValue().asText()));
    Samples samples = new Samples(node.path("values").size());
    for (JsonNode point : node.path("values")) {
      samples.add(Math.round(point.path(0).asDouble() * 1000), number(point.path(1).asText()));
    }
    if (node.has("histograms")) {
      histograms.add(Labels.of(labels));
    }
    series.put(Labels.of(labels), samples);
  }

  private static double number(String text) {
    return Double.parseDouble(text.endsWith("Inf") ? text + "inity" : text);
  }

  boolean isSuccess() {
    return envelope.path("status").asText().equals("success");
  }

  String error() {
    return envelope.path("error").asText();
  }

  boolean isTimeout() {
    return envelope.path("errorType").asText().equals("timeout");
  }

  /** Warnings that data may be missing. Annotations about the query itself are left out. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /**
   * Adds the response to the same query over other series. Equal labels mean counts, which are
   * summed.
   */
  public void add(ApiResponse other) {
    other.series.forEach((labels, samples) -> series.merge(labels, samples, ApiResponse::sum));
    warnings.addAll(other.warnings);
    histograms.addAll(other.histograms);
  }

  private static Samples sum(Samples first, Samples second) {
    Map<Long, Double> totals = new TreeMap<>();
    for (Samples each : List.of(first, second)) {
      for (int i = 0; i < each.size(); i++) {
        totals.merge(each.millisAt(i), each.valueAt(i), Double::sum);
      }
    }
    Samples sum = new Samples(totals.size());
    totals.forEach(sum::add);
    return sum;
  }

  JsonNode data() {
    return data;
  }

  /** A text field of the data; empty if it is missing. */
  String field(String name) {
    return data.path(name).asText();
  }

  /** The data, if it is a list of texts. */
  public List<String> values() {
    List<String> values = new ArrayList<>();
    envelope.path("data").forEach(each -> values.add(each.asText()));
    return values;
  }

  /** The type of each metric in a response with metadata. */
  public Map<String, String> types() {
    Map<String, String> types = new TreeMap<>();
    data.properties()
        .forEach(each -> types.put(each.getKey(), each.getValue().path(0).path("type").asText()));
    return types;
  }

  public Map<Labels, Samples> series() {
    return series;
  }

  public long sampleCount() {
    return series.values().stream().mapToLong(Samples::size).sum();
  }

  public boolean hasHistograms() {
    return !histograms.isEmpty();
  }

  /** The series with native histograms, whose samples were skipped. */
  public List<Labels> histograms() {
    return List.copyOf(histograms);
  }

  /** Adds the samples from a time on to a store. */
  public void addTo(TimeSeriesStore store, long fromMillis) {
    series.forEach(
        (labels, samples) -> {
          for (int i = 0; i < samples.size(); i++) {
            if (samples.millisAt(i) >= fromMillis) {
              store.offer(labels, samples.millisAt(i), samples.valueAt(i));
            }
          }
        });
  }
}
