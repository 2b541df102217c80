package dev.skew.training.input;

import dev.skew.rehearse.drill.DrillInputException;
import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.training.course.Responder;
import java.nio.file.Path;

/** Reads the scripts that respond to a drill, from files or by their built-in names. */
public final class ScriptFiles {

  private ScriptFiles() {}

  public static Responder responder(Path file) {
    try {
      return Responder.read(file.toString(), InputFiles.scriptText(file));
    } catch (IllegalArgumentException e) {
      throw new BadInputException(String.valueOf(e.getMessage()));
    }
  }

  /** Reads timed claims and commands, and checks their names and times against a scenario. */
  public static DrillScript timed(Path file, Scenario scenario) {
    try {
      return DrillScript.read(file.toString(), InputFiles.scriptText(file), scenario);
    } catch (DrillInputException e) {
      throw new BadInputException(e.problems());
    }
  }
}
