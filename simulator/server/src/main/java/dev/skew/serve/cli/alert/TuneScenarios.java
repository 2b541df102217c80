package dev.skew.serve.cli.alert;

import dev.skew.alerts.advice.TuningPlan;
import dev.skew.alerts.trial.Experiment;
import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.SeedRange;
import dev.skew.serve.cli.input.AdoptOption;
import dev.skew.serve.cli.input.ModelOption;
import dev.skew.serve.cli.input.ProfileOption;
import dev.skew.serve.cli.input.SystemPlan;
import dev.skew.setup.project.Project;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code tune} that choose what is simulated. */
final class TuneScenarios {
  /** Simulated requests per second from which a map takes many minutes. */
  private static final double HIGH_RATE = 50;

  @Option(
      names = "--system",
      paramLabel = "FILE",
      description =
          "Your own system, as a scenario file or built-in name. Runs faults of the catalogs on it instead of its timeline, and prints the coverage map.")
  private @Nullable Path system;

  @Option(
      names = "--scenario",
      paramLabel = "FILE",
      description =
          "Scenario with the faults to detect: a file or built-in name. Repeatable (default: planned from the metrics that the rules read).")
  private List<Path> files = new ArrayList<>();

  @Option(
      names = "--per-entry",
      description =
          "With --scenario, treat each timeline entry as a fault of its own and run all of them with every seed, as an automatic plan does.")
  private boolean isPerEntry;

  @Option(
      names = "--faults",
      paramLabel = "NAME",
      split = ",",
      description =
          "Run only these faults of the automatic plan or, with --system, those of these components. With --system, all runs every fault of the catalogs that applies.")
  private List<String> faults = new ArrayList<>();

  @Option(
      names = "--save-plan",
      paramLabel = "DIR",
      description = "Write the automatic plan as scenario files.")
  private @Nullable Path directory;

  @Option(names = "--dry-run", description = "List the automatic plan without running it.")
  private boolean isDryRun;

  @Mixin private ProfileOption profile = new ProfileOption();
  @Mixin private AdoptOption adoption = new AdoptOption();
  @Mixin private ModelOption model = new ModelOption();

  /**
   * The user's scenarios, which may be none, and the settings that all runs share.
   *
   * @param system the user's own, with its profile applied
   */
  record Selection(
      List<Experiment> experiments,
      MonitoringProfile profile,
      Model model,
      Optional<ScenarioFile> system) {}

  boolean hasSystem() {
    return system != null;
  }

  /** Takes the files that no option names from a project. */
  void defaultTo(Project project) {
    if (system == null && files.isEmpty()) {
      system = project.system();
    }
    if (!profile.isGiven()) {
      project.profile().ifPresent(profile::select);
    }
  }

  /** Reads a system, and applies the profile to it. */
  ScenarioFile readSystem(Path path, Console console) {
    ScenarioFile file = ScenarioFile.read(path, model.value());
    return new ScenarioFile(file.file(), file.text(), profile.apply(file.asSystem(), console));
  }

  boolean isDryRun() {
    return isDryRun;
  }

  SeedRange defaultSeeds() {
    if (system != null) {
      return new SeedRange(1, TuningPlan.SYSTEM_SEEDS);
    }
    return new SeedRange(1, files.isEmpty() || isPerEntry ? TuningPlan.DEFAULT_SEEDS : 100);
  }

