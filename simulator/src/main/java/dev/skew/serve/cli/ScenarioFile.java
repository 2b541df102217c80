package dev.skew.serve.cli;

import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A scenario together with the text that it was read from.
 *
 * @param file as the user named it
 */
record ScenarioFile(Path file, String text, Scenario scenario) {

  /** Reads a file, or a shipped scenario by its name, as {@code truth-crisis}. */
  static ScenarioFile read(Path named, Services.ScenarioParser parser, @Nullable Model model)
      throws BadInputException {
    Path file = Files.exists(named) ? named : shipped(named);
    String text = InputFiles.scenarioText(file);
    return new ScenarioFile(file, text, parser.parse(file.toString(), text, model));
  }

  /**
   * Below the working folder where it is there, so that what is printed can be typed; the launcher
   * knows the other place.
   */
  private static Path shipped(Path named) {
    return Stream.of("scenarios", System.getProperty("skew.scenarios", ""))
        .map(folder -> Path.of(folder).resolve(named + ".yaml"))
        .filter(Files::exists)
        .findFirst()
        .orElse(named);
  }
}
