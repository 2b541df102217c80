package dev.skew.training.course;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.runbook.TeamRunbooks;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.training.lesson.Lesson;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/**
 * A lesson of a course, with the system that it runs on.
 *
 * @param text the lesson file
 * @param scenario has the profile of the files
 */
public record CourseLesson(
    Lesson lesson,
    String text,
    Scenario scenario,
    String scenarioText,
    DrillFiles files,
    AlertingConfig alerting,
    List<Runbook> runbooks) {

  private static final String DIRECTORY = "course/lessons/";

  /** Parses the monitoring files of a lesson. */
  public static CourseLesson of(Lesson lesson, String text, ScenarioFile system, DrillFiles files)
      throws BadFileException {
    Scenario monitored = files.applyTo(system.scenario());
    AlertingConfig alerting = files.alerting(monitored);
    List<Runbook> own = TeamRunbooks.read(files.runbooks(), alerting.alerts());
    return new CourseLesson(
        lesson, text, monitored, system.text(), files, alerting, RunbookPack.standardWith(own));
  }

  /** The lessons of a model's built-in course, in order. The earliest models have none. */
  static List<CourseLesson> builtIn(Model model) {
    String index = model.trainingDirectory() + DIRECTORY + "index.txt";
    if (CourseLesson.class.getResource(index) == null) {
      return List.of();
    }
    return BundledText.lines(CourseLesson.class, index).stream()
        .map(name -> readBuiltIn(model, name))
        .toList();
  }

  private static CourseLesson readBuiltIn(Model model, String name) {
    String directory = model.trainingDirectory() + DIRECTORY;
    try {
      String text = BundledText.read(CourseLesson.class, directory + name + ".yml");
      Lesson lesson = Lesson.read(name + ".yml", text);
      String path = URI.create(directory).resolve(lesson.system()).getPath();
      String system = BundledText.read(CourseLesson.class, path);
      Scenario scenario = ScenarioFile.parse(path, system, model);
      return of(lesson, text, new ScenarioFile(Path.of(path), system, scenario), DrillFiles.NONE);
    } catch (BadFileException e) {
      throw new IllegalStateException("invalid built-in lesson: " + e.getMessage(), e);
    }
  }

  public String name() {
    return lesson.name();
  }
}
