package dev.skew.project;

import dev.skew.kernel.text.Keyword;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** A kind of file in a project or a course, with the names by which it is found. */
public enum FilePart implements Keyword {
  RULES("rules|alerts|(.*[.-])?(rules|alerts)\\.ya?ml"),
  ROUTING("(alertmanager|routing)\\.ya?ml"),
  PROFILE("profile\\.ya?ml"),
  RUNBOOKS("runbooks"),
  DASHBOARDS("dashboards");

  private final Pattern usualName;

  FilePart(String usualName) {
    this.usualName = Pattern.compile(usualName, Pattern.CASE_INSENSITIVE);
  }

  /** The parts that remain when options replace some. */
  public static Set<FilePart> otherThan(boolean hasRules, boolean hasRouting, boolean hasProfile) {
    Set<FilePart> parts = EnumSet.allOf(FilePart.class);
    parts.removeIf(
        each ->
            (each == RULES && hasRules)
                || (each == ROUTING && hasRouting)
                || (each == PROFILE && hasProfile));
    return parts;
  }

  boolean hasUsualName(String fileName) {
    return usualName.matcher(fileName).matches();
  }

  public boolean isSingle() {
    return this == ROUTING || this == PROFILE;
  }

  /** The entries of a directory that have one of its usual names, and are no drills. */
  public List<Path> usualFilesIn(Path directory) {
    return FileLayout.children(directory).stream()
        .filter(each -> hasUsualName(String.valueOf(each.getFileName())))
        .filter(each -> !FileLayout.isDrill(each))
        .toList();
  }
}
