package dev.skew.training.check;

import dev.skew.rehearse.shell.ShellAnswer;
import java.util.List;
import java.util.stream.Collectors;

/** A command of a lesson or a reference responder, with its output. */
record TypedCommand(String line, ShellAnswer answer) {

  private static final int MAX_LISTED = 3;

  /**
   * The first commands that failed, each on a line of its own with its output; empty if none did. A
   * responder's transcript has no exit codes, so a message on standard error counts too.
   */
  static String failuresIn(List<TypedCommand> commands) {
    return commands.stream()
        .filter(each -> each.answer.exitCode() != 0 || !each.answer.err().isBlank())
        .map(TypedCommand::describe)
        .distinct()
        .limit(MAX_LISTED)
        .collect(Collectors.joining());
  }

  private String describe() {
    String output = answer.err().isBlank() ? answer.text() : answer.err();
    return "\n  $ %.300s\n    %.300s"
        .formatted(
            line,
            output.isBlank()
                ? "exit code " + answer.exitCode()
                : output.strip().replaceAll("\\s*\\p{Cc}\\s*", " "));
  }
}
