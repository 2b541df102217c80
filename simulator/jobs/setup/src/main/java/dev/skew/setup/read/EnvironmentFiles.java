package dev.skew.setup.read;

import dev.skew.monitoring.container.Variables;
import dev.skew.rehearse.init.Notes;
import dev.skew.setup.question.Weights;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the environment files of a Compose project, and notes what they lack. */
final class EnvironmentFiles {
  private EnvironmentFiles() {}

  /** The variables of the {@code .env} beside a Compose file. */
  static Variables beside(SourceFile compose, Notes notes) {
    return new Variables(name -> noteUnset(name, notes))
        .over(textsOf(find(compose, ".env", notes).stream().toList()));
  }

  /** The texts of the files by their names, in order. */
  static Map<String, String> textsOf(List<SourceFile> files) {
    Map<String, String> texts = new LinkedHashMap<>();
    files.forEach(each -> texts.put(each.name(), each.text()));
    return texts;
  }

  /** An environment file or, since repositories leave those out, the example to copy it from. */
  static Optional<SourceFile> find(SourceFile beside, String path, Notes notes) {
    Optional<SourceFile> own = beside.sibling(path);
    if (own.isPresent()) {
      return own;
    }
    Optional<SourceFile> example =
        Stream.of("example", "sample", "template", "dist")
            .flatMap(
                word ->
                    Stream.of(
                        path + "." + word,
                        path + "-" + word,
                        path.replaceFirst("\\.env$", "env." + word),
                        path.replaceFirst("\\.env$", word + ".env")))
            .flatMap(name -> beside.sibling(name).stream())
            .findFirst();
    example.ifPresent(
        each ->
            notes.ask(
                Weights.EXAMPLE_VARIABLES,
                "Examples stand in for missing environment files",
                "add " + path + " with your values",
                each.name()));
    return example;
  }

  /**
   * Only a name in capitals is listed: another may be the rest of a password with a dollar sign.
   */
  private static void noteUnset(String name, Notes notes) {
    if (name.matches("[A-Z][A-Z0-9]*_[A-Z0-9_]*|[A-Z]+")) {
      notes.assume("Variables that no .env file sets are empty", name);
    }
  }
}
