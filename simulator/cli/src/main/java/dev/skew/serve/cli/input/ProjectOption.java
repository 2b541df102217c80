package dev.skew.serve.cli.input;

import dev.skew.project.NamedFiles;
import dev.skew.project.Project;
import dev.skew.project.TeamFiles;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Services;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The {@code --no-project} option of the commands that also run without a project. */
public final class ProjectOption {
  @Option(
      names = "--no-project",
      description = "Ignore the project that skew init wrote to the working directory.")
  private boolean isIgnored;

  public boolean isIgnored() {
    return isIgnored;
  }

  public Optional<Project> find(Services services) {
    return isIgnored ? Optional.empty() : Project.find(services.directory());
  }

  /** The project of a command that has no other input, which is reported as missing otherwise. */
  public Project require(Services services, String missing) {
    if (isIgnored) {
      throw new BadInputException(missing + ", or remove --no-project");
    }
    return Project.require(services.directory(), missing);
  }

  /** The project whose system is this scenario. The command needs none, so it may be invalid. */
  public Optional<Project> describing(Path scenario, Services services) {
    try {
      return find(services).filter(each -> each.hasSystem(scenario));
    } catch (BadInputException invalid) {
      return Optional.empty();
    }
  }

  /** Only the named files, with the audit and the pagers of the project that they belong to. */
  public TeamFiles beside(Services services, NamedFiles named) {
    return isIgnored
        ? TeamFiles.beside(Optional.empty(), named)
        : TeamFiles.beside(services.directory(), named);
  }

  /** The option with a leading space, for printed commands; empty if it was not given. */
  public String argument() {
    return isIgnored ? " --no-project" : "";
  }
}
