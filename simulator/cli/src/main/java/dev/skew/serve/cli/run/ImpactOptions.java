package dev.skew.serve.cli.run;

import dev.skew.incidents.document.Edits;
import dev.skew.incidents.report.DraftReport;
import dev.skew.incidents.source.NamedFile;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.impact.InvalidAnswerException;
import dev.skew.rehearse.incident.impact.Topic;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code skew import} completes the impact of a draft. */
final class ImpactOptions {

  @Option(
      names = "--affected",
      paramLabel = "SERVICE",
      description = "Service that the incident affected.")
  private @Nullable String affected;

  @Option(
      names = "--severity",
      paramLabel = "SIZE",
      description =
          "Share of the affected service's requests that failed, such as 35%%, or their "
              + "latency, such as 2s.")
  private @Nullable String severity;

  @Option(
      names = "--impact-start",
      paramLabel = "TIME",
      description = "When the impact started: a time such as 09:00, or a row such as row-2.")
  private @Nullable String start;

  @Option(
      names = "--impact-end",
      paramLabel = "TIME",
      description = "When the impact ended: a time, a row, or a duration such as 25m.")
  private @Nullable String end;

  @Option(
      names = "--ended-by",
      paramLabel = "ACTION",
      description =
          "What ended the incident: rollback, restart, scaling, failover, fix, provider or "
              + "itself.")
  private @Nullable String ending;

  @Option(
      names = "--cause",
      paramLabel = "CAUSE",
      description =
          "What caused it: a fault that --causes lists, or up to three joined by +. Also accepts release, setting, dependency, certificate, dns, memory, deletion and machine. With unknown, only the symptom is replayed.")
  private @Nullable String cause;

  @Option(
      names = "--causes",
      description = "List the faults that can be the cause, and try the likeliest.")
  private boolean listsCauses;

  @Option(
      names = "--status",
      paramLabel = "CODE",
      description = "HTTP status of the failed requests, such as 503.")
  private @Nullable String status;

  @Option(
      names = "--phases",
      paramLabel = "LIST",
      description =
          "Times at which the share of failed requests changed, such as 09:10=100%%,09:20=5%%.")
  private @Nullable String phases;

  @Option(
      names = "--on",
      paramLabel = "SCENARIO",
      description =
          "Replay the incident on the system and workloads of this scenario (default: that of the project in the working directory).")
  private @Nullable Path system;

  @Option(names = "--no-input", description = "Never ask for a missing fact.")
  private boolean isSilent;

  @Option(
      names = "--command",
      paramLabel = "ROW=COMMAND",
      description =
          "Replace the command of a row in the draft, as in 'row-3=end row-1'; with nothing after =, remove it. Repeatable.")
  private List<String> commands = new ArrayList<>();

  private Map<Topic, String> answers() {
    Map<Topic, String> answers = new EnumMap<>(Topic.class);
    for (Topic topic : Topic.values()) {
      String text =
          switch (topic) {
            case AFFECTED -> affected;
            case SEVERITY -> severity;
            case START -> start;
            case END -> end;
            case ENDING -> ending;
            case CAUSE -> cause;
            case STATUS -> status;
            case PHASES -> phases;
          };
      Optional.ofNullable(text).ifPresent(given -> answers.put(topic, given));
    }
    return answers;
  }

  /**
   * Rejects the options that have no effect without a draft.
   *
   * @param isChecked whether a run is checked against the impact, which the facts describe
   * @param hasMetrics whether there are metrics, which use the call graph of a scenario
   */
  void requireAbsent(boolean isChecked, boolean hasMetrics) {
    List<String> unused = new ArrayList<>();
    boolean draftsCauses = listsCauses && !isChecked;
    if (!isChecked && !draftsCauses) {
      answers().keySet().forEach(topic -> unused.add(DraftReport.flag(topic)));
    }
    if (system != null && !hasMetrics && !draftsCauses) {
      unused.add("--on");
    }
    if (listsCauses && isChecked) {
      throw new BadInputException(
          "--causes tries faults on a draft, and cannot be combined with --scenario or --recording");
    }
    if (!commands.isEmpty()) {
      unused.add("--command");
    }
    if (!unused.isEmpty()) {
      throw new BadInputException(unused.get(0) + " requires --write FILE");
    }
  }

  boolean hasSystem() {
    return system != null;
  }

  boolean listsCauses() {
    return listsCauses;
  }

  boolean allowsInput() {
    return !isSilent;
  }

  /** The facts, and the scenario of {@code --on}. */
  Edits edits() {
    Edits edits = Edits.NONE;
    for (var each : answers().entrySet()) {
      edits = edits.withAnswer(each.getKey(), each.getValue());
    }
    return system == null ? edits : on(system, edits);
  }

  static Edits on(Path system, Edits edits) {
    return edits.withScenario(NamedFile.of(system.toString(), InputFiles.scenarioText(system)));
  }

  Edits withCommands(Edits given) {
    Edits edits = given;
    for (String each : commands) {
      String[] parts = each.split("=", 2);
      Optional<Integer> row = Timeline.rowOf(parts[0].strip());
      if (parts.length < 2 || row.isEmpty()) {
        throw new BadInputException(
            "--command: expected ROW=COMMAND, such as 'row-3=end row-1', got '" + each + "'");
      }
      edits = edits.withCommand(row.get(), parts[1]);
    }
    return edits;
  }

  /** Names the option in an error that an answer has caused. */
  static BadInputException namingOption(BadInputException e) {
    return e.getCause() instanceof InvalidAnswerException answer
        ? new BadInputException(DraftReport.flag(answer.topic()) + ": " + answer.problem())
        : e;
  }
}
