package dev.skew.serve.http.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.history.load.HistoryFiles;
import dev.skew.history.load.HistoryRequest;
import dev.skew.history.load.HistorySource;
import dev.skew.incidents.read.TimelineFile;
import dev.skew.incidents.read.TimelineReader;
import dev.skew.incidents.source.IncidentTimes;
import dev.skew.incidents.source.NamedFile;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.TimeZones;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.job.OptionStyle;
import dev.skew.serve.history.HistorySources;
import dev.skew.serve.http.routing.HttpProblem;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the field {@code history} of a tuning or a backtest; openapi.yaml describes it. */
final class HistoryField {

  private static final List<String> KEYS =
      List.of("source", "upload", "from", "to", "zone", "exclude", "incidents", "useRecorded");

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
            zone(),
            incidents(),
            usesRecorded.asBoolean(),
            OptionStyle.FIELDS);
    request.requireValidTimes(Instant.now());
    return request;
  }

  /** The value to store with a job, which has only the names of uploaded files. */
  JsonNode stored() {
    ObjectNode copy = fields.deepCopy();
    for (String key : List.of("upload", "incidents")) {
      for (JsonNode each : oneOrMany(copy, key)) {
        if (each instanceof ObjectNode file) {
          file.retain("name");
        }
      }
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
    List<NamedFile> uploads = files("upload");
    if (name.isEmpty() == uploads.isEmpty()) {
      throw HttpProblem.badRequest(
          "history needs either source, the name of a configured server, or upload, a file with samples");
    }
    if (name.isPresent()) {
      return new HistorySource.Server(sources.client("history.source", name.get()));
    }
    return HistoryFiles.ofUploads(
        uploads.stream().map(each -> Map.entry(each.label(), each.bytes())).toList());
  }

  private List<NamedFile> files(String key) {
    List<NamedFile> files = new ArrayList<>();
    for (JsonNode each : oneOrMany(fields, key)) {
      NamedFile file =
          new NamedFile(
              each.path("name").asText(),
              each.path("text").textValue(),
              each.path("base64").textValue());
      if (!file.label().matches("\\P{Cc}{1,500}")
          || (file.text() == null) == (file.base64() == null)) {
        throw HttpProblem.badRequest(
            "history.%s must be an object with the name and the text or base64 of a file, or a list of these; a server reads no path"
                .formatted(key));
      }
      files.add(file);
    }
    return files;
  }

  private static Iterable<JsonNode> oneOrMany(ObjectNode parent, String key) {
    if (!parent.hasNonNull(key)) {
      return List.of();
    }
    JsonNode value = parent.get(key);
    return value.isArray() ? value : List.of(value);
  }

  private Optional<ZoneId> zone() {
    Optional<String> name = text("zone");
    Optional<ZoneId> zone = name.flatMap(TimeZones::of);
    if (name.isPresent() && zone.isEmpty()) {
      throw HttpProblem.badRequest(
          "history.zone must be a unique time zone, such as UTC, +01:00 or Europe/Paris");
    }
    return zone;
  }

  private HistoryRequest.Incidents incidents() {
    IncidentTimes times = new IncidentTimes(zone().orElse(null), Instant.now());
    excluded().forEach(times::addLine);
    List<TimelineFile> documents = new ArrayList<>();
    try {
      for (NamedFile each : files("incidents")) {
        documents.addAll(TimelineFile.decodeAll(each.label(), each.bytes(), null));
        TimelineReader.checkSize(documents);
      }
    } catch (BadFileException e) {
      throw new BadInputException(e.problems());
    }
    times.addFiles(documents);
    return times.incidents();
  }

  private List<HistoryRequest.KnownIncident> excluded() {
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
