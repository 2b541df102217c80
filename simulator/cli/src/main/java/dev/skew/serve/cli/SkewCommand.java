package dev.skew.serve.cli;

import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.help.CommandOverview;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The root command. */
@Command(
    name = "skew",
    description =
        "Skew is a deterministic simulation of a distributed system: clocks that drift, "
            + "links that lose packets, quorums and leader elections.")
final class SkewCommand implements Callable<Integer> {

  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "--debug",
      scope = CommandLine.ScopeType.INHERIT,
      description = "Print the stack trace of an internal error.")
  private boolean debug;

  boolean isDebug() {
    return debug;
  }

  /** Shows where to start. It fails, so that a script that omits the command does not pass. */
  @Override
  public Integer call() {
    CommandLine root = Objects.requireNonNull(spec).commandLine();
    CommandOverview.brief(root.getHelp()).lines().forEach(root.getOut()::println);
    return ExitCode.BAD_INPUT;
  }
}
