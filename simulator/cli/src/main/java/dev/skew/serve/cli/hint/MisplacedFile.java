package dev.skew.serve.cli.hint;

import dev.skew.runs.result.DisplayText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Finds, in a command line that was refused, a file that belongs to another command or option. */
public final class MisplacedFile {

  /** Commands whose arguments are files of a kind that is not recognized. */
  private static final Set<String> OTHER_READERS = Set.of("promql-test", "fidelity");

  /** The readers of rules skip these among several files, as in {@code *.yml}. */
  private static final List<FileUse> BESIDE_RULES =
      List.of(FileUse.RULE_TESTS, FileUse.ROUTING, FileUse.PROFILE);

  private final CommandSpec command;
  private final String program;

  /** The command must have been parsed. */
  public MisplacedFile(CommandSpec command, String program) {
    this.command = command;
    this.program = program;
  }

  /** Advice on the first misplaced file among the arguments and the values of options. */
  public Optional<String> advice() {
    return inArguments()
        .or(() -> command.options().stream().flatMap(each -> inOption(each).stream()).findFirst());
  }

  /** Advice on a file among the arguments that the command has no place for. */
  public Optional<String> adviceOnSurplus(List<String> arguments) {
    return among(arguments, acceptedArguments());
  }

  private Optional<String> inArguments() {
    List<String> arguments =
        command.positionalParameters().stream()
            .flatMap(each -> each.originalStringValues().stream())
            .toList();
    List<FileUse> accepted = acceptedArguments();
    boolean readsFiles = !accepted.isEmpty() || OTHER_READERS.contains(command.name());
    boolean skipsOtherFiles = command.name().equals("audit") && arguments.size() > 1;
    return readsFiles && !skipsOtherFiles ? among(arguments, accepted) : Optional.empty();
  }

  private List<FileUse> acceptedArguments() {
    return FileUse.matching(use -> use.commands.contains(command.name()));
  }

  private Optional<String> inOption(OptionSpec option) {
    List<String> names = List.of(option.names());
    boolean isLikeArgument = command.name().equals("check") && names.contains("--rules");
    List<FileUse> accepted =
        isLikeArgument
            ? acceptedArguments()
            : FileUse.matching(use -> !Collections.disjoint(use.options, names));
    return accepted.isEmpty() ? Optional.empty() : among(option.originalStringValues(), accepted);
  }

  private Optional<String> among(List<String> files, List<FileUse> accepted) {
    List<FileUse> tolerated = new ArrayList<>(accepted);
    if (files.size() > 1 && accepted.contains(FileUse.RULES)) {
      tolerated.addAll(BESIDE_RULES);
    }
    for (String file : files) {
      List<FileUse> uses = FileRecognizer.usesIfMisplaced(file, tolerated);
      if (!uses.isEmpty()) {
        FileUse likeliest =
            uses.stream().filter(use -> optionFor(use).isPresent()).findFirst().orElse(uses.get(0));
        return Optional.of(text(DisplayText.quoted(file), likeliest));
      }
    }
    return Optional.empty();
  }

  private Optional<String> optionFor(FileUse use) {
    return use.options.stream().filter(command.optionsMap()::containsKey).findFirst();
  }

  private String text(String file, FileUse use) {
    List<String> lines = new ArrayList<>();
    lines.add("%s looks like %s. To %s:".formatted(file, use.noun, use.purpose));
    lines.add("  %s %s %s".formatted(program, use.commands.get(0), file));
    optionFor(use)
        .ifPresent(
            option ->
                lines.add(
                    "To use it with %s, pass it as %s %s"
                        .formatted(command.qualifiedName(), option, file)));
    return String.join("\n", lines);
  }
}
