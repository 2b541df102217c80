package dev.skew.serve.incident;

import dev.skew.incidents.read.TimelineFile;
import dev.skew.incidents.read.TimelineReader;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.TimeZones;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.MetricsDump;
import dev.skew.rehearse.incident.metrics.MetricsException;
import dev.skew.rehearse.incident.sheet.MetricsSheet;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.serve.incident.IncidentException.Kind;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of an incident, as they are uploaded and stored. Nothing in them is used as a path or a
 * URL.
 *
 * @param metricsFiles further files of the same metrics, such as those of a normal period
 * @param answers the first answers; later ones are in {@link Edits}, as is the scenario
 * @param select which incident to take from files that have several
 */
public record IncidentSource(
    @Nullable String name,
    @Nullable List<@Nullable File> timelines,
    @Nullable File metrics,
    @Nullable List<@Nullable File> metricsFiles,
    @Nullable Map<String, @Nullable String> answers,
    @Nullable File scenario,
    @Nullable String zone,
    @Nullable String date,
    @Nullable String select) {

  private static final int MAX_FILES = 100;
  private static final int MAX_EVENTS = 2_000;
  private static final int MAX_NAME_LENGTH = 200;
  private static final Pattern NAME = Pattern.compile("\\P{Cc}{1," + MAX_NAME_LENGTH + "}");
  private static final Pattern TITLE = Pattern.compile("\\s*# +(\\P{Cc}{1,200})");

  /** A file with either its text or, for other encodings and gzip, its bytes. */
  public record File(@Nullable String name, @Nullable String text, @Nullable String base64) {

    String checkedName() {
      if (name == null || !NAME.matcher(name).matches()) {
        throw IncidentException.invalid("each file needs a name of 1 to 200 printable characters");
      }
      return name;
    }

    byte[] bytes() {
      String label = checkedName();
      if ((text == null) == (base64 == null)) {
        throw IncidentException.invalid(label + ": give either text or base64");
      }
      try {
        return text == null
            ? Base64.getDecoder().decode(base64)
            : text.getBytes(StandardCharsets.UTF_8);
      } catch (IllegalArgumentException e) {
        throw IncidentException.invalid(label + ": invalid base64");
      }
    }

    String decoded() {
      return new String(bytes(), StandardCharsets.UTF_8);
    }
  }

  /** The parsed files. */
  record Content(
      String name, Timeline timeline, @Nullable Analysis metrics, List<String> warnings) {}

  Edits edits() {
    return (answers == null ? Edits.NONE : Edits.NONE.withAnswers(answers)).withScenario(scenario);
  }

  /** The metrics are analyzed with the call graph of the team's scenario, if there is one. */
  Content read(@Nullable Scenario own) {
    List<File> files = new ArrayList<>();
    List<File> dumps = new ArrayList<>(Stream.ofNullable(metrics).toList());
    dumps.addAll(uploads(metricsFiles));
    uploads(timelines)
        .forEach(file -> (MetricsSheet.isSheet(file.bytes()) ? dumps : files).add(file));
    if (files.isEmpty() && dumps.isEmpty()) {
      throw IncidentException.invalid("timelines or metrics is required");
    }
    if (files.isEmpty()) {
      Timeline empty = new Timeline("", List.of());
      String title = title(empty, dumps.get(0).checkedName(), "");
      return new Content(title, empty, readMetrics(dumps, own), List.of());
    }
    try {
      List<TimelineFile> decoded = new ArrayList<>();
      for (File file : files) {
        decoded.addAll(TimelineFile.decodeAll(file.checkedName(), file.bytes(), select));
        TimelineReader.checkSize(decoded);
      }
      var options =
          new TimelineReader.Options(zoneId(), localDate(), Instant.now(), !dumps.isEmpty());
      TimelineReader.Result result = TimelineReader.read(decoded, options);
      Timeline timeline = selected(result.incidents());
      requireFewEvents(timeline);
      return new Content(
          decoded.isEmpty()
              ? title(timeline, files.get(0).checkedName(), "")
              : title(timeline, decoded.get(0).name(), decoded.get(0).text()),
          timeline,
          readMetrics(dumps, own),
          result.warnings().stream().map(Object::toString).toList());
    } catch (BadFileException e) {
      throw new IncidentException(Kind.INVALID, "invalid timeline", e.problems());
    }
  }

  private static List<File> uploads(@Nullable List<@Nullable File> given) {
    List<File> files = new ArrayList<>();
    File blank = new File(null, null, null);
    if (given != null) {
      given.forEach(file -> files.add(Objects.requireNonNullElse(file, blank)));
    }
    if (files.size() > MAX_FILES) {
      throw IncidentException.invalid(
          "at most " + MAX_FILES + " timeline files and as many metrics files are allowed");
    }
    return files;
  }

  private @Nullable Analysis readMetrics(List<File> dumps, @Nullable Scenario own) {
    Map<String, byte[]> byName = new LinkedHashMap<>();
    for (File file : dumps) {
      if (byName.put(file.checkedName(), file.bytes()) != null) {
        throw IncidentException.invalid(
            "two metrics files are called " + file.checkedName() + "; rename one");
      }
    }
    try {
      return byName.isEmpty()
          ? null
          : Analysis.of(MetricsDump.read(byName, zoneId(), localDate()), own);
    } catch (MetricsException e) {
      throw new IncidentException(
          Kind.INVALID, "invalid metrics", List.of(String.valueOf(e.getMessage())));
    }
  }

  private Timeline selected(List<Timeline> incidents) {
    for (Timeline each : incidents) {
      if (select == null ? incidents.size() == 1 : each.incident().equals(select)) {
        return each;
      }
    }
    List<String> names =
        incidents.stream().limit(20).map(each -> "'" + each.incident() + "'").toList();
    throw IncidentException.invalid("select one of these incidents: " + String.join(", ", names));
  }

  private static void requireFewEvents(Timeline timeline) {
    long events = timeline.rows().stream().filter(Incident::isEvent).count();
    if (events > MAX_EVENTS) {
      throw IncidentException.invalid(
          "the timeline has %d events, and the limit is %d; export a shorter time range or use skew import"
              .formatted(events, MAX_EVENTS));
    }
  }

  /** The given name, or else that in the files, the first heading or the file name. */
  private String title(Timeline timeline, String fileName, String text) {
    if (name != null && !name.isBlank()) {
      if (!NAME.matcher(name).matches()) {
        throw IncidentException.invalid("name must have at most 200 printable characters");
      }
      return name.strip();
    }
    if (NAME.matcher(timeline.incident()).matches()) {
      return timeline.incident();
    }
    var heading = TITLE.matcher(text);
    return heading.lookingAt() ? heading.group(1).strip() : fileName;
  }

  private @Nullable ZoneId zoneId() {
    String message =
        "zone: '%s' is not a unique time zone; use a name such as UTC, +01:00 or Europe/Paris";
    return zone == null
        ? null
        : TimeZones.of(zone.strip())
            .orElseThrow(() -> IncidentException.invalid(message.formatted(zone)));
  }

  private @Nullable LocalDate localDate() {
    try {
      return date == null ? null : LocalDate.parse(date.strip());
    } catch (DateTimeParseException e) {
      throw IncidentException.invalid(
          "date: expected a date such as 2024-03-05, got '" + date + "'");
    }
  }
}
