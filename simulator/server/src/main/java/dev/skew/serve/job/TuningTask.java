package dev.skew.serve.job;

import dev.skew.alerts.TuneJob;
import dev.skew.alerts.TuneListener;
import dev.skew.alerts.TuneTarget;
import dev.skew.alerts.advice.Tuning;
import dev.skew.alerts.context.JobContext;
import dev.skew.alerts.coverage.Failure;
import dev.skew.alerts.coverage.Harm;
import dev.skew.alerts.report.MapText;
import dev.skew.alerts.report.RuleFileUpdater;
import dev.skew.alerts.report.TuneReport;
import dev.skew.alerts.report.TuneSections;
import dev.skew.alerts.reproduce.HistoryExport;
import dev.skew.alerts.reproduce.MistakeArchive;
import dev.skew.alerts.reproduce.MistakeExport;
import dev.skew.alerts.reproduce.Reproductions;
import dev.skew.alerts.text.Printer;
import dev.skew.alerts.text.TuneFormat;
import dev.skew.alerts.trial.RunCache;
import dev.skew.alerts.trial.TuningTrial;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RuleSource;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A tuning on a server, and its status document. */
public final class TuningTask extends ComputeTask implements TuneListener {
  /** An export is stored with the status, so it gets no more runs once it has this size. */
  private static final int FULL_EXPORT_BYTES = 8 << 20;

  /**
   * What a request asks of the server besides the report.
   *
   * @param ruleFiles to which the recommendations are applied; empty for the built-in rules
   * @param format of an additional copy of the report
   * @param exports whether the status includes the files that reproduce the mistakes
   */
  public record Options(
      List<RuleSource> ruleFiles,
      boolean usesCache,
      Optional<TuneFormat> format,
      boolean isDetailed,
      boolean exports) {}

  /**
   * What a status shows of the runs so far.
   *
   * @param seedsDone in proportion to the number of seeds; never falls, although {@code runs} can
   *     grow
   * @param gaps those that are final, the most harmful first
   */
  private record Counts(int runs, int runsDone, long seedsDone, List<Gap> gaps) {}

  private record Gap(String name, double share, String harm) {
    static Gap of(Failure failure) {
      Harm harm = failure.harm();
      return new Gap(failure.name(), Math.round(harm.share() * 1e4) / 1e4, MapText.harm(harm));
    }
  }

  private final TuneJob job;
  private final Options options;
  private final Map<String, String> scenarioTexts;
  private final long seeds;
  private volatile Counts counts;

  /** Throws a {@link BadInputException} if there is nothing to tune. */
  public TuningTask(
      String id, JobOrder order, JobResources resources, TuneJob job, Options options) {
    super(name(id), "skew.job-dispatcher", id, order, resources);
    this.job = job;
    this.options = options;
    this.scenarioTexts = job.scenarioTexts();
    this.seeds = job.request().seeds().last() - job.request().seeds().first() + 1;
    this.counts = new Counts(job.initialRuns(), 0, 0, List.of());
  }

  public static String name(String id) {
    return "tuning " + id;
  }

  @Override
  JsonObject.Fields run(JobContext context) {
    TuneReport report =
        job.run(context, options.usesCache() ? resources.openCache() : RunCache.NONE, this);
    List<RuleSource> improved = improvedRules(report.tuning());
    Optional<String> export =
        options.exports() ? Optional.of(export(report, context)) : Optional.empty();
    return json -> {
      writeCounts(json, counts);
      report.writeTo(json.put("done", seeds).putObject("result"));
      json.put("better", improved.size() == 1 ? improved.get(0).text() : null)
          .put("betterFiles", improved)
          .put("reproductions", Reproductions.of(report, scenarioTexts))
          .putIfPresent("export", export)
          .putIfPresent("formatted", options.format().map(format -> formatted(report, format)));
    };
  }

  /** The runs of an earlier system add to the counts, but its gaps are not shown. */
  @Override
  public void onRun(TuningTrial finished, TuneListener.Progress progress) {
    Counts before = counts;
    int done = before.runsDone() + 1;
    int runs = done + progress.runs() - progress.done();
    List<Gap> gaps =
        progress.version() == TuneListener.Version.CURRENT
            ? mostHarmfulFirst(progress.gaps())
            : before.gaps();
    counts = new Counts(runs, done, Math.max(before.seedsDone(), seeds * done / runs), gaps);
  }

  private static List<Gap> mostHarmfulFirst(List<Failure> gaps) {
    return gaps.stream()
        .map(Gap::of)
        .sorted(Comparator.comparingDouble(Gap::share).reversed().thenComparing(Gap::name))
        .toList();
  }

  @Override
  void writeProgress(JsonObject json) {
    Counts now = counts;
    writeCounts(json, now);
    if (job.request().target() instanceof TuneTarget.OwnSystem) {
      json.put("gaps", now.gaps());
    }
    json.put("done", now.seedsDone())
        .put("result", null)
        .put("better", null)
        .put("betterFiles", List.of())
        .put("reproductions", List.of());
  }

  private void writeCounts(JsonObject json, Counts now) {
    json.put("model", job.request().target().model().number())
        .put("scenario", String.join(", ", scenarioTexts.keySet()))
        .put("seeds", seeds)
        .put("runs", now.runs())
        .put("runsDone", now.runsDone());
  }

  /** The rule files with the recommendations applied; empty if none could be applied. */
  private List<RuleSource> improvedRules(Tuning tuning) {
    List<RuleSource> files = options.ruleFiles();
    try {
      List<RuleSource> improved = files.isEmpty() ? files : RuleFileUpdater.of(files, tuning);
      return improved.equals(files) ? List.of() : improved;
    } catch (BadFileException e) {
      return List.of(); // the report still lists the recommendations
    }
  }

  private String export(TuneReport report, JobContext context) {
    List<HistoryExport> history =
        HistoryExport.allOf(report.tuning(), HistoryExport.Version.CURRENT);
    List<MistakeExport> mistakes = MistakeExport.allOf(report);
    List<RuleGroup> rules = job.request().rules().groups();
    byte[] archive =
        context
            .workers()
            .run(() -> MistakeArchive.of(history, mistakes, rules, FULL_EXPORT_BYTES, context));
    return Base64.getEncoder().encodeToString(archive);
  }

  private String formatted(TuneReport report, TuneFormat format) {
    TuneSections content = new TuneSections(report, options.isDetailed(), false);
    return Printer.plainText(printer -> format.write(report, content, printer));
  }

  @Override
  protected String internalError() {
    Counts now = counts;
    int run = Math.min(now.runsDone() + 1, now.runs());
    return failure("run %d of %d failed; see the server log".formatted(run, now.runs()));
  }
}
