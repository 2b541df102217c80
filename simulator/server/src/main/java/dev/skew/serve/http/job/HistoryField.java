package dev.skew.serve.http.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.alerts.context.OptionStyle;
import dev.skew.alerts.history.HistoryRequest;
import dev.skew.alerts.history.HistorySource;
import dev.skew.alerts.history.OpenMetricsDump;
import dev.skew.serve.history.HistorySources;
import dev.skew.serve.http.routing.HttpProblem;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the field {@code history} of a tuning or a backtest; openapi.yaml describes it. */
final class HistoryField {

  private static final List<String> KEYS =
      List.of("source", "upload", "from", "to", "exclude", "useRecorded");

  /** The keys under which a user of the command line might send a URL or a path. */
  private static final Set<String> LOCATION_KEYS =
      Set.of("prometheus", "openmetrics", "url", "path", "file", "excludeFile");

  private final ObjectNode fields;

  private HistoryField(ObjectNode fields) {
    this.fields = fields;
  }

  /** Empty if the field is absent. A string is the name of a source. */
  static Optional<HistoryField> of(@Nullable JsonNode value) {
    if (value == null || value.isNull()) {
      return Optional.empty();
    }
    return Optional.of(
        new HistoryField(
            value instanceof ObjectNode object
                ? object
                : JsonNodeFactory.instance.objectNode().set("source", value)));
  }

  /** Validates the field without contacting its source. */
  HistoryRequest read(HistorySources sources) {
    fields.fieldNames().forEachRemaining(key -> requireKnown(key, sources));
    JsonNode usesRecorded = fields.path("useRecorded");
    if (fields.hasNonNull("useRecorded") && !usesRecorded.isBoolean()) {
      throw HttpProblem.badRequest("history.useRecorded must be true or false");
    }
    HistoryRequest request =
        new HistoryRequest(
            source(sources),
            text("from"),
            text("to"),
            incidents(),
            usesRecorded.asBoolean(),
            OptionStyle.FIELDS);
    request.requireValidTimes(Instant.now());
    return request;
  }

  /** The value to store with a job, which has only the name of an upload. */
  JsonNode stored() {
    ObjectNode copy = fields.deepCopy();
    if (copy.get("upload") instanceof ObjectNode upload) {
      upload.retain("name");
    }
    return copy;
  }

  private static void requireKnown(String key, HistorySources sources) {
    if (LOCATION_KEYS.contains(key)) {
      throw sources.refusalOfLocation("history." + key);
    }
    if (!KEYS.contains(key)) {
      throw HttpProblem.badRequest(
          "history: unknown field '%s'; expected one of %s"
              .formatted(key, String.join(", ", KEYS)));
    }
  }

  private HistorySource source(HistorySources sources) {
    Optional<String> name = text("source");
    if (name.isPresent() == fields.hasNonNull("upload")) {
      throw HttpProblem.badRequest(
          "history needs either source, the name of a configured server, or upload, an OpenMetrics file");
    }
    if (name.isPresent()) {
      return new HistorySource.Server(sources.client("history.source", name.get()));
    }
    JsonNode upload = fields.path("upload");
    if (!upload.path("name").asText().matches("\\P{Cc}{1,500}")
        || !upload.path("text").isTextual()) {
      throw HttpProblem.badRequest(
          "history.upload must be an object with the name and the text of an OpenMetrics file; a server reads no path");
    }
    return OpenMetricsDump.ofText(upload.path("name").asText(), upload.path("text").asText());
  }

  private List<HistoryRequest.KnownIncident> incidents() {
    JsonNode windows = fields.path("exclude");
    if (fields.hasNonNull("exclude") && !windows.isArray()) {
      throw HttpProblem.badRequest("history.exclude must be a list of FROM..TO strings");
    }
    return IntStream.range(0, windows.size())
        .mapToObj(
            i ->
                new HistoryRequest.KnownIncident(
                    "history.exclude[" + i + "]", windows.get(i).asText()))
        .toList();
  }

  /** An integer counts as text, since a time can be a Unix timestamp. */
  private Optional<String> text(String key) {
    if (!fields.hasNonNull(key)) {
      return Optional.empty();
    }
    JsonNode value = fields.get(key);
    if (!value.isTextual() && !value.isIntegralNumber()) {
      throw HttpProblem.badRequest("history." + key + " must be a string");
    }
    return Optional.of(value.asText());
  }
}
