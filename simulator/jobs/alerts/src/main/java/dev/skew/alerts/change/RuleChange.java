package dev.skew.alerts.change;

import dev.skew.observe.alert.RuleEditor.Replacement;
import java.util.List;
import java.util.Optional;

/**
 * A recommendation as it is written and shown, whichever evidence has led to it.
 *
 * @param annotations the annotations that change, sorted by name
 * @param values the values of a Helm chart that hold the changed settings
 * @param caveats the caveats of the proposal, and the annotations to check
 * @param obstacle why it must be made by hand
 */
public record RuleChange(
    List<Annotation> annotations,
    List<ValueChange> values,
    List<String> caveats,
    Optional<String> obstacle) {

  /** The new text of an annotation, and the replacements that give it. */
  public record Annotation(String name, String text, List<Replacement> replacements) {}

  /** The values that {@code --write} sets: all of them or none, as they were tested together. */
  public List<ValueChange> writtenValues() {
    return obstacle.isEmpty() ? values : List.of();
  }
}
