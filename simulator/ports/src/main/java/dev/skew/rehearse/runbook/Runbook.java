package dev.skew.rehearse.runbook;

import dev.skew.kernel.text.BadFileException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The procedure for one kind of incident.
 *
 * @param name its identifier, such as {@code split-brain}
 * @param symptom the symptom that it addresses
 * @param alerts the names of the alerts that refer to it
 * @param contact the expert to consult; may be empty
 * @param escalation the contact to page if that does not help; may be empty
 * @param steps the steps, in order; empty if it is a document
 * @param markdown the text of a document; empty for a checklist
 */
public record Runbook(
    String name,
    String symptom,
    List<String> alerts,
    String contact,
    String escalation,
    List<Step> steps,
    String markdown) {

  public Runbook {
    alerts = List.copyOf(alerts);
    steps = List.copyOf(steps);
  }

  /**
   * Parses a runbook file.
   *
   * @param file its name, for messages
   * @param commandValidator returns the error in a shell line, if any
   * @throws BadFileException with every problem
   */
  public static Runbook read(
      String file, String text, Function<String, Optional<String>> commandValidator)
      throws BadFileException {
    return new RunbookReader(file, commandValidator, /* isStrict= */ false).read(text);
  }

  /** Validates a runbook file, and also reports a step that depends on its own choice. */
  public static void check(
      String file, String text, Function<String, Optional<String>> commandValidator)
      throws BadFileException {
    new RunbookReader(file, commandValidator, /* isStrict= */ true).read(text);
  }

  /** Whether it is Markdown text instead of a checklist. */
  public boolean isDocument() {
    return steps.isEmpty();
  }

  /** A copy to which these alerts also refer. */
  Runbook withAlerts(List<String> more) {
    List<String> all = Stream.concat(alerts.stream(), more.stream()).distinct().toList();
    return new Runbook(name, symptom, all, contact, escalation, steps, markdown);
  }

  /** The choices of the step that offers this answer; empty if no step does. */
  List<String> choicesWith(String answer) {
    return steps.stream()
        .map(Step::choices)
        .filter(each -> each.contains(answer))
        .findFirst()
        .orElse(List.of());
  }
}
