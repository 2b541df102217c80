package dev.skew.serve.cli.input;

import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.console.Services;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A scenario together with the text that it was read from.
 *
 * @param file as the user named it
 */
public record ScenarioFile(Path file, String text, Scenario scenario) {

  /** Reads a file, or a shipped scenario by its name, as {@code truth-crisis}. */
  public static ScenarioFile read(Path named, Services.ScenarioParser parser, @Nullable Model model)
      throws BadInputException {
    Path file = InputFiles.locate(named, BuiltIns.Kind.SCENARIO);
    String text = InputFiles.scenarioText(file);
    return new ScenarioFile(file, text, parser.parse(file.toString(), text, model));
  }
}
