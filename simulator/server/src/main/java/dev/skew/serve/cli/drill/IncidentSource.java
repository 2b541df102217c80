package dev.skew.serve.cli.drill;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.BuiltIns;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.input.CourseReader;
import dev.skew.serve.cli.input.MonitoringOptions;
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
record IncidentSource(
    ScenarioFile input,
    DrillFiles files,
    MonitoringOptions options,
    Path directory,
    Console console) {

  /** An incident as a drill, with the seed that it was verified with. */
  record Generated(CourseDrill drill, long seed) {}

  /** Whether an argument is a built-in scenario, or a scenario file that is no drill. */
  static boolean isScenario(Path argument) {
    return Files.exists(argument)
        ? Files.isRegularFile(argument)
            && !CourseReader.isManifest(argument)
            && ScenarioFile.read(argument, null).scenario().drill().isEmpty()
        : BuiltIns.find(argument.toString(), List.of(EntryKind.SCENARIO)).isPresent();
  }

  static IncidentSource read(
      Path argument, @Nullable Model model, MonitoringOptions options, Console console) {
    ScenarioFile input = ScenarioFile.read(argument, model);
    boolean isBuiltIn = !input.file().equals(argument);
    return new IncidentSource(
        input,
        isBuiltIn
            ? CourseReader.files(input.scenario(), options, console)
            : CourseReader.files(input, options, console),
        options,
        CourseReader.drillsOf(isBuiltIn ? argument.getFileName() : argument),
        console);
  }

  /** The name under which attempts are recorded. */
  String course() {
    return "incidents of " + input.scenario().name();
  }

  /**
   * @param seen the causes to avoid
   * @param fault the name of its fault; null to let the seed select one
   */
  Generated generate(long seed, Set<String> seen, @Nullable String fault) {
    console.live("Preparing an incident...");
    try {
      Scenario monitored = files.applyTo(input.scenario());
      IncidentGenerator generator =
          new IncidentGenerator(input.file().toString(), input.text(), monitored);
      GeneratedIncident incident =
          fault == null
              ? generator.generate(seed, seen, files.alerting(monitored))
              : generator.generate(fault, seed, files.alerting(monitored));
      Scenario played =
          options.history().map(incident.scenario()::withHistory).orElse(incident.scenario());
      CourseDrill drill = CourseDrill.of(played, incident.text(), files, incident.responder());
      console.clearLive();
      options.warnOfLookback(drill, console);
      return new Generated(drill, incident.seed());
    } catch (NoIncidentException e) {
      throw new BadInputException(
          input.file() + ": cannot generate an incident: " + e.getMessage());
    } catch (BadFileException e) {
      throw new BadInputException(e.problems());
    } catch (ScenarioException e) {
      // An alias can refer to an anchor in the timeline, which was replaced.
      throw new BadInputException(e.problems());
    } finally {
      console.clearLive();
    }
  }

  /** Writes a drill and its reference responder, and returns the path of the drill. */
  Path save(CourseDrill drill) {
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
    console.println("created " + file);
    console.println("created " + responder);
    return file;
  }
}
