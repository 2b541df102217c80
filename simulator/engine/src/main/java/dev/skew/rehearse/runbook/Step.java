package dev.skew.rehearse.runbook;

import java.util.List;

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

  public Step {
    done = List.copyOf(done);
    choices = List.copyOf(choices);
  }

  /** Whether it only requires typing a command, and changes nothing. */
  boolean isInspection() {
    return !done.isEmpty() && done.stream().allMatch(Condition.Typed.class::isInstance);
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
