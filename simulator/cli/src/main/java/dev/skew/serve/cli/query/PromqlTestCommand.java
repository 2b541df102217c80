package dev.skew.serve.cli.query;

import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlScript;
import dev.skew.observe.promql.PromqlScriptReport;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.help.Example;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs scripts in Prometheus's promqltest format against the PromQL engine. */
@Command(
    name = "promql-test",
    description = {
      "Run PromQL conformance test scripts against Skew's query engine.",
      "",
      "Scripts use the Prometheus promqltest format. Each instant query is also checked at five"
          + " other times with its selectors pinned by @, and in the middle of a range query."
          + " Native histograms and experimental functions are skipped and counted; annotations"
          + " (expect warn, expect info) are not compared."
    })
@Example(
    purpose = "Run a script in a checkout of Prometheus",
    line = "skew promql-test promql/promqltest/testdata/literals.test")
public final class PromqlTestCommand extends CliCommand {

  @Parameters(paramLabel = "FILE", arity = "1..*", description = "Test scripts.")
  private List<Path> files = List.of();

  @Option(
      names = "--mode",
      paramLabel = "2|3",
      defaultValue = "3",
      description = "PromQL semantics: Prometheus 2.42 or 3 (default: ${DEFAULT-VALUE}).")
  private Mode mode = Mode.V3;

  @Override
  public Integer call() {
    List<PromqlScript> scripts = read();
    int evaluations = 0;
    int conforming = 0;
    Map<String, Integer> skipped = new TreeMap<>();
    for (PromqlScript script : scripts) {
      PromqlScriptReport report = script.run();
      report.failures().forEach(console::println);
      evaluations += report.evaluations();
      conforming += report.conforming();
      report.skipped().forEach((feature, count) -> skipped.merge(feature, count, Integer::sum));
    }
    skipped.forEach((feature, count) -> console.println("skipped " + count + ": " + feature));
    console.println(conforming + " of " + evaluations + " evaluations conform");
    return conforming == evaluations ? ExitCode.MET : ExitCode.FAILED;
  }

  private List<PromqlScript> read() {
    List<PromqlScript> scripts = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (Path file : files) {
      try {
        scripts.add(PromqlScript.read(file.toString(), InputFiles.scriptText(file), mode));
      } catch (BadInputException e) {
        problems.addAll(e.problems());
      } catch (IllegalArgumentException e) {
        problems.add(String.valueOf(e.getMessage()));
      }
    }
    if (!problems.isEmpty()) {
      throw new BadInputException(problems);
    }
    return scripts;
  }
}
