package dev.skew.training.input;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.BuiltIns;
import dev.skew.runs.input.FileParser;
import dev.skew.runs.input.InputMessages;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.course.DrillFiles;
import dev.skew.training.generate.GeneratedIncident;
import dev.skew.training.generate.IncidentGenerator;
import dev.skew.training.generate.NoIncidentException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A scenario with the team's files, from which incidents are generated.
 *
 * @param directory where they are saved
 */
public record IncidentSource(
    ScenarioFile input, DrillFiles files, FileOverrides overrides, Path directory) {

  /** The files of a saved incident. */
  public record Saved(Path drill, Path responder) {
    /** The directory of the course that it belongs to. */
    public Path course() {
      return CourseLayout.rootOf(drill);
    }
  }

  /** Whether an argument is a built-in scenario, or a scenario file that is no drill. */
  public static boolean isScenario(Path argument) {
    return Files.exists(argument)
        ? Files.isRegularFile(argument)
            && !CourseReader.isManifest(argument)
            && ScenarioFile.read(argument, null).scenario().drill().isEmpty()
        : BuiltIns.find(argument.toString(), List.of(EntryKind.SCENARIO)).isPresent();
  }

  public static IncidentSource read(
      Path argument, @Nullable Model model, FileOverrides overrides, InputMessages messages) {
    ScenarioFile input = ScenarioFile.read(argument, model);
    boolean isBuiltIn = !input.file().equals(argument);
    return new IncidentSource(
        input,
        isBuiltIn
            ? overrides.applyTo(DrillFiles.NONE, input.scenario(), messages)
            : CourseReader.files(input, overrides, messages),
        overrides,
        CourseLayout.drillsOf(isBuiltIn ? argument.getFileName() : argument));
  }

  /** The name under which attempts are recorded. */
  public String course() {
    return "incidents of " + input.scenario().name();
  }

  /**
   * Generates a drill, with the seed that it was verified with.
   *
   * @param seen the causes to avoid
   * @param fault the name of its fault; null to let the seed select one
   */
  public Assignment generate(long seed, Set<String> seen, @Nullable String fault) {

    try {
      Scenario monitored = files.applyTo(input.scenario());
      IncidentGenerator generator =
          new IncidentGenerator(input.file().toString(), input.text(), monitored);
      GeneratedIncident incident =
          fault == null
              ? generator.generate(seed, seen, files.alerting(monitored))
              : generator.generate(fault, seed, files.alerting(monitored));
      Scenario played = overrides.applyHistoryTo(incident.scenario());
      CourseDrill drill = CourseDrill.of(played, incident.text(), files, incident.responder());

      return new Assignment(drill, incident.seed());
    } catch (NoIncidentException e) {
      throw new BadInputException(
          input.file() + ": cannot generate an incident: " + e.getMessage());
    } catch (BadFileException e) {
      throw new BadInputException(e.problems());
    } catch (ScenarioException e) {
      // An alias can refer to an anchor in the timeline, which was replaced.
      throw new BadInputException(e.problems());
    }
  }

  /**
   * A drill with this scenario's files, in place of a generated one.
   *
   * @param text a copy of the scenario with a drill section that has no level
   */
  public Assignment assign(String text, long seed) {
    String leveled = CourseLayout.withFirstLevel(text);
    Scenario drill = ScenarioFile.parse(input.file().toString(), leveled, input.scenario().model());
    return FileParser.parseInput(
        () ->
            new Assignment(
                CourseDrill.of(overrides.applyHistoryTo(drill), leveled, files, ""), seed));
  }

  /** Writes a drill and its reference responder. */
  public Saved save(CourseDrill drill) {
    Path file = directory.resolve(drill.name() + ".yaml");
    Path responder = directory.resolve(drill.name() + ".sh");
    for (Path each : List.of(file, responder)) {
      if (Files.exists(each)) {
        throw new BadInputException(each + ": already exists; remove it, or use another seed");
      }
    }
    try {
      Files.createDirectories(directory);
    } catch (IOException e) {
      throw new BadInputException(directory + ": cannot create the directory");
    }
    OutputFile.replaceAll(
        Map.of(file, drill.text(), responder, drill.responder()), OutputFile::generated);
    return new Saved(file, responder);
  }
}
