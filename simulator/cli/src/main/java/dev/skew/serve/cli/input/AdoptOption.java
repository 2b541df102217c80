package dev.skew.serve.cli.input;

import picocli.CommandLine.Option;

/** The {@code --no-adopt} option. */
public final class AdoptOption {
  @Option(
      names = "--no-adopt",
      description =
          "Do not give the simulation the namespaces, jobs and metrics that your rules "
              + "select; use only the names in the profile.")
  private boolean isOff;

  public boolean adopts() {
    return !isOff;
  }
}
