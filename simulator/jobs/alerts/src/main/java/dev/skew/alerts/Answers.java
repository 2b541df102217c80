package dev.skew.alerts;

import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.assume.SettingEdits;
import dev.skew.rehearse.assume.SettingValue;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.job.OptionStyle;
import java.util.ArrayList;
import java.util.List;

/**
 * The answers to the questions of a coverage map. They edit a copy of the system for one tuning.
 */
public record Answers(List<SettingValue> values, OptionStyle style) {
  private static final String OPTION = "set";
  public static final int MAX_ANSWERS = 1_000;

  /**
   * Reads texts such as {@code api:postgres.timeout=none}.
   *
   * @throws BadInputException if one is invalid
   */
  public static Answers parse(List<String> texts, OptionStyle style) {
    if (texts.size() > MAX_ANSWERS) {
      throw style.invalid(
          OPTION, "more than %,d answers; edit the scenario instead".formatted(MAX_ANSWERS));
    }
    List<SettingValue> values = new ArrayList<>();
    for (String text : texts) {
      String given = String.valueOf(text); // a JSON list can hold null
      try {
        values.add(SettingValue.parse(given));
      } catch (IllegalArgumentException e) {
        throw style.invalid(
            OPTION,
            "'%s' is invalid; %s".formatted(YamlWriter.oneLine(given, 200), e.getMessage()));
      }
    }
    return new Answers(List.copyOf(values), style);
  }

  /**
   * The system with all answers. It keeps its model and its profile.
   *
   * @throws BadInputException if it lacks the setting of one
   */
  public ScenarioFile applyTo(ScenarioFile system) {
    return apply(values, system);
  }

  /** An earlier version of the system with the answers whose settings it has. */
  public ScenarioFile applyToEarlier(ScenarioFile system) {
    SettingEdits edits = new SettingEdits(system.text(), system.scenario());
    return apply(values.stream().filter(each -> edits.has(each.name())).toList(), system);
  }

  private ScenarioFile apply(List<SettingValue> selected, ScenarioFile system) {
    if (selected.isEmpty()) {
      return system;
    }
    Scenario original = system.scenario();
    String text;
    try {
      text = new SettingEdits(system.text(), original).state(selected).text();
    } catch (IllegalArgumentException e) {
      throw style.invalid(OPTION, e.getMessage());
    }
    Scenario edited = ScenarioFile.parse(system.file().toString(), text, original.model());
    return new ScenarioFile(system.file(), text, edited.withMonitoring(original.monitoring()));
  }
}
