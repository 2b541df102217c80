package dev.skew.serve.http.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.serve.http.routing.HttpProblem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The directory of scenarios that requests can select by name. */
public final class ScenarioDirectory {

  /** The name of a scenario that is sent in the request. */
  public static final String INLINE = "scenario";

  private static final String EXTENSION = ".yaml";

  private final Path directory;

  public ScenarioDirectory(Path directory) {
    this.directory = directory.toAbsolutePath().normalize();
  }

  /** All names, such as {@code truth-crisis} and {@code incidents/github-2018}. */
  List<String> names() {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(directory, 2)) {
      return files
          .filter(file -> file.toString().endsWith(EXTENSION))
          .map(file -> directory.relativize(file).toString().replace('\\', '/'))
          .filter(name -> !name.startsWith("rules/") && !name.startsWith("target/"))
          .map(name -> name.substring(0, name.length() - EXTENSION.length()))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The category of a scenario, which is its subdirectory. A top-level scenario is in {@code
   * drills} if it has a reference script and no drill variant of the same name.
   */
  String kind(String name) {
    int slash = name.indexOf('/');
    if (slash >= 0) {
      return name.substring(0, slash);
    }
    Path drills = directory.resolve("drills");
    boolean hasScript = Files.exists(drills.resolve(name + ".drill"));
    return hasScript && !Files.exists(drills.resolve(name + EXTENSION)) ? "drills" : "faults";
  }

  /**
   * The source of a requested scenario.
   *
   * @param model the model that the request selects; null for the scenario's own
   */
  public record ScenarioSource(String file, String text, @Nullable Model model) {

    public ScenarioSource(String file, String text) {
      this(file, text, null);
    }

    /** The file name, or the scenario's own name if it is inline. */
    public String displayName(Scenario parsed) {
      return file.equals(INLINE) ? parsed.name() : file;
    }

    /** The same scenario under the model that a request's field {@code model} selects. */
    public ScenarioSource withModel(@Nullable Integer number) {
      return new ScenarioSource(file, text, selectedModel(number));
    }
  }

  /**
   * Resolves a scenario name, the text of a scenario file, or the same as an object.
   *
   * @throws HttpProblem if the value is missing or the name is unknown
   */
  public ScenarioSource resolve(@Nullable JsonNode given) {
    if (given == null || given.isNull()) {
      throw HttpProblem.badRequest(
          "scenario is required: a name or the contents of a scenario file");
    }
    if (!given.isTextual()) {
      return new ScenarioSource(INLINE, given.toString()); // JSON is valid YAML.
    }
    String text = given.asText();
    return text.indexOf('\n') < 0 ? load(text) : new ScenarioSource(INLINE, text);
  }

  /**
   * The text of a scenario.
   *
   * @throws HttpProblem if the name is unknown
   */
  String text(String name) {
    return load(name).text();
  }

  private ScenarioSource load(String name) {
    String found =
        find(name)
            .orElseThrow(
                () -> HttpProblem.badRequest("unknown scenario '" + name + "'" + hint(name)));
    return new ScenarioSource(found, read(found));
  }

  /**
   * The full name of a scenario, given that name or its last part. Only listed names are returned,
   * so a request cannot read other files.
   *
   * @throws HttpProblem if several scenarios have this last part
   */
  public Optional<String> find(String name) {
    List<String> names = names();
    if (names.contains(name)) {
      return Optional.of(name);
    }
    List<String> matches = names.stream().filter(each -> each.endsWith("/" + name)).toList();
    if (matches.size() > 1) {
      throw HttpProblem.badRequest(
          "ambiguous scenario '" + name + "'; use " + String.join(" or ", matches));
    }
    return matches.stream().findFirst();
  }

  /** Suggests a correction for a mistyped name or last part. */
  public String hint(String name) {
    List<String> names = names();
    List<String> lastParts =
        names.stream().map(each -> each.substring(each.lastIndexOf('/') + 1)).toList();
    return Suggestions.hint(
        name, Suggestions.closest(name, lastParts).isPresent() ? lastParts : names);
  }

  /** All scenarios, sorted by name. */
  List<ScenarioSource> all() {
    return names().stream().map(name -> new ScenarioSource(name, read(name))).toList();
  }

  private String read(String name) {
    try {
      return Files.readString(directory.resolve(name + EXTENSION));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The model that a request's field {@code model} selects; null if the field is absent. */
  public static @Nullable Model selectedModel(@Nullable Integer number) {
    try {
      return number == null ? null : Model.of(number);
    } catch (IllegalArgumentException e) {
      throw HttpProblem.badRequest(e);
    }
  }
}
