package dev.skew.serve.http.job;

import dev.skew.kernel.text.Suggestions;
import dev.skew.serve.http.routing.HttpProblem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The decision files in the {@code debt} subdirectory of the scenario directory. */
public final class DecisionDirectory {

  private static final String NAME = "debt";
  private static final String EXTENSION = ".yml";

  private final Path directory;

  public DecisionDirectory(Path scenarios) {
    this.directory = scenarios.toAbsolutePath().normalize().resolve(NAME);
  }

  List<String> names() {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(EXTENSION))
          .map(name -> name.substring(0, name.length() - EXTENSION.length()))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The text of a decision.
   *
   * @throws HttpProblem if the name is unknown
   */
  String text(String name) {
    List<String> names = names(); // Only listed names are read, which prevents path traversal.
    if (!names.contains(name)) {
      throw HttpProblem.badRequest(
          "unknown decision '" + name + "'" + Suggestions.hint(name, names));
    }
    try {
      return Files.readString(directory.resolve(name + EXTENSION));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Resolves a decision's scenario file to a scenario name, such as {@code debt/carts}. */
  static String scenarioName(String file) {
    String name = Path.of(NAME).resolve(file).normalize().toString().replace('\\', '/');
    return name.replaceFirst("\\.ya?ml$", "");
  }
}
