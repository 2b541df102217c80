package dev.skew.serve.cli;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.tune.BetterFile;
import dev.skew.rehearse.tune.Outcome;
import dev.skew.rehearse.tune.Experiment;
import dev.skew.rehearse.tune.Trial;
import dev.skew.rehearse.tune.Requirement;
import dev.skew.rehearse.tune.RuleBook;
import dev.skew.rehearse.tune.Tuner;
import dev.skew.rehearse.tune.Tuning;
import dev.skew.rehearse.tune.Tuning.Seeds;
import dev.skew.rehearse.tune.TuningPage;
import dev.skew.serve.result.TuneReport;
import dev.skew.serve.result.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Judges alert rules by many futures, and looks for better ones. */
@Command(
    name = "tune",
    description = {
      "Evaluate alert rules against simulated faults and recommend changes.",
      "",
      "Reports recall, time to detect and false positives. Each seed runs once with"
          + " one of the scenario's faults, in rotation, and once with no fault. "
          + "Thresholds and 'for' durations are selected on the first half of the seeds "
          + "and validated on the second half."
    })
final class TuneCommand implements Callable<Integer> {

  private static final int JOBS_MAX = 256;

  private final Services services;
  private final Console console;

  @Parameters(paramLabel = "RULES", description = "Prometheus rule file or built-in name.")
  private Path rules = Path.of("");

  @Option(
      names = "--scenario",
      paramLabel = "FILE",
      required = true,
      description = "Scenario with the faults to detect: a file or built-in name.")
  private Path scenario = Path.of("");

  @Option(
      names = "--seeds",
      paramLabel = "A..B",
      converter = SeedRange.Converter.class,
      defaultValue = "1..100",
      description = "Seed range, at least two seeds (default: ${DEFAULT-VALUE}).")
  private SeedRange seeds = new SeedRange(1, 100);

  @Option(
      names = "--quiet-seeds",
      paramLabel = "A..B",
      converter = SeedRange.Converter.class,
      description = "Additional seeds to run with no fault, to refine the false positive rate.")
  private @Nullable SeedRange quietSeeds;

  @Option(
      names = "--against",
      paramLabel = "RULES",
      description = "Baseline rules to compare with on the same seeds.")
  private @Nullable Path against;

  @Option(
      names = {"--alertmanager", "--routing"},
      paramLabel = "FILE",
      description =
          "Alertmanager configuration. Makes --require apply to notifications, "
              + "including Alertmanager delays, instead of firing alerts.")
  private @Nullable Path routing;

  @Option(
      names = "--require",
      paramLabel = "LIST",
      converter = Requirements.class,
      description =
          "Exit 1 unless the rule file meets these requirements, such as "
              + "recall>=0.95,p95-delay<=2m,false-pages<=1/week.")
  private List<Requirement> requirements = List.of();

  @Option(
      names = "--write",
      paramLabel = "FILE",
      description = "Write a copy of the rule file with the recommendations applied.")
  private @Nullable Path better;

  @Option(
      names = "--report",
      paramLabel = "FILE.html",
      description = "Also write an HTML report with charts.")
  private @Nullable Path page;

  @Option(
      names = "--export",
      paramLabel = "DIR",
      description =
          "Export the first miss of each fault and the first false positive as promtool"
              + " rule tests and OpenMetrics files.")
  private @Nullable Path export;

