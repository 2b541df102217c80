package dev.skew.training.input;

import dev.skew.project.FilePart;
import dev.skew.project.Project;
import dev.skew.project.ProjectManifest;
import dev.skew.runs.input.BadInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The project whose system is in the directory of a course, and whose alerts page its drills. */
record CourseProject(Path directory, ProjectManifest<Path> manifest) {

  private static final Set<FilePart> PARTS =
      Set.of(FilePart.RULES, FilePart.ROUTING, FilePart.PROFILE);

  /** The project in the directory of a course, or one above it whose system is there. */
  static Optional<CourseProject> of(Path root) {
    if (hasManifest(root)) {
      return Optional.of(read(root));
    }
    Path directory = root;
    for (int depth = absolute(root).getNameCount(); depth > 0; depth--) {
      directory = directory.resolve("..").normalize();
      if (hasManifest(directory)) {
        return ifValid(directory).filter(project -> project.hasSystemIn(root));
      }
    }
    return Optional.empty();
  }

  private static boolean hasManifest(Path directory) {
    return Files.isRegularFile(directory.resolve(ProjectManifest.NAME));
  }

  private static CourseProject read(Path directory) {
    return new CourseProject(
        directory, ProjectManifest.read(directory.resolve(ProjectManifest.NAME)));
  }

  /** A manifest in another directory may have nothing to do with the course. */
  private static Optional<CourseProject> ifValid(Path directory) {
    try {
      return Optional.of(read(directory));
    } catch (BadInputException invalid) {
      return Optional.empty();
    }
  }

  private boolean hasSystemIn(Path root) {
    return manifest.system().filter(each -> isSame(CourseLayout.rootOf(each), root)).isPresent();
  }

  /** The paths that the manifest names, or else those beside it that have the usual names. */
  List<Path> paths(FilePart part) {
    List<Path> named = manifest.named(part);
    return named.isEmpty() && PARTS.contains(part) ? part.usualFilesIn(directory) : named;
  }

  /** The project as commands see it. A course needs no system, so the file need not exist. */
  Project project() {
    return new Project(
        manifest.system().orElse(directory.resolve(Project.SCENARIO_FILE)),
        paths(FilePart.PROFILE).stream().findFirst(),
        paths(FilePart.RULES),
        paths(FilePart.ROUTING).stream().findFirst(),
        paths(FilePart.RUNBOOKS),
        manifest.monitoring(),
        manifest.pagers());
  }

  private static boolean isSame(Path one, Path other) {
    return absolute(one).equals(absolute(other));
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }
}
