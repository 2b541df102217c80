package dev.skew.training.input;

import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.runs.input.InputFiles;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.course.Skill;
import dev.skew.training.course.SkillReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A {@code course.yaml}, parsed once.
 *
 * @param keys empty if the file is not valid YAML
 * @param problems grows as its keys are read
 */
record CourseManifest(Path file, Optional<YamlValue> keys, Problems problems) {

  private static final YamlTree.Kind KIND = new YamlTree.Kind("a course", "name or title");

  static CourseManifest read(Path file) {
    Problems problems = new Problems(file.toString());
    YamlValue keys = YamlValue.read(InputFiles.text(file, "a course"), KIND, problems);
    return new CourseManifest(file, Optional.ofNullable(keys), problems);
  }

  /** Its problems so far, in the order of their lines. */
  List<String> messages() {
    return problems.inOrder().stream().map(Object::toString).toList();
  }

  /**
   * @param unreadable the names of the drills that have errors
   */
  List<Skill> skills(List<CourseDrill> drills, Set<String> unreadable) {
    return keys.map(each -> SkillReader.read(each, drills, unreadable)).orElse(List.of());
  }
}
