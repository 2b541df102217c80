package dev.skew.serve.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.Nearest;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The scenarios that can be had by name. */
final class ScenarioFolder {

  /** The name of a scenario that came with a request. */
  static final String INLINE = "scenario";

  private static final String ENDING = ".yaml";

  private final Path folder;

  ScenarioFolder(Path folder) {
    this.folder = folder.toAbsolutePath().normalize();
  }

  /** All names, as {@code truth-crisis} and {@code incidents/github-2018}. */
  List<String> names() {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(folder, 2)) {
      return files
          .filter(file -> file.toString().endsWith(ENDING))
          .map(file -> folder.relativize(file).toString().replace('\\', '/'))
          .filter(name -> !name.startsWith("rules/") && !name.startsWith("target/"))
          .map(name -> name.substring(0, name.length() - ENDING.length()))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * What a scenario is for: the folder it lies in. Beside the folders, {@code drills} are those
   * that somebody wrote down how to solve, unless that was for a harder one of the same name.
   */
  String kind(String name) {
    int slash = name.indexOf('/');
    if (slash >= 0) {
      return name.substring(0, slash);
    }
    Path drills = folder.resolve("drills");
    boolean isSolved = Files.exists(drills.resolve(name + ".drill"));
    return isSolved && !Files.exists(drills.resolve(name + ENDING)) ? "drills" : "faults";
  }

  /**
   * A scenario that was asked for.
   *
   * @param model the model that the request selects; null for the scenario's own
   */
  record Named(String file, String text, @Nullable Model model) {

    Named(String file, String text) {
      this(file, text, null);
    }

    /** The name of its file, or its own name if it came with the request. */
    String displayName(Scenario parsed) {
      return file.equals(INLINE) ? parsed.name() : file;
    }

    /** The same scenario under the model that a request's field {@code model} selects. */
    Named under(@Nullable Integer number) {
      return new Named(file, text, Founder.model(number));
    }
  }

  /**
   * Finds what a request means: a name from here, the text of a scenario file, or the same as an
   * object.
   *
   * @throws Problem when it is neither
   */
  Named resolve(@Nullable JsonNode given) {
    if (given == null || given.isNull()) {
      throw Problem.badRequest("scenario is required: a name or the contents of a scenario file");
    }
    if (!given.isTextual()) {
      return new Named(INLINE, given.toString()); // an object of JSON is one of YAML
    }
    String text = given.asText();
    return text.indexOf('\n') < 0 ? named(text) : new Named(INLINE, text);
  }

  /**
   * The text of a scenario.
   *
   * @throws Problem when there is none of that name
   */
  String text(String name) {
    return named(name).text();
  }

  private Named named(String name) {
    String found =
        find(name)
            .orElseThrow(() -> Problem.badRequest("unknown scenario '" + name + "'" + hint(name)));
    return new Named(found, read(found));
  }

  /**
   * The full name of a scenario, given that name or its last part. Only listed names are returned,
   * so a request cannot read other files.
   *
   * @throws Problem if several scenarios have this last part
   */
  Optional<String> find(String name) {
    List<String> names = names();
    if (names.contains(name)) {
      return Optional.of(name);
    }
    List<String> matches = names.stream().filter(each -> each.endsWith("/" + name)).toList();
    if (matches.size() > 1) {
      throw Problem.badRequest(
          "ambiguous scenario '" + name + "'; use " + String.join(" or ", matches));
    }
    return matches.stream().findFirst();
  }

  /** Suggests a correction for a mistyped name or last part. */
  String hint(String name) {
    List<String> names = names();
    List<String> lastParts =
        names.stream().map(each -> each.substring(each.lastIndexOf('/') + 1)).toList();
    return Nearest.hint(name, Nearest.of(name, lastParts).isPresent() ? lastParts : names);
  }

  /** All scenarios, in the order of their names. */
  List<Named> all() {
    return names().stream().map(name -> new Named(name, read(name))).toList();
  }

  private String read(String name) {
    try {
      return Files.readString(folder.resolve(name + ENDING));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
