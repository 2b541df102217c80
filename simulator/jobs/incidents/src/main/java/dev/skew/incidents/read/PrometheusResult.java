package dev.skew.incidents.read;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.YamlNodes;
import dev.skew.observe.exposition.PartialResponse;
import dev.skew.observe.exposition.QueryJson;
import dev.skew.observe.telemetry.Labels;
import java.util.List;
import java.util.Set;

/** A response of Prometheus's {@code query_range} or {@code query}. Each sample is a row. */
final class PrometheusResult {

  private static final Set<String> NOT_FINITE = Set.of("NaN", "+Inf", "-Inf");

  private PrometheusResult() {}

  static boolean isResponse(SourceRecord record) {
    return record.value("data").has("resultType") || record.get("errorType") != null;
  }

  /** One element of {@code result}, as {@code promtool query range -o json} prints them. */
  static boolean isSeries(SourceRecord record) {
    return record.value("metric").isObject()
        && (record.value("values").isArray() || record.value("value").isArray());
  }

  static void readResponse(SourceRecord response, FileRecords records) {
    if (response.get("errorType") != null) {
      records.error(
          response.line(),
          response.column(),
          "",
          "is an error response of Prometheus; repeat the query: "
              + YamlNodes.shorten(response.text("error")));
    }
    for (String reason :
        PartialResponse.reasons(
            response.value(PartialResponse.WARNINGS), response.value(PartialResponse.IS_PARTIAL))) {
      records.warn(response.line(), "data may be incomplete; Prometheus warned: " + reason);
    }
    for (JsonNode series : response.value("data").path("result")) {
      if (series.has("histogram") || series.has("histograms")) {
        records.warnOnce(response.line(), "native histograms are ignored");
      }
      readSeries(response, series, records);
    }
  }

  static void readSeries(SourceRecord position, JsonNode series, FileRecords records) {
    Labels labels = QueryJson.labels(series.path("metric"));
    String selector = labels.toString();
    boolean isNamed = labels.has(Labels.NAME);
    if (!isNamed) {
      records.warnOnce(
          position.line(),
          "series without a metric name are kept as text, and cannot be compared with a run; query the raw metric");
    }
    JsonNode instant = series.path("value");
    for (JsonNode sample : instant.isArray() ? List.of(instant) : series.path("values")) {
      String value = sample.path(1).asText();
      SourceRecord row = position.blank();
      var time = new SourceRecord.Field(position.line(), position.column(), sample.path(0));
      row.byName().put(Columns.DATETIME, time);
      if (NOT_FINITE.contains(value)) {
        records.warnOnce(position.line(), "samples that are NaN or infinite are ignored");
      } else if (isNamed) {
        records.add(row.put("metric", selector).put("value", value));
      } else {
        records.add(row.put(Columns.MESSAGE, selector + " is " + value));
      }
    }
  }
}
