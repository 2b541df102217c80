package dev.skew.serve.cli;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.tune.BetterFile;
import dev.skew.rehearse.tune.Outcome;
import dev.skew.rehearse.tune.Rehearsal;
import dev.skew.rehearse.tune.Requirement;
import dev.skew.rehearse.tune.RuleBook;
import dev.skew.rehearse.tune.Study;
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
      "Say whom alert rules would wake, when, and in vain; and what to write instead.",
      "",
      "Every seed is lived through with one fault of the scenario, which take turns, and again"
          + " without any. Other thresholds and holds are tried on the first half of the seeds; what"
          + " is recommended was better on the second half as well."
    })
final class TuneCommand implements Callable<Integer> {

  private static final int JOBS_MAX = 256;

  private final Services services;
  private final Console console;

  @Parameters(paramLabel = "RULES", description = "A rule file of Prometheus.")
  private Path rules = Path.of("");

  @Option(
      names = "--scenario",
      paramLabel = "FILE",
      required = true,
      description = "What can go wrong.")
  private Path scenario = Path.of("");

  @Option(
      names = "--seeds",
      paramLabel = "A..B",
      converter = SeedRange.Converter.class,
      defaultValue = "1..100",
      description = "Live through these futures, two at least; ${DEFAULT-VALUE} unless told.")
  private SeedRange seeds = new SeedRange(1, 100);

  @Option(
      names = "--quiet-seeds",
      paramLabel = "A..B",
      converter = SeedRange.Converter.class,
      description = "More futures in which nothing goes wrong, beyond those of --seeds.")
  private @Nullable SeedRange quietSeeds;

  @Option(
      names = "--against",
      paramLabel = "OLD",
      description = "An older version of the rules, to say what has changed.")
  private @Nullable Path against;

  @Option(
      names = {"--alertmanager", "--routing"},
      paramLabel = "FILE",
      description =
          "An Alertmanager configuration. With it --require judges what people are told, with all"
              + " delays of the Alertmanager, and not when alerts fire.")
  private @Nullable Path routing;

  @Option(
      names = "--require",
      paramLabel = "LIST",
      converter = Requirements.class,
      description =
          "What all rules together must achieve, such as"
              + " recall>=0.95,p95-delay<=2m,false-pages<=1/week; else the exit code is 1.")
  private List<Requirement> requirements = List.of();

  @Option(
      names = "--write",
      paramLabel = "FILE",
      description =
          "Write the rules there as they should be: with all that is recommended, and else as they"
              + " are.")
  private @Nullable Path better;

  @Option(
      names = "--report",
      paramLabel = "FILE.html",
      description = "Write a page with plots there, whatever the --format.")
  private @Nullable Path page;

  @Option(
      names = "--export",
      paramLabel = "DIR",
      description =
          "Write the first run of each mistake there: a test for promtool test rules, and the"
              + " telemetry as OpenMetrics.")
  private @Nullable Path export;

  @Option(
      names = "--jobs",
      paramLabel = "J",
      description = "Runs at a time; all processors unless told.")
  private @Nullable Integer jobs;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "text",
      description = "The report as text, json, html or junit; ${DEFAULT-VALUE} unless told.")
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
    Rehearsal rehearsal =
        new Rehearsal(
            services.runner(),
            ScenarioFile.read(scenario, services.parser(), model.value()).scenario());
    if (rehearsal.faults().isEmpty()) {
      throw new BadInputException(
          scenario + ": has no fault in its timeline, so that there is nothing to find");
    }
    TuneExport target = export == null ? null : TuneExport.into(export);
    Tuning tuning = live(rehearsal, new Study(book, old));
    TuneReport report = TuneReport.of(file, tuning, requirements, routing != null);
    format.write(report, console);
    writeFiles(report, text);
    if (target != null) {
      target.write(
          tuning,
          rehearsal,
          new RuleFiles(List.of(rules), file.groups(), rehearsal.scenario().model()),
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
          better + ": not written, since the form of " + rules + " leaves no room for changes");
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
            "%nThe better rules are in %s. To check them on fresh seeds:%n"
                + "  ./skew tune %s --against %s --scenario %s%s --seeds %d..%d%n",
            file,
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
      throw new BadInputException(option + " " + file + ": there is no such folder");
    }
  }

  private void requirePossible() throws BadInputException {
    requireFolderOf("--write", better);
    requireFolderOf("--report", page);
    if (jobs != null && (jobs < 1 || jobs > JOBS_MAX)) {
      throw new BadInputException("--jobs must lie in 1.." + JOBS_MAX + ", got " + jobs);
    }
    if (format == TuneFormat.JUNIT && requirements.isEmpty()) {
      throw new BadInputException("--format junit tells whether --require is met; add it");
    }
    if (seeds.count() < 2) {
      throw new BadInputException(
          "--seeds: better rules are chosen on one half and proved on the other; write 1..100");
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

  private Tuning live(Rehearsal rehearsal, Study study)
      throws Sweep.RunFailedException, InterruptedException {
    Seeds halves = Seeds.of(seeds.first(), seeds.last());
    long quiet = quietSeeds == null ? 0 : quietSeeds.count();
    StudyProgress progress =
        new StudyProgress(
            console, Math.toIntExact(seeds.count() + quiet), "seed", services.wallNanos());
    progress.show();
    live(new SeedRange(halves.first(), halves.lastOfChoice()), rehearsal, study, progress);
    study.choose();
    live(new SeedRange(halves.lastOfChoice() + 1, halves.last()), rehearsal, study, progress);
    if (quietSeeds != null) {
      List<RuleBook> books = study.books();
      sweep(quietSeeds, seed -> List.of(rehearsal.quiet(seed, books)), study, progress);
    }
    console.clearLive();
    return study.tuning(rehearsal.scenario().name(), halves);
  }

  private void live(SeedRange range, Rehearsal rehearsal, Study study, StudyProgress progress)
      throws Sweep.RunFailedException, InterruptedException {
    List<RuleBook> books = study.books();
    sweep(range, seed -> rehearsal.withAndWithout(seed, books), study, progress);
  }

  private void sweep(
      SeedRange range, LongFunction<List<Outcome>> run, Study study, StudyProgress progress)
      throws Sweep.RunFailedException, InterruptedException {
    int wanted = jobs == null ? Runtime.getRuntime().availableProcessors() : jobs;
    new Sweep(range, (int) Math.min(wanted, range.count()))
        .run(
            run,
            outcomes -> {
              outcomes.forEach(study::add);
              progress.onDone("");
              return true;
            });
  }
}
