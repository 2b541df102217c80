package dev.skew.serve.cli.input;

import dev.skew.kernel.text.ControlCharacters;
import dev.skew.project.Project;
import dev.skew.runs.input.InputFiles;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Services;
import java.nio.file.Files;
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

  /** The project whose manifest has this scenario as its system. */
  public Optional<Project> describing(Path scenario, Services services) {
    Path file = scenario.toAbsolutePath().normalize();
    return Files.isRegularFile(file) && Files.exists(services.directory().resolve(Project.MANIFEST))
        ? find(services).filter(each -> each.system().toAbsolutePath().normalize().equals(file))
        : Optional.empty();
  }

  /** The option with a leading space, for printed commands; empty if it was not given. */
  public String argument() {
    return isIgnored ? " --no-project" : "";
  }

  /** Says which files of a project a command uses, if any. */
  public static void announce(List<Path> files, Console console) {
    if (!files.isEmpty()) {
      console.note(
          ControlCharacters.toSpaces(
              "using this project's %s; --no-project ignores it"
                  .formatted(InputFiles.listing(files))));
    }
  }
}
