package dev.skew.rehearse.runbook;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A step of a runbook.
 *
 * @param task a short instruction
 * @param why the rationale; may be empty
 * @param command the shell line that performs it; may be empty
 * @param done the conditions that must hold together; empty if it is checked off manually
 * @param choices the possible answers if the task is a question; otherwise empty
 * @param answer the answer for which the step is needed; empty if it always is
 */
public record Step(
    String task,
    String why,
    String command,
    List<Condition> done,
    List<String> choices,
    String answer) {

  private static final Pattern LINK = Pattern.compile("^runbook ([a-z][a-z0-9-]*)$");

  public Step {
    done = List.copyOf(done);
    choices = List.copyOf(choices);
  }

  /** The runbook that it opens, if its command does nothing else. */
  Optional<String> linkedRunbook() {
    return LINK.matcher(command).results().map(match -> match.group(1)).findFirst();
  }

  /** Whether it only requires typing a command, and changes nothing. */
  boolean isInspection() {
    return !done.isEmpty() && done.stream().allMatch(Condition.Typed.class::isInstance);
  }

  /** The normalized texts of the {@code typed} conditions that a line meets. */
  List<String> textsTypedIn(TypedLine line) {
    return done.stream()
        .filter(Condition.Typed.class::isInstance)
        .map(condition -> TypedText.normalize(((Condition.Typed) condition).text()))
        .filter(text -> line.meets(text, command))
        .toList();
  }

  /** The conditions that are responder actions. */
  List<Condition> actions() {
    return done.stream().filter(Condition::isAction).toList();
  }

  /** Whether later steps can complete only after it. */
  boolean isBlocking() {
    return !done.isEmpty() && !isInspection();
  }
}
