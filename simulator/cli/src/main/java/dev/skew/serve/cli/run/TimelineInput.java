package dev.skew.serve.cli.run;

import dev.skew.incidents.read.TimelineFile;
import dev.skew.incidents.read.TimelineReader;
import dev.skew.incidents.source.IncidentContent;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.Timestamp;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.draft.BuiltInIncident;
import dev.skew.rehearse.incident.draft.BuiltInIncidents;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.MetricsException;
import dev.skew.rehearse.incident.sheet.MetricsSheet;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.hint.FileRecognizer;
import dev.skew.serve.cli.input.TimelineFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The timeline files of {@code skew import}, and the options for parsing their timestamps. */
final class TimelineInput {

  private static final Pattern QUERY_RESULT =
      Pattern.compile("(?s)[^{]{0,16}\\{.*\"resultType\"\\s*:\\s*\"matrix\"");

  @Parameters(
      paramLabel = "FILE",
      arity = "0..*",
      description =
          "Postmortems, exports or other timeline files, directories of them, or a built-in "
              + "name such as github-2018.")
  private List<Path> arguments = new ArrayList<>();

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "Time zone of times that have none, such as UTC, +01:00 or Europe/Paris.")
  private @Nullable ZoneId zone;

  @Option(
      names = "--date",
      paramLabel = "DATE",
      converter = DateConverter.class,
      description =
          "Date of the incident, for rows without a date or year, or with an ambiguous one.")
  private @Nullable LocalDate date;

  @Option(
      names = "--incident",
      paramLabel = "NAME",
      description = "Incident or Slack channel to select if the file contains several.")
  private @Nullable String incident;

  /** The arguments, for messages. */
  private String name() {
    return arguments.stream().map(Path::toString).collect(Collectors.joining(", "));
  }

  /** Whether the only argument is this name, and no file has it. */
  boolean isBuiltIn(String name) {
    return !isEmpty() && name().equals(name) && Files.notExists(arguments.get(0));
  }

  @Nullable ZoneId zone() {
    return zone;
  }

  @Nullable LocalDate date() {
    return date;
  }

  /** Removes the CSV files that hold metrics from the arguments, and returns them. */
  List<Path> takeSheets() {
    List<Path> sheets =
        arguments.stream()
            .filter(each -> MetricsSheet.isSheet(head(each, MetricsSheet.HEAD_BYTES)))
            .toList();
    arguments = arguments.stream().filter(each -> !sheets.contains(each)).toList();
    return sheets;
  }

  boolean isEmpty() {
    return arguments.isEmpty();
  }

  /**
   * Removes the responses of the Prometheus query API from the arguments, and returns them. If they
   * describe no cluster, they stay, and their samples become rows.
   */
  List<Path> takeQueryResults(Console console) {
    List<Path> results = arguments.stream().filter(TimelineInput::isQueryResult).toList();
    try {
      if (!results.isEmpty()) {
        Analysis.of(MetricsOptions.load(results, this));
      }
    } catch (MetricsException e) {
      console.warn(e.getMessage() + "; its samples are kept as annotations");
      return List.of();
    }
    arguments = arguments.stream().filter(each -> !results.contains(each)).toList();
    return results;
  }

  private static boolean isQueryResult(Path file) {
    return QUERY_RESULT
        .matcher(new String(head(file, 512), StandardCharsets.ISO_8859_1))
        .lookingAt();
  }

  /** A pipe can be read only once, so it is never examined. */
  private static byte[] head(Path file, int length) {
    if (!Files.isRegularFile(file)) {
      return new byte[0];
    }
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(length);
    } catch (IOException reportedWhenRead) {
      return new byte[0];
    }
  }

  /** The incidents in the files, or only the selected one. Prints the warnings about the files. */
  List<IncidentContent> read(boolean hasMetrics, Console console) throws BadFileException {
    if (isEmpty()) {
      return List.of(IncidentContent.withoutTimeline("incident"));
    }
    Optional<BuiltInIncident> story =
        Optional.of(name())
            .filter(this::isBuiltIn)
            .filter(name -> BuiltInIncidents.clock(name).isEmpty())
            .flatMap(BuiltInIncidents::find);
    if (story.isPresent()) {
      return List.of(IncidentContent.of(story.get()));
    }
    rejectScenarios();
    List<TimelineFile> files = TimelineFiles.read(arguments, incident);
    TimelineReader.Result found =
        TimelineReader.read(
            files, new TimelineReader.Options(zone, date, Instant.now(), hasMetrics));
    found.warnings().forEach(console.err()::println);
    return selected(found.incidents()).stream()
        .map(each -> IncidentContent.of(each, files, found.warnings()))
        .toList();
  }

  IncidentContent readOne(boolean hasMetrics, Console console) throws BadFileException {
    List<IncidentContent> all = read(hasMetrics, console);
    if (all.size() > 1) {
      List<String> names = all.stream().map(each -> each.timeline().incident()).toList();
      throw new BadInputException(
          "%s contains %d incidents; select one with --incident: %s"
              .formatted(name(), all.size(), String.join(", ", names)));
    }
    return all.get(0);
  }

  /** The times in a scenario and its comments would be read as rows. */
  private void rejectScenarios() {
    for (Path file : arguments) {
      if (FileRecognizer.isValidScenario(file)) {
        throw new BadInputException(file + ": not a postmortem or an incident timeline");
      }
    }
  }

  private List<Timeline> selected(List<Timeline> all) {
    String wanted = incident;
    if (wanted == null) {
      return all;
    }
    List<String> names = all.stream().map(Timeline::incident).toList();
    if (!names.contains(wanted)) {
      throw new BadInputException(
          name() + ": unknown incident " + wanted + Suggestions.hint(wanted, names));
    }
    return all.stream().filter(each -> each.incident().equals(wanted)).toList();
  }

  static final class DateConverter implements ITypeConverter<LocalDate> {
    @Override
    public LocalDate convert(String text) {
      String problem = "expected a date such as 2024-03-05, got '" + text + "'";
      return Timestamp.parse(text)
          .map(Timestamp::date)
          .filter(written -> written.year() > 0 && !written.isAmbiguous())
          .flatMap(written -> written.resolve(written.requiresDayFirst()))
          .orElseThrow(() -> new TypeConversionException(problem));
    }
  }
}