  Selection read(Console console) {
    if (system != null) {
      if (!files.isEmpty() || isPerEntry) {
        throw new BadInputException(
            "--system runs the faults of the catalogs, and --scenario those of a timeline; use one of them");
      }
      ScenarioFile own = readSystem(system, console);
      noteHighLoad(own.scenario(), console);
      return new Selection(
          List.of(), own.scenario().monitoring(), own.scenario().model(), Optional.of(own));
    }
    if (files.isEmpty()) {
      return new Selection(
          List.of(),
          profile.value(),
          Objects.requireNonNullElse(model.value(), Model.DEFAULT),
          Optional.empty());
    }
    if (!faults.isEmpty() || directory != null || isDryRun) {
      throw new BadInputException(
          "--faults, --save-plan and --dry-run apply to the automatic plan; remove --scenario");
    }
    List<Experiment> experiments = new ArrayList<>();
    for (Path file : files) {
      Scenario scenario = profile.apply(ScenarioFile.read(file, model.value()).scenario(), console);
      Experiment experiment =
          isPerEntry ? Experiment.byEntry(scenario) : Experiment.byClass(scenario);
      if (experiment.faults().isEmpty()) {
        throw new BadInputException(file + ": " + experiment.whyNoFaults());
      }
      for (Experiment earlier : experiments) {
        requireCompatible(file, scenario, earlier.scenario());
      }
      experiments.add(experiment);
    }
    Scenario first = experiments.get(0).scenario();
    return new Selection(experiments, first.monitoring(), first.model(), Optional.empty());
  }

  private static void noteHighLoad(Scenario system, Console console) {
    for (Workload each : system.workloads()) {
      if (each.arrival() instanceof Workload.Arrival.Open open
          && open.perSecond() / open.weight() > HIGH_RATE) {
        console.note(
            "every run simulates all %s of the workload %s; add sample: 10/s to it for a faster map"
                .formatted(Units.rate(open.perSecond() / open.weight()), each.name()));
      }
    }
  }

  private static void requireCompatible(Path file, Scenario scenario, Scenario earlier) {
    if (scenario.name().equals(earlier.name())) {
      throw new BadInputException(
          file + ": another scenario is also named " + scenario.name() + "; rename one");
    }
    if (!scenario.model().equals(earlier.model())
        || !scenario.monitoring().equals(earlier.monitoring())) {
      throw new BadInputException(
          "%s: its model or monitoring profile differs from that of %s; set one for all with --model or --profile"
              .formatted(file, earlier.name()));
    }
  }

  /** The automatic plan, saved if requested; empty if the user gave scenarios. */
  Optional<TuningPlan> plan(
      Selection selection, RuleSet ruleSet, Optional<RuleSet> against, Console console) {
    if (!files.isEmpty()) {
      return Optional.empty();
    }
    TuningPlan plan =
        selection
            .system()
            .map(own -> SystemPlan.of(own, own.scenario(), ruleSet, against, adoption.adopts()))
            .orElseGet(
                () ->
                    TuningPlan.of(
                        ruleSet,
                        against,
                        selection.profile(),
                        selection.model(),
                        adoption.adopts()));
    try {
      plan = plan.only(faults);
    } catch (IllegalArgumentException e) {
      throw new BadInputException("--faults: " + e.getMessage());
    }
    if (directory != null) {
      TuneExport.into(directory).write(plan, profile.argument(), console);
    }
    return Optional.of(plan);
  }

  TuningPlan earlierPlan(ScenarioFile earlier, RuleSet ruleSet) {
    return SystemPlan.of(earlier, earlier.scenario(), ruleSet, Optional.empty(), adoption.adopts());
  }

  /** Whether an option chooses the system, its scenarios or their monitoring. */
  boolean overridesProject() {
    return system != null
        || !files.isEmpty()
        || isPerEntry
        || profile.isGiven()
        || !adoption.adopts()
        || model.value() != null;
  }

  /** The system and its profile with a leading space, as other commands take them. */
  String systemArguments() {
    return " " + DisplayText.quoted(String.valueOf(system)) + profile.argument() + model.argument();
  }

  /** The options with a leading space, for printed commands. */
  String arguments() {
    return files.stream()
            .map(file -> " --scenario " + DisplayText.quoted(file.toString()))
            .collect(Collectors.joining())
        + (system == null ? "" : " --system " + DisplayText.quoted(system.toString()))
        + (isPerEntry ? " --per-entry" : "")
        + (faults.isEmpty() ? "" : " --faults " + String.join(",", faults))
        + profile.argument()
        + adoption.argument()
        + model.argument();
  }
}
