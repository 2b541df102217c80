package dev.skew.serve.cli.alert;

import dev.skew.monitoring.input.FileKind;
import dev.skew.runs.input.BadInputException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The arguments of {@code --against}: earlier rules, an earlier system, or both. */
record TuneBaseline(List<Path> rules, Optional<Path> system) {
  static TuneBaseline of(List<Path> paths, boolean hasSystem) {
    List<Path> systems =
        paths.stream().filter(each -> hasSystem && FileKind.isSystem(each)).toList();
    if (systems.size() > 1) {
      throw new BadInputException(
          "--against: %s and %s are both systems; name one"
              .formatted(systems.get(0), systems.get(1)));
    }
    return new TuneBaseline(
        paths.stream().filter(each -> !systems.contains(each)).toList(),
        systems.stream().findFirst());
  }
}
