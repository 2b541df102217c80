package dev.skew.setup.draft;

import dev.skew.rehearse.assume.SettingEdits;
import dev.skew.rehearse.assume.SettingName;
import dev.skew.rehearse.assume.SettingValue;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Marks the settings that a draft has assumed, and states those that the user has answered. */
final class AnsweredSettings {

  private AnsweredSettings() {}

  /**
   * Gives the nodes and their calls the answers on which the rest of the draft depends, so that its
   * graph, its sizes and its questions agree with its scenario.
   */
  static void applyTo(Nodes nodes, Corrections corrections) {
    for (SettingValue each : corrections.settings()) {
      SettingName name = each.name();
      Optional<Node> node =
          nodes.find(name.component()).filter(found -> found.role() == Node.Role.APPLICATION);
      if (node.isPresent() && name.isOfCalls()) {
        Optional<Node> callee = nodes.find(name.callee());
        node.get().calls().stream()
            .filter(
                call -> name.callee().isEmpty() || callee.equals(Optional.of(call.to.shownAs())))
            .forEach(call -> call.take(each));
      } else {
        node.ifPresent(found -> found.answers.put(name.aspect(), each.value()));
      }
    }
  }

  /** Returns the new text of a valid draft. */
  static String write(
      String text, Scenario scenario, Corrections corrections, DraftGraph graph, Notes notes) {
    SettingEdits edits = new SettingEdits(text, scenario).markAsDrafted();
    List<SettingValue> refused = edits.stateFitting(corrections.settings());
    for (SettingValue each : corrections.answers()) {
      if (refused.contains(each)) {
        SettingName name = each.name();
        edits
            .whyNot(name)
            .or(() -> leftOut(name, corrections))
            .ifPresentOrElse(
                reason -> Decisions.askAboutInapplicable(name.text(), reason, notes),
                () -> Decisions.askAboutUnused(name.text(), graph, notes));
      }
    }
    return AnswerComments.write(edits.text(), edits, corrections.statedAnswers());
  }

  private static Optional<String> leftOut(SettingName name, Corrections corrections) {
    return Stream.of(name.component(), name.callee())
        .filter(each -> !each.isEmpty())
        .filter(each -> corrections.kindOf(each).equals(Optional.of(Corrections.Kind.NONE)))
        .findFirst()
        .map(Decisions::isLeftOut);
  }
}
