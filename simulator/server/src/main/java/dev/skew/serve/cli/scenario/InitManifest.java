package dev.skew.serve.cli.scenario;

import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.read.Inputs;
import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.input.InputFiles;
import dev.skew.serve.cli.input.Project;
import dev.skew.serve.cli.input.RuleDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rules and the routing among the inputs of {@code skew init --from}, which a project uses. */
record InitManifest(List<Path> rules, Optional<Path> routing) {

  static InitManifest of(Inputs inputs, List<String> sources, Notes notes) {
    List<Path> rules = new ArrayList<>(lasting(inputs.ruleFiles(), notes));
    for (String source : sources) {
      // A directory of nothing but rules is recorded whole, so that later files count too.
      if (!InitSources.isUrl(source) && Files.isDirectory(Path.of(source))) {
        List<Path> files = RuleDirectory.files(Path.of(source));
        if (!files.isEmpty() && rules.containsAll(files)) {
          rules.removeAll(files);
          rules.add(Path.of(source));
        }
      }
    }
    List<Path> routing = lasting(inputs.routingFiles(), notes);
    routing.stream()
        .skip(1)
        .forEach(
            each -> notes.omit("Alertmanager configurations after the first", each.toString()));
    return new InitManifest(rules, routing.stream().findFirst());
  }

  private static List<Path> lasting(List<String> names, Notes notes) {
    List<Path> files = new ArrayList<>();
    for (String name : names) {
      if (canBeReadAgain(Path.of(name))) {
        files.add(Path.of(name));
      } else {
        notes.omit(
            "Rules and routing that the project lacks; save them as rules.yml or alertmanager.yml"
                + " in plain UTF-8",
            name);
      }
    }
    return files;
  }

  /** A pipe is gone afterward, and other commands read neither gzip nor UTF-16. */
  private static boolean canBeReadAgain(Path file) {
    try {
      return Files.isRegularFile(file)
          && !file.toString().matches("/dev/(stdin|fd/.*)|/proc/.*")
          && !InputFiles.anyText(file).isEmpty();
    } catch (BadInputException e) {
      return false;
    }
  }

  boolean isEmpty() {
    return rules.isEmpty() && routing.isEmpty();
  }

  /** The text for a directory, which need not exist. */
  String text(Path directory) {
    return Project.manifest(
        rules.stream().map(each -> relative(directory, each)).toList(),
        routing.map(each -> relative(directory, each)));
  }

  /** The real path of a directory whose last parts may not exist yet. */
  private static Path real(Path directory) throws IOException {
    Path parent = directory.getParent();
    return parent == null || Files.exists(directory)
        ? directory.toRealPath()
        : real(parent).resolve(directory.getFileName()).normalize();
  }

  /** Keeps symbolic links, unless one makes {@code ..} lead elsewhere. */
  private static Path relative(Path directory, Path file) {
    Path plain =
        directory.toAbsolutePath().normalize().relativize(file.toAbsolutePath().normalize());
    try {
      Path reached = real(directory.toAbsolutePath()).resolve(plain).normalize();
      Path path =
          Files.exists(reached) && Files.isSameFile(reached, file)
              ? plain
              : real(directory.toAbsolutePath()).relativize(file.toRealPath());
      return path.toString().isEmpty() ? Path.of(".") : path;
    } catch (IOException e) {
      throw new BadInputException(file + ": " + InputFiles.reason(file, e));
    }
  }
}
