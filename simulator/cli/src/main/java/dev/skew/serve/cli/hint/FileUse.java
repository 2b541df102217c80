package dev.skew.serve.cli.hint;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A kind of file, with the command to suggest for it and the places that accept it. */
@SuppressWarnings("ImmutableEnumChecker") // the lists are unmodifiable
enum FileUse {
  TIMELINE(
      "a postmortem or another incident timeline",
      "replay the incident",
      List.of("import"),
      List.of("--incidents")),
  SCENARIO(
      "a scenario",
      "simulate it",
      List.of("run", "check", "train", "connect", "drill", "search"),
      List.of("--system", "--scenario", "--on")),
  RULES(
      "a rule file",
      "test its alerts",
      List.of("tune", "check", "audit", "backtest"),
      List.of("--rules")),
  RULE_TESTS("a rule unit test", "run it", List.of("test-rules", "check"), List.of()),
  ROUTING(
      "an Alertmanager configuration",
      "check its routes",
      List.of("audit", "check"),
      List.of("--routing")),
  PROFILE("a monitoring profile", "validate it", List.of("check"), List.of("--profile")),
  RUNBOOK("a runbook", "validate it", List.of("check"), List.of("--runbook")),
  DECISION("a design decision", "estimate its cost", List.of("debt", "check"), List.of()),
  RECORDING(
      "a recording of a simulated run",
      "repeat the run",
      List.of("replay"),
      List.of("--recording")),
  BACKUP(
      "a backup of a Skew server",
      "replace a stopped server's data with it",
      List.of("restore"),
      List.of());

  final String noun;

  /** What the first of the commands does with the file. */
  final String purpose;

  /** The commands that take the file as an argument. */
  final List<String> commands;

  /** The options that take the file, in every command that has them. */
  final List<String> options;

  FileUse(String noun, String purpose, List<String> commands, List<String> options) {
    this.noun = noun;
    this.purpose = purpose;
    this.commands = commands;
    this.options = options;
  }

  static List<FileUse> matching(Predicate<FileUse> condition) {
    return Stream.of(values()).filter(condition).toList();
  }
}
