package dev.skew.serve.cli.input;

import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.console.Services;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A scenario and its source text.
 *
 * @param file the path as specified by the user
 */
public record ScenarioFile(Path file, String text, Scenario scenario) {

  /** Reads a file, or a built-in scenario by name, such as {@code truth-crisis}. */
  public static ScenarioFile read(
      Path argument, Services.ScenarioParser parser, @Nullable Model model)
      throws BadInputException {
    Path file = InputFiles.locate(argument, EntryKind.SCENARIO);
    String text = InputFiles.scenarioText(file);
    return new ScenarioFile(file, text, parser.parse(file.toString(), text, model));
  }
}
