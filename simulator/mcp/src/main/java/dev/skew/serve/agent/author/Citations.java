package dev.skew.serve.agent.author;

import dev.skew.monitoring.files.FileTree;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Checks that the file and the line which an answer cites exist in the repository. */
final class Citations {

  private final List<Path> roots;
  private final List<Path> generated;

  /**
   * @param inputs the files and directories of the repository
   * @param generated the files that Skew has written, which are no evidence for its own draft
   */
  Citations(List<Path> inputs, List<Path> generated) {
    this.roots = inputs.stream().map(each -> each.toAbsolutePath().normalize()).toList();
    this.generated = generated.stream().flatMap(each -> real(each).stream()).toList();
  }

  /**
   * Returns the path of a file in the repository, with forward slashes.
   *
   * @param name relative to the repository, or absolute
   * @throws BadInputException with a message that reveals nothing about a path outside of it
   */
  String require(String name, int line) {
    for (Path root : roots) {
      Path base = Files.isDirectory(root) ? root : root.resolveSibling("");
      Optional<Path> file = find(root, base, name);
      if (file.isPresent()) {
        requireEvidence(file.get(), name, line);
        return FileTree.nameOf(real(base).orElseThrow().relativize(file.get()));
      }
    }
    throw new BadInputException(
        "%s is no file in the repository; give a path relative to %s, without a link that leaves it"
            .formatted(name, InputFiles.listing(roots)));
  }

  private static Optional<Path> find(Path root, Path base, String name) {
    Optional<Path> realRoot = real(root);
    try {
      return realRoot.flatMap(
          inside ->
              Optional.of(base.resolve(name).normalize())
                  .filter(file -> file.startsWith(root) || file.startsWith(inside))
                  .flatMap(Citations::real)
                  .filter(file -> file.startsWith(inside) && Files.isRegularFile(file)));
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }

  private void requireEvidence(Path file, String name, int line) {
    if (generated.contains(file)) {
      throw new BadInputException(
          name + " was written by Skew; cite the code or the configuration of the application");
    }
    try {
      int lines = countLines(file, line);
      if (lines < line) {
        throw new BadInputException(
            "%s has %s, so it has no line %d"
                .formatted(name, Sentences.count(lines, "line"), line));
      }
    } catch (IOException e) {
      throw new BadInputException(name + ": " + InputFiles.reason(file, e));
    }
  }

  /** Reads bytes, because neither the encoding nor the length of a line is known. */
  private static int countLines(Path file, int atMost) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      int lines = 0;
      int previous = '\n';
      for (int next = in.read(); next >= 0 && lines < atMost; next = in.read()) {
        if (previous == '\n' || (previous == '\r' && next != '\n')) {
          lines++;
        }
        previous = next;
      }
      return lines;
    }
  }

  private static Optional<Path> real(Path path) {
    try {
      return Optional.of(path.toRealPath());
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
