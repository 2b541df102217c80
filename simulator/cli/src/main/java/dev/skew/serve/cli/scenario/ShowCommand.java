package dev.skew.serve.cli.scenario;

import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.catalog.ScenarioBase;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.BuiltIns;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.help.Example;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints a built-in file. */
@Command(
    name = "show",
    description = {
      "Print a built-in scenario, rule file or other file.",
      "",
      "The file goes to standard output. skew list shows the names."
    })
@Example(purpose = "Copy a scenario to edit it", line = "skew show shop > shop.yaml")
public final class ShowCommand extends CliCommand {

  @Parameters(paramLabel = "NAME", description = "A name from skew list.")
  private String name = "";

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      description =
          "scenario, rules, rule-tests, profile, runbook, decision, script or timeline (default:"
              + " the first of these that has the name).")
  private @Nullable String kind;

  @Override
  public Integer call() throws IOException {
    List<EntryKind> kinds =
        kind == null
            ? BuiltIns.KINDS
            : List.of(BuiltIns.parseKind(kind, "--kind: ", BuiltIns.labels()));
    Optional<Path> file = BuiltIns.find(name, kinds);
    if (file.isEmpty()) {
      String hint =
          BuiltIns.suggest(name, kinds)
              .map(nearest -> "did you mean " + nearest + "?")
              .orElse("see skew list all");
      throw new BadInputException(name + ": no such built-in; " + hint);
    }
    // The base of a scenario is included, so that a saved copy works on its own.
    console
        .out()
        .write(
            ScenarioBase.complete(file.get(), Files.readString(file.get()))
                .getBytes(StandardCharsets.UTF_8));
    return ExitCode.MET;
  }
}
