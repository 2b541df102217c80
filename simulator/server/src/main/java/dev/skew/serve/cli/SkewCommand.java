package dev.skew.serve.cli;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The root command. */
@Command(
    name = "skew",
    description = {
      "A deterministic sandbox of a distributed system.",
      "",
      "Inject faults into a simulated cluster in virtual time, inspect its telemetry, and"
          + " reproduce any run from its seed."
    },
    footer = {
      "",
      "Get started: skew run truth-crisis, skew train, skew list, skew serve.",
      "Exit codes: 0 passed, 1 an expectation or a check failed, 2 bad input, 3 internal error."
    })
final class SkewCommand implements Runnable {

  @Spec private @org.jspecify.annotations.Nullable CommandSpec spec;

  @Option(
      names = "--debug",
      scope = CommandLine.ScopeType.INHERIT,
      description = "Print the stack trace of an internal error.")
  private boolean debug;

  boolean isDebug() {
    return debug;
  }

  @Override
  public void run() {
    if (spec != null) {
      throw new ParameterException(spec.commandLine(), "Missing command");
    }
  }
}
