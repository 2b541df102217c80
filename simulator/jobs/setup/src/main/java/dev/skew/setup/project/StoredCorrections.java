package dev.skew.setup.project;

import dev.skew.rehearse.init.InitException;
import dev.skew.runs.input.BadInputException;
import dev.skew.setup.draft.Corrections;
import dev.skew.setup.draft.Starter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The file in which a project keeps its corrections, one on each line, with comments after a #. */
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
    List<String> stored =
        lines.stream()
            .map(line -> line.replaceFirst("#.*", ""))
            .filter(line -> !line.isEmpty())
            .toList();
    requireValid(stored, project.path(Starter.CORRECTIONS_FILE));
    Corrections all = Corrections.parse(Stream.concat(stored.stream(), added.stream()).toList());
    if (!added.isEmpty()) {
      List<String> subjects = added.stream().map(Corrections::subjectOf).toList();
      Predicate<String> isChanged = line -> subjects.contains(Corrections.subjectOf(line));
      List<String> updated = new ArrayList<>(lines);
      updated.removeIf(isChanged);
      all.lines().stream().filter(isChanged).forEach(updated::add);
      project.put(Starter.CORRECTIONS_FILE, String.join("\n", updated) + "\n");
    }
    return all;
  }

  private static void requireValid(List<String> stored, Path file) {
    try {
      Corrections.parse(stored);
    } catch (InitException e) {
      throw new BadInputException(e.problems().stream().map(each -> file + ": " + each).toList());
    }
  }
}
