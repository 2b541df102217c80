package dev.skew.serve.cli.input;

import dev.skew.project.Project;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Services;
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

  /** The project of a command that needs none, and therefore ignores an invalid one. */
  public Optional<Project> findValid(Services services) {
    return isIgnored ? Optional.empty() : Project.findValid(services.directory());
  }

  /** The option with a leading space, for printed commands; empty if it was not given. */
  public String argument() {
    return isIgnored ? " --no-project" : "";
  }
}
