package dev.skew.serve.cli.assess;

import dev.skew.alerts.ledger.ConflictCounter;
import dev.skew.alerts.ledger.ConflictCounts;
import dev.skew.alerts.ledger.Decision;
import dev.skew.alerts.ledger.Ledger;
import dev.skew.alerts.ledger.LedgerJson;
import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.BuiltIns;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.SeedRange;
import dev.skew.serve.cli.console.TextOrJson;
import dev.skew.serve.cli.input.ModelOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
public final class DebtCommand extends CliCommand {

  @Parameters(paramLabel = "FILE", description = "Decision file or built-in name.")
  private Path file = Path.of("");

  @Option(
      names = "--seeds",
      paramLabel = "A..B",
      defaultValue = "1..10",
      description = "Seed range, at least two seeds (default: ${DEFAULT-VALUE}).")
  private SeedRange seeds = new SeedRange(1, 10);

  @Mixin private ModelOption model = new ModelOption();

  @Mixin private TextOrJson format = new TextOrJson();

  @Override
  public Integer call() throws BadFileException {
    if (seeds.count() < 2) {
      throw new BadInputException(
          "--seeds: a confidence interval requires at least two seeds, such as 1..10");
    }
    Ledger ledger = ledger();
    if (format.isJson()) {
      console.printJson(json -> LedgerJson.write(json, ledger));
    } else {
      new DebtText(console).write(ledger);
    }
    return ExitCode.MET;
  }

  private Ledger ledger() throws BadFileException {
    try {
      Decision decision =
          Decision.read(file.toString(), InputFiles.text(file, EntryKind.DECISION, "a decision"));
      Path workload = workload(decision);
      String text = InputFiles.scenarioText(workload);
      Scenario without = ScenarioFile.parse(workload.toString(), text, model.value());
      Scenario with =
          ScenarioFile.parse(
              workload + " with the decision",
              decision.applyTo(workload.toString(), text),
              without.model());
      return Ledger.of(
          decision,
          without.duration(),
          measureCosts("without", without),
          measureCosts("with", with));
    } finally {
      console.clearLive();
    }
  }

  /** A copy of a built-in decision still finds its scenario, as it does on a server. */
  private Path workload(Decision decision) {
    String name = decision.scenario();
    Path sibling = InputFiles.locate(file, EntryKind.DECISION).resolveSibling(name);
    if (Files.exists(sibling)) {
      return sibling;
    }
    String builtIn = name.replaceFirst("^(.+)\\.yaml$", "debt/$1");
    return BuiltIns.find(builtIn, List.of(EntryKind.SCENARIO)).orElse(sibling);
  }

  private List<ConflictCounts> measureCosts(String side, Scenario scenario) {
    List<ConflictCounts> costs = new ArrayList<>();
    for (long seed = seeds.first(); seed <= seeds.last(); seed++) {
      console.live("%s the decision, seed %d of %s".formatted(side, seed, seeds.last()));
      ConflictCounter tally = new ConflictCounter();
      Report report = services.runner().run(RunRequest.of(scenario, seed), tally);
      if (report.virtualNanos() < scenario.duration().toNanos()) {
        throw new BadInputException(
            ("%s the decision, seed %d stopped on an invariant violation at %s; list the "
                    + "violation under expect in the scenario")
                .formatted(side, seed, DisplayText.clock(report.virtualNanos())));
      }
      costs.add(tally.counts(report));
    }
    return costs;
  }
}
