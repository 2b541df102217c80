package dev.skew.serve.cli.assess;

import dev.skew.alerts.DebtJob;
import dev.skew.alerts.DebtReport;
import dev.skew.alerts.DebtRequest;
import dev.skew.alerts.ledger.Decision;
import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.runs.input.BuiltIns;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.job.OptionStyle;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.LocalJob;
import dev.skew.serve.cli.console.SeedRange;
import dev.skew.serve.cli.console.TextOrJson;
import dev.skew.serve.cli.console.Threads;
import dev.skew.serve.cli.help.Example;
import dev.skew.serve.cli.input.ModelOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Estimates the cost of a decision that trades consistency for speed. */
@Command(
    name = "debt",
    description = {
      "Estimate the cost of a design decision that weakens consistency.",
      "",
      "Runs the same workload and seeds with and without the decision. Reports "
          + "conflicts, manual fixes, lost updates and their cost per day, with 95 %% "
          + "confidence intervals."
    })
@Example(purpose = "Price a built-in decision", line = "skew debt carts-last-write-wins")
public final class DebtCommand extends CliCommand {

  @Parameters(paramLabel = "FILE", description = "Decision file or built-in name.")
  private Path file = Path.of("");

  @Option(
      names = "--seeds",
      paramLabel = "A..B",
      defaultValue = "1.." + DebtRequest.DEFAULT_SEED_COUNT,
      description = "Seed range, at least two seeds (default: ${DEFAULT-VALUE}).")
  private SeedRange seeds = new SeedRange(1, DebtRequest.DEFAULT_SEED_COUNT);

  @Mixin private ModelOption model = new ModelOption();

  @Mixin private TextOrJson format = new TextOrJson();

  @Override
  public Integer call() throws BadFileException {
    DebtRequest request = request();
    DebtReport report;
    try (LocalJob local = new LocalJob(services, console, Threads.onePerCpu())) {
      report = DebtJob.run(request, local.context());
    }
    if (format.isJson()) {
      console.printJson(report::writeTo);
    } else {
      report.print(console.printer());
    }
    return ExitCode.MET;
  }

  private DebtRequest request() throws BadFileException {
    Decision decision =
        Decision.read(file.toString(), InputFiles.text(file, EntryKind.DECISION, "a decision"));
    ScenarioFile workload = ScenarioFile.read(workload(decision), model.value());
    return DebtRequest.of(decision, workload, seeds.first(), seeds.last(), OptionStyle.FLAGS);
  }

  /** A copy of a built-in decision still finds its scenario, as it does on a server. */
  private Path workload(Decision decision) {
    String name = decision.scenario();
    Path sibling = InputFiles.locate(file, EntryKind.DECISION).resolveSibling(name);
    if (Files.exists(sibling)) {
      return sibling;
    }
    List<EntryKind> kinds = List.of(EntryKind.SCENARIO);
    return BuiltIns.find(decision.builtInScenario(), kinds)
        .or(() -> BuiltIns.find(name, kinds))
        .orElse(sibling);
  }
}
