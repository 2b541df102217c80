package dev.skew.serve.cli.run;

import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.rehearse.incident.fit.CauseTrials;
import dev.skew.rehearse.incident.fit.CauseTrials.Trial;
import dev.skew.rehearse.incident.impact.FactSummary;
import dev.skew.rehearse.incident.impact.Topic;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.serve.cli.console.Console;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options and prompts with which {@code skew import} completes the impact of a draft. */
final class ImpactOptions {

  /** A longer line is no answer. */
  private static final int MAX_ANSWER_LENGTH = 1_000;

  @Option(
      names = "--affected",
      paramLabel = "SERVICE",
      description = "Service that the incident affected.")
  private @Nullable String affected;

  @Option(
      names = "--severity",
      paramLabel = "SIZE",
      description = "Share of its requests that failed, or their latency, such as 35%% or 2s.")
  private @Nullable String severity;

  @Option(
      names = "--impact-start",
      paramLabel = "TIME",
      description = "When the impact started: a time such as 09:00, or a row such as row-2.")
  private @Nullable String start;

  @Option(
      names = "--impact-end",
      paramLabel = "TIME",
      description = "When it ended: a time, a row, or its length such as 25m.")
  private @Nullable String end;

  @Option(
      names = "--ended-by",
      paramLabel = "ACTION",
      description = "What ended it: rollback, restart, scaling, failover, fix, provider or itself.")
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

  private List<Trial> trials = List.of();

  static String flag(Topic topic) {
    return switch (topic) {
      case START, END -> "--impact-" + topic.label();
      case ENDING -> "--ended-by";
      default -> "--" + topic.label();
    };
  }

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
    Stream.concat(
            answers().keySet().stream().filter(any -> !isChecked).map(ImpactOptions::flag),
            Stream.ofNullable(hasMetrics ? null : system).map(any -> "--on"))
        .findFirst()
        .or(() -> Optional.of("--causes").filter(any -> listsCauses))
        .ifPresent(
            flag -> {
              throw new BadInputException(flag + " requires --write FILE");
            });
  }

  boolean hasSystem() {
    return system != null;
  }

  void replayOn(@Nullable Path scenario) {
    system = scenario;
  }

  Draft applyTo(Draft draft) {
    Path file = system;
    Draft based = file == null ? draft : draft.on(file.toString(), InputFiles.scenarioText(file));
    try {
      return based.withAnswers(answers());
    } catch (IllegalArgumentException e) {
      String message = String.valueOf(e.getMessage());
      for (Topic topic : Topic.values()) {
        message = message.replaceFirst("^" + topic.label() + ":", flag(topic) + ":");
      }
      throw new BadInputException(message);
    }
  }

  /** On a terminal, asks once for each fact that is missing or doubtful. Then fits the cause. */
  Draft complete(Draft first, boolean mayAsk, SimulationRunner runner, Console console) {
    boolean asks = mayAsk && !isSilent && console.isInteractive() && console.isTerminal();
    Scanner in = new Scanner(console.in(), StandardCharsets.UTF_8);
    Draft draft = first;
    for (Topic topic : Topic.values()) {
      for (FactSummary fact :
          asks && topic != Topic.CAUSE ? draft.questions() : List.<FactSummary>of()) {
        draft = fact.topic() == topic ? ask(fact, draft, List.of(), in, console) : draft;
      }
    }
    Optional<FactSummary> open =
        draft.questions().stream().filter(fact -> asks && fact.topic() == Topic.CAUSE).findFirst();
    if ((listsCauses || open.isPresent()) && draft.impact().start().isPresent()) {
      console.err().println("Trying the likeliest causes...");
      trials = new CauseTrials(draft, 1, runner).rank();
    }
    if (open.isPresent()) {
      new DraftText(console).trials(trials);
      draft = ask(open.get(), draft, trials.stream().map(Trial::cause).toList(), in, console);
    }
    if (draft.impact().chain().isEmpty()) {
      return draft;
    }
    Trial fitted = new CauseTrials(draft, 1, runner).fit();
    trials = listsCauses ? trials : List.of(fitted);
    return draft.withAnswers(Map.of(Topic.CAUSE, fitted.cause()));
  }

  /** What {@link #complete} found out about causes. */
  DraftText.Causes causes() {
    return new DraftText.Causes(trials, listsCauses);
  }

  /** An answer can also be the number of a choice, or {@code y} for the value that was read. */
  private static Draft ask(
      FactSummary fact, Draft draft, List<String> choices, Scanner in, Console console) {
    console.println(console.paint(Console.Paint.STRONG, fact.topic().question()));
    if (!fact.value().isEmpty()) {
      console.println(Console.printable("  %s: %s".formatted(fact.place(), fact.sentence())));
      console.println(Console.printable("  Read as %s. %s".formatted(fact.value(), fact.doubt())));
    }
    String shortcut =
        !choices.isEmpty() ? "a number, " : fact.value().isEmpty() ? "" : "y to confirm, ";
    console.println("  Type " + shortcut + fact.topic().form() + ", or press Enter to skip.");
    while (true) {
      console.printf("> ");
      String line = in.findWithinHorizon(".*\\R?", MAX_ANSWER_LENGTH);
      if (line == null || line.isBlank()) {
        return draft;
      }
      String answer = line.strip().equalsIgnoreCase("y") ? fact.value() : line.strip();
      int number = answer.matches("\\d") ? Integer.parseInt(answer) : 0;
      try {
        boolean isChoice = number >= 1 && number <= choices.size();
        return draft.withAnswers(Map.of(fact.topic(), isChoice ? choices.get(number - 1) : answer));
      } catch (IllegalArgumentException e) {
        console.println(Console.printable("  " + e.getMessage()));
      }
    }
  }
}
