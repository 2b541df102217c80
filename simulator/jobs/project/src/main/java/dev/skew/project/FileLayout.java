package dev.skew.project;

import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files in the directory of a project or a course. */
public final class FileLayout {

  private static final YamlTree.Kind KIND = new YamlTree.Kind("a scenario", "name or topology");

  private FileLayout() {}

  /** Whether a file has a {@code drill} section, even if it has errors. */
  public static boolean isDrill(Path file) {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    String text = InputFiles.anyText(file);
    YamlValue root = YamlValue.read(text, KIND, new Problems(""));
    return root == null
        ? Pattern.compile("(?m)^\\W?drill *:").matcher(text).find()
        : root.at("drill") != null;
  }

  /** The path that a value in a file names. Rejects the value if nothing is there. */
  public static Optional<Path> resolve(Path file, YamlValue value) {
    String name = value.text().strip().replace('\\', '/');
    if (name.matches("\\P{Cc}+") && Files.exists(file.resolveSibling(name))) {
      return Optional.of(file.resolveSibling(name).normalize());
    }
    if (value.isScalar()) {
      value.reject(
          "no such file or directory: '%s'; give a path relative to this file".formatted(name));
    }
    return Optional.empty();
  }

  /** The entries of a directory that are not hidden, in order. */
  public static List<Path> children(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> !String.valueOf(file.getFileName()).startsWith("."))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new BadInputException(directory + ": cannot list the directory");
    }
  }
}
