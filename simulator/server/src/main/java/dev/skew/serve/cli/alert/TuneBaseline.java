package dev.skew.serve.cli.alert;

import dev.skew.rehearse.catalog.ScenarioBase;
import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.input.FileKind;
import dev.skew.serve.cli.input.InputFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The arguments of {@code --against}: earlier rules, an earlier system, or both. */
record TuneBaseline(List<Path> rules, Optional<Path> system) {
  static TuneBaseline of(List<Path> paths, boolean hasSystem) {
    List<Path> systems = paths.stream().filter(each -> hasSystem && isSystem(each)).toList();
    if (systems.size() > 1) {
      throw new BadInputException(
          "--against: %s and %s are both systems; name one"
              .formatted(systems.get(0), systems.get(1)));
    }
    return new TuneBaseline(
        paths.stream().filter(each -> !systems.contains(each)).toList(),
        systems.stream().findFirst());
  }

  /** A pipe can be read only once, so it counts as rules. */
  private static boolean isSystem(Path path) {
    if (!Files.isRegularFile(path)) {
      return false;
    }
    String text = InputFiles.anyText(path);
    return FileKind.of(text) == FileKind.SCENARIO
        && (text.contains("topology") || ScenarioBase.isNamedIn(text));
  }
}