  @Option(
      names = "--jobs",
      paramLabel = "N",
      description = "Parallel runs (default: number of CPUs).")
  private @Nullable Integer jobs;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "text",
      description = "Output format: text, json, html or junit (default: ${DEFAULT-VALUE}).")
  private TuneFormat format = TuneFormat.TEXT;

  @Mixin private ModelOption model = new ModelOption();

  TuneCommand(Services services, Console console) {
    this.services = services;
    this.console = console;
  }

  /** Reads the list of {@code --require}. */
  static final class Requirements implements ITypeConverter<List<Requirement>> {

    @Override
    public List<Requirement> convert(String text) {
      try {
        return Requirement.parse(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }

  @Override
  public Integer call() throws Exception {
    requirePossible();
    String text = InputFiles.ruleText(rules);
    RuleFile file = read(rules, text);
    Routing whoIsTold = RuleFiles.routing(routing);
    RuleBook book = book(file, whoIsTold);
    Optional<RuleBook> old =
        against == null
            ? Optional.empty()
            : Optional.of(book(read(against, InputFiles.ruleText(against)), whoIsTold));
    Experiment rehearsal =
        Experiment.byClass(
            ScenarioFile.read(scenario, services.parser(), model.value()).scenario());
    if (rehearsal.faults().isEmpty()) {
      throw new BadInputException(scenario + ": no faults to detect; add a fault to the timeline");
    }
    TuneExport target = export == null ? null : TuneExport.into(export);
    Tuner.Setup setup = Tuner.Setup.of(book, List.of(rehearsal), Seeds.of(seeds.first(), seeds.last()));
    setup = old.map(setup::against).orElse(setup);
    setup = quietSeeds == null ? setup : setup.quietSeeds(quietSeeds.first(), quietSeeds.last());
    Tuning tuning = run(new Tuner(services.runner(), setup));
    TuneReport report = TuneReport.of(file, tuning, requirements, routing != null);
    format.write(report, console);
    writeFiles(report, text);
    if (target != null) {
      target.write(
          tuning,
          services.runner(),
          new RuleFiles(
              List.of(InputFiles.locate(rules, BuiltIns.Kind.RULES)),
              file.groups(),
              rehearsal.scenario().model()),
          console);
    }
    return report.isMet() ? ExitCode.MET : ExitCode.FAILED;
  }

  private void writeFiles(TuneReport report, String text) throws BadInputException {
    if (page != null) {
      write(page, TuningPage.of(report.file(), report.tuning(), report.judged()));
    }
    if (better == null) {
      return;
    }
    try {
      write(better, BetterFile.of(rules.toString(), text, report.tuning()));
    } catch (BadFileException e) {
      throw new BadInputException(
          better
              + ": not written: cannot edit the YAML layout of "
              + rules
              + "; apply the recommendations manually");
    }
    if (format == TuneFormat.TEXT) {
      sayHowToCheck(better);
    }
  }

  private static void write(Path file, String text) throws BadInputException {
    try {
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new BadInputException(file + ": " + InputFiles.reason(file, e));
    }
  }

  /** What is claimed can be tried on futures that nobody has seen, with the two files. */
  private void sayHowToCheck(Path file) {
    console
        .out()
        .printf(
            "%nRecommended rules written to %s. To validate them on new seeds:%n  %s "
                + "tune %s --against %s --scenario %s%s --seeds %d..%d%n",
            file,
            services.program(),
            Words.quoted(file.toString()),
            Words.quoted(rules.toString()),
            Words.quoted(scenario.toString()),
            model.argument(),
            seeds.last() + 1,
            seeds.last() + seeds.count());
  }

  /** Before the runs, so that a bad path costs nothing. */
  private static void requireFolderOf(String option, @Nullable Path file) throws BadInputException {
    Path folder = file == null ? null : file.toAbsolutePath().normalize().getParent();
    if (file != null && (folder == null || !Files.isDirectory(folder))) {
      throw new BadInputException(option + " " + file + ": directory does not exist");
    }
  }

  private void requirePossible() throws BadInputException {
    requireFolderOf("--write", better);
    requireFolderOf("--report", page);
    if (jobs != null && (jobs < 1 || jobs > JOBS_MAX)) {
      throw new BadInputException("--jobs must be between 1 and " + JOBS_MAX + ", got " + jobs);
    }
    if (format == TuneFormat.JUNIT && requirements.isEmpty()) {
      throw new BadInputException("--format junit requires --require");
    }
    if (seeds.count() < 2) {
      throw new BadInputException(
          "--seeds: at least two seeds are required, one half to select settings and "
              + "one to validate them; use a range such as 1..100");
    }
  }

  private static RuleFile read(Path file, String text) throws BadInputException {
    try {
      return RuleFile.read(file.toString(), text, RuleFile.Dialect.DEFAULT);
    } catch (BadFileException e) {
      throw new BadInputException(e.problems().stream().map(Object::toString).toList());
    }
  }

  private static RuleBook book(RuleFile file, Routing routing) throws BadInputException {
    try {
      return RuleBook.of(file, routing);
    } catch (BadFileException e) {
      throw new BadInputException(e.problems().stream().map(Object::toString).toList());
    }
  }

  private Tuning run(Tuner tuner) throws Sweep.RunFailedException, InterruptedException {
    StudyProgress progress = new StudyProgress(console, tuner.runs(), "run", services.wallNanos());
    progress.show();
    while (tuner.done() < tuner.runs()) {
      List<Trial> batch = tuner.next();
      new Sweep(new SeedRange(0, batch.size() - 1), jobs == null ? Runtime.getRuntime().availableProcessors() : jobs)
          .run(i -> tuner.run(batch.get((int) i)), outcome -> { tuner.add(outcome); progress.onDone(""); return true; });
    }
    console.clearLive();
    return tuner.tuning();
  }
}
