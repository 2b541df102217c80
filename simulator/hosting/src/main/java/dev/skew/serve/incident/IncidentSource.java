package dev.skew.serve.incident;

import dev.skew.incidents.document.Edits;
import dev.skew.incidents.read.TimelineFile;
import dev.skew.incidents.read.TimelineReader;
import dev.skew.incidents.source.IncidentContent;
import dev.skew.incidents.source.MetricsSelection;
import dev.skew.incidents.source.NamedFile;
import dev.skew.incidents.source.SavedMetrics;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.TimeZones;
import dev.skew.monitoring.api.PrometheusClient;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.metrics.MetricsDump;
import dev.skew.rehearse.incident.metrics.MetricsException;
import dev.skew.rehearse.incident.metrics.RecordedMetrics;
import dev.skew.rehearse.incident.sheet.MetricsSheet;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Story;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.MatchOption;
import dev.skew.runs.job.MemoryLimit;
import dev.skew.serve.history.HistorySources;
import dev.skew.serve.incident.IncidentException.Kind;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of an incident, as they are uploaded and stored. Nothing in them is used as a path or a
 * URL.
 *
 * @param metricsFiles further files of the same metrics, such as those of a normal period
 * @param answers the first answers; later ones are in {@link Edits}, as is the scenario
 * @param written the first written scenario, which can be the only file
 * @param select which incident to take from files that have several
 * @param metricsSource the name of a configured source; it is {@link #downloaded} and never stored
 * @param from selects a part of the metrics, as do {@code to} and {@code match}
 */
public record IncidentSource(
    @Nullable String name,
    @Nullable List<@Nullable NamedFile> timelines,
    @Nullable NamedFile metrics,
    @Nullable List<@Nullable NamedFile> metricsFiles,
    @Nullable Map<String, @Nullable String> answers,
    @Nullable NamedFile scenario,
    @Nullable NamedFile written,
    @Nullable String zone,
    @Nullable String date,
    @Nullable String select,
    @Nullable String metricsSource,
    @Nullable String from,
    @Nullable String to,
    @Nullable List<@Nullable String> match) {

  private static final int MAX_FILES = 100;
  private static final int MAX_EVENTS = 2_000;

  Edits edits() {
    return (answers == null ? Edits.NONE : Edits.NONE.withAnswers(answers))
        .withScenario(scenario)
        .withWritten(written == null ? null : written.checked().decoded());
  }

  /** Whether the steps of its written scenario are its only record. */
  boolean hasOnlySteps() {
    return written != null && uploads(timelines).isEmpty() && dumps().isEmpty();
  }

  /** The content of an incident that {@link #hasOnlySteps}. */
  IncidentContent readSteps(Scenario story) {
    requireNoSelection();
    if (Story.of(story).isEmpty()) {
      throw new BadInputException("without a postmortem, the scenario needs steps in its timeline");
    }
    return named(IncidentContent.of(story));
  }

  private void requireNoSelection() {
    if (from != null || to != null || match != null) {
      throw new BadInputException("from, to and match require metrics or a metricsSource");
    }
  }

  /** Replaces a {@code metricsSource} with a file of its selected metrics. */
  public IncidentSource downloaded(HistorySources sources, MemoryLimit memory) {
    if (metricsSource == null) {
      return this;
    }
    if (!dumps().isEmpty()) {
      throw new BadInputException("give either metricsSource or files of metrics");
    }
    PrometheusClient client = sources.client("metricsSource", metricsSource);
    Timeline timeline = readTimeline(metricsSource).timeline();
    try {
      // The file keeps the warnings about missing data, and the analysis reports them.
      RecordedMetrics recorded =
          selection().download(client, timeline, Instant.now(), memory, warning -> {});
      NamedFile file = SavedMetrics.of(metricsSource, recorded);
      return new IncidentSource(
          name, timelines, file, null, answers, scenario, written, zone, date, select, null, null,
          null, null);
    } catch (MetricsException e) {
      throw invalid(e);
    }
  }

  /** The metrics are analyzed with the call graph of the team's scenario, if there is one. */
  IncidentContent read(@Nullable Scenario own) {
    Map<String, byte[]> dumps = dumps();
    if (dumps.isEmpty()) {
      requireNoSelection();
      return named(readTimeline(null));
    }
    IncidentContent content = named(readTimeline(dumps.keySet().iterator().next()));
    try {
      return content.withMetrics(
          selection().applyTo(MetricsDump.read(dumps, zoneId(), localDate())), own);
    } catch (MetricsException e) {
      throw invalid(e);
    }
  }

  /** Without a timeline, the incident is named after its metrics. */
  private IncidentContent readTimeline(@Nullable String metricsName) {
    List<NamedFile> files = uploads(timelines).stream().filter(file -> !isSheet(file)).toList();
    if (files.isEmpty()) {
      if (metricsName == null) {
        throw new BadInputException("timelines or metrics is required");
      }
      return IncidentContent.withoutTimeline(metricsName);
    }
    try {
      List<TimelineFile> decoded = new ArrayList<>();
      for (NamedFile file : files) {
        decoded.addAll(TimelineFile.decodeAll(file.label(), file.bytes(), select));
        TimelineReader.checkSize(decoded);
      }
      var options =
          new TimelineReader.Options(zoneId(), localDate(), Instant.now(), metricsName != null);
      TimelineReader.Result result = TimelineReader.read(decoded, options);
      Timeline timeline = selected(result.incidents());
      requireFewEvents(timeline);
      return IncidentContent.of(timeline, decoded, result.warnings());
    } catch (BadFileException e) {
      throw new IncidentException(Kind.INVALID, "invalid timeline", e.problems());
    }
  }

  /** The files of metrics by name, including spreadsheets among the timelines. */
  private Map<String, byte[]> dumps() {
    List<NamedFile> files =
        new ArrayList<>(Stream.ofNullable(metrics).map(NamedFile::checked).toList());
    files.addAll(uploads(metricsFiles));
    uploads(timelines).stream().filter(IncidentSource::isSheet).forEach(files::add);
    Map<String, byte[]> byName = new LinkedHashMap<>();
    for (NamedFile file : files) {
      if (byName.put(file.label(), file.bytes()) != null) {
        throw new BadInputException(
            "two metrics files are called " + file.label() + "; rename one");
      }
    }
    return byName;
  }

  private static boolean isSheet(NamedFile file) {
    return MetricsSheet.isSheet(file.bytes());
  }

  private static List<NamedFile> uploads(@Nullable List<@Nullable NamedFile> given) {
    if (given == null) {
      return List.of();
    }
    if (given.size() > MAX_FILES) {
      throw new BadInputException(
          "at most " + MAX_FILES + " timeline files and as many metrics files are allowed");
    }
    NamedFile unnamed = NamedFile.of("", "");
    return given.stream().map(file -> Objects.requireNonNullElse(file, unnamed).checked()).toList();
  }

  private MetricsSelection selection() {
    List<String> matches =
        match == null ? List.of() : match.stream().map(Objects::toString).toList();
    return new MetricsSelection(from, to, MatchOption.parse(matches));
  }

  private static IncidentException invalid(MetricsException e) {
    return new IncidentException(
        Kind.INVALID, "invalid metrics", List.of(String.valueOf(e.getMessage())));
  }

  private Timeline selected(List<Timeline> incidents) {
    for (Timeline each : incidents) {
      if (select == null ? incidents.size() == 1 : each.incident().equals(select)) {
        return each;
      }
    }
    List<String> names =
        incidents.stream().limit(20).map(each -> "'" + each.incident() + "'").toList();
    throw new BadInputException("select one of these incidents: " + String.join(", ", names));
  }

  private static void requireFewEvents(Timeline timeline) {
    long events = timeline.rows().stream().filter(IncidentContent::isEvent).count();
    if (events > MAX_EVENTS) {
      throw new BadInputException(
          "the timeline has %d events, and the limit is %d; export a shorter time range or use skew import"
              .formatted(events, MAX_EVENTS));
    }
  }

  private IncidentContent named(IncidentContent content) {
    if (name == null || name.isBlank()) {
      return content;
    }
    if (!IncidentContent.isValidName(name)) {
      throw new BadInputException("name must have at most 200 printable characters");
    }
    return content.named(name.strip());
  }

  private @Nullable ZoneId zoneId() {
    String message =
        "zone: '%s' is not a unique time zone; use a name such as UTC, +01:00 or Europe/Paris";
    return zone == null
        ? null
        : TimeZones.of(zone.strip())
            .orElseThrow(() -> new BadInputException(message.formatted(zone)));
  }

  private @Nullable LocalDate localDate() {
    try {
      return date == null ? null : LocalDate.parse(date.strip());
    } catch (DateTimeParseException e) {
      throw new BadInputException("date: expected a date such as 2024-03-05, got '" + date + "'");
    }
  }
}
