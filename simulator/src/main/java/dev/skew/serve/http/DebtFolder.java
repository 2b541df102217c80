package dev.skew.serve.http;

import dev.skew.kernel.text.Nearest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The decisions that can be had by name: those in the folder {@code debt} of the scenarios. */
final class DebtFolder {

  private static final String NAME = "debt";
  private static final String ENDING = ".yml";

  private final Path folder;

  DebtFolder(Path scenarios) {
    this.folder = scenarios.toAbsolutePath().normalize().resolve(NAME);
  }

  List<String> names() {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(ENDING))
          .map(name -> name.substring(0, name.length() - ENDING.length()))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The text of a decision.
   *
   * @throws Problem when there is none of that name
   */
  String text(String name) {
    List<String> names = names(); // what is not on the list is not read, wherever it may lead
    if (!names.contains(name)) {
      throw Problem.badRequest("unknown decision '" + name + "'" + Nearest.hint(name, names));
    }
    try {
      return Files.readString(folder.resolve(name + ENDING));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The name of a scenario that stands beside the decisions: {@code debt/carts}. */
  static String scenarioBeside(String file) {
    String name = Path.of(NAME).resolve(file).normalize().toString().replace('\\', '/');
    return name.replaceFirst("\\.ya?ml$", "");
  }
}
