package dev.skew.setup.project;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The files of a project that were written, without those that hold Skew's own state. */
public record ProjectChanges(List<Written> files, List<Merge> merges) {

  public static final ProjectChanges NONE = new ProjectChanges(List.of(), List.of());

  /** A file that was created or replaced. */
  public record Written(Path file, boolean isNew) {}

  /**
   * A file in which the user's edits were kept.
   *
   * @param dropped the lines of the draft that lost to an edit, with a blank one for each deletion
   */
  public record Merge(Path file, List<String> dropped) {}

  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    files.forEach(each -> lines.add((each.isNew ? "created " : "updated ") + each.file));
    for (Merge merge : merges) {
      lines.add("kept your edits of " + merge.file);
      for (String line : merge.dropped) {
        lines.add(
            "  instead of: " + (line.isBlank() ? "removing a line that you edited" : line.strip()));
      }
    }
    return lines;
  }
}
