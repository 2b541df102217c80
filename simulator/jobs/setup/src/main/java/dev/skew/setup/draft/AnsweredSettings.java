package dev.skew.setup.draft;

import dev.skew.rehearse.assume.Aspect;
import dev.skew.rehearse.assume.SettingEdits;
import dev.skew.rehearse.assume.SettingName;
import dev.skew.rehearse.assume.SettingValue;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.scenario.Scenario;
import java.util.List;
import java.util.stream.Stream;

/** Marks the settings that a draft has assumed, and states those that the user has answered. */
final class AnsweredSettings {

  private AnsweredSettings() {}

  /** Returns the new text of a valid draft. */
  static String write(
      String text, Scenario scenario, Corrections corrections, DraftGraph graph, Notes notes) {
    SettingEdits edits = new SettingEdits(text, scenario).markAsDrafted();
    corrections.answers().stream()
        .map(SettingValue::name)
        .filter(name -> !edits.has(name))
        .forEach(name -> Decisions.askAboutUnused(name.text(), graph, notes));
    List<SettingValue> answers =
        Stream.concat(impliedBy(corrections.calls()), corrections.answers().stream())
            .filter(each -> edits.has(each.name()))
            .toList();
    return AnswerComments.write(edits.state(answers).text(), edits, corrections.statedAnswers());
  }

  private static Stream<SettingValue> impliedBy(List<Corrections.Call> calls) {
    return calls.stream()
        .filter(
            each ->
                each.use() == Corrections.Use.REQUIRED || each.use() == Corrections.Use.OPTIONAL)
        .map(
            each ->
                new SettingValue(
                    new SettingName(each.from(), each.to(), Aspect.OPTIONAL),
                    Boolean.toString(each.use() == Corrections.Use.OPTIONAL)));
  }
}
