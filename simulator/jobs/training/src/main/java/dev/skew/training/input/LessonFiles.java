package dev.skew.training.input;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.files.FileTree;
import dev.skew.monitoring.input.FileKind;
import dev.skew.project.FileLayout;
import dev.skew.rehearse.scenario.Model;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.training.course.CourseLesson;
import dev.skew.training.course.DrillFiles;
import dev.skew.training.lesson.Lesson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds and reads the lessons of a team's course. */
final class LessonFiles {

  private static final Pattern YAML = Pattern.compile("(?i)\\.ya?ml$");

  private LessonFiles() {}

  /** The YAML files below {@code lessons}, by path, except the scenarios of lessons. */
  static List<Path> in(Path course) {
    Path directory = course.resolve("lessons");
    return Files.isDirectory(directory)
        ? FileTree.files(directory, YAML).stream()
            .filter(each -> !FileKind.isSystem(each))
            .sorted()
            .toList()
        : List.of();
  }

  /**
   * Reads a lesson with its system.
   *
   * @param drills the names of the course's drills
   * @param filesOf gives the course's monitoring files for a system
   */
  static CourseLesson read(
      Path file,
      @Nullable Model model,
      List<String> drills,
      Function<ScenarioFile, DrillFiles> filesOf) {
    try {
      String text = InputFiles.text(file, "a lesson");
      Lesson lesson = Lesson.read(file.toString(), text);
      Problems problems = new Problems(file.toString());
      YamlValue root =
          Objects.requireNonNull(
              YamlValue.read(text, new YamlTree.Kind("a lesson", "system"), problems));
      Optional<Path> path = FileLayout.resolve(file, Objects.requireNonNull(root.at("system")));
      if (!lesson.drill().isEmpty() && !drills.contains(lesson.drill())) {
        Objects.requireNonNull(root.at("drill"))
            .reject("is not a drill of this course" + Suggestions.hint(lesson.drill(), drills));
      }
      problems.throwIfAny();
      ScenarioFile system = ScenarioFile.read(path.orElseThrow(), model);
      return CourseLesson.of(lesson, text, system, filesOf.apply(system));
    } catch (BadFileException e) {
      throw new BadInputException(e.problems());
    }
  }
}
