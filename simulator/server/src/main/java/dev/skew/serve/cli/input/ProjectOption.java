package dev.skew.serve.cli.input;

import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Services;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The {@code --no-project} option of the commands that also run without a project. */
public final class ProjectOption {
  @Option(
      names = "--no-project",
      description = "Ignore the project that skew init wrote to the working directory.")
  private boolean isIgnored;

  public Optional<Project> find(Services services) {
    return isIgnored ? Optional.empty() : Project.find(services.directory());
  }

  /** Says which files of a project a command uses, if any. */
  public static void announce(List<Path> files, Console console) {
    if (!files.isEmpty()) {
      console.note(
          Console.printable(
              "using this project's %s; --no-project ignores it"
                  .formatted(RuleDirectory.listing(files))));
    }
  }
}
