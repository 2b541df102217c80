package dev.skew.setup.project;

import dev.skew.rehearse.assume.ComponentNames;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.runs.input.BadInputException;
import dev.skew.setup.draft.Corrections;
import dev.skew.setup.draft.Starter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The file in which a project keeps its corrections, one on each line, with its source after a #.
 */
public final class StoredCorrections {

  private StoredCorrections() {}

  /**
   * Adds corrections to the file. Each replaces the line of the same subject; other lines stay.
   *
   * @return the stored corrections, followed by the added ones
   */
  public static Corrections update(ProjectWriter project, List<String> added) {
    List<String> lines =
        project.read(Starter.CORRECTIONS_FILE).orElse("").lines().map(String::strip).toList();
    List<String> stored = lines.stream().filter(StoredCorrections::isCorrection).toList();
    requireValid(stored, project.path(Starter.CORRECTIONS_FILE));
    Corrections all = Corrections.parse(stored, namesOfLastDraft(project)).followedBy(added);
    if (!added.isEmpty()) {
      List<String> subjects = added.stream().map(all::keyOf).toList();
      Predicate<String> isChanged =
          line -> isCorrection(line) && subjects.contains(all.keyOf(line));
      List<String> updated = new ArrayList<>(lines);
      updated.removeIf(isChanged);
      all.lines().stream().filter(isChanged).forEach(updated::add);
      project.put(Starter.CORRECTIONS_FILE, String.join("\n", updated) + "\n");
    }
    return all;
  }

  private static boolean isCorrection(String line) {
    return !line.isEmpty() && !line.startsWith("#");
  }

  private static ComponentNames namesOfLastDraft(ProjectWriter project) {
    Optional<String> text = project.read(ProjectWriter.draftedCopyOf(Starter.SCENARIO_FILE));
    try {
      return text.isEmpty()
          ? ComponentNames.NONE
          : ComponentNames.of(ScenarioReader.read(Starter.SCENARIO_FILE, text.get()));
    } catch (ScenarioException e) {
      return ComponentNames.NONE; // the new draft replaces a damaged copy
    }
  }

  private static void requireValid(List<String> stored, Path file) {
    try {
      Corrections.parse(stored);
    } catch (InitException e) {
      throw new BadInputException(e.problems().stream().map(each -> file + ": " + each).toList());
    }
  }
}
