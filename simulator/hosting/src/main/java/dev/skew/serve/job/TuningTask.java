package dev.skew.serve.job;

import dev.skew.alerts.TuneJob;
import dev.skew.alerts.TuneListener;
import dev.skew.alerts.TuneTarget;
import dev.skew.alerts.report.TuneDocument;
import dev.skew.alerts.report.TuneFormat;
import dev.skew.alerts.report.TuneReport;
import dev.skew.alerts.reproduce.HistoryExport;
import dev.skew.alerts.reproduce.MistakeArchive;
import dev.skew.alerts.reproduce.MistakeExport;
import dev.skew.alerts.reproduce.Reproductions;
import dev.skew.kernel.text.JsonObject;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.Harm;
import dev.skew.map.coverage.MapPreview;
import dev.skew.map.report.MapCommands;
import dev.skew.map.report.MapText;
import dev.skew.map.report.PreviewText;
import dev.skew.map.trial.TuningTrial;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.observe.alert.RuleSource;
import dev.skew.project.FilesUsed;
import dev.skew.runs.document.Printer;
import dev.skew.runs.job.JobContext;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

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
   * @param client present if the command line has sent the request
   */
  public record Options(
      List<RuleSource> ruleFiles,
      boolean usesCache,
      Optional<TuneFormat> format,
      boolean isDetailed,
      boolean exports,
      Optional<ClientOptions> client) {}

  /**
   * What a status shows of the runs so far.
   *
   * @param seedsDone in proportion to the number of seeds; never falls, although {@code runs} can
   *     grow
   * @param gaps the coverage gaps that are final, the most harmful first
   */
  private record Counts(int runs, int runsDone, long seedsDone, List<Gap> gaps) {}

  private record Gap(String name, double share, String harm, String text) {
    static Gap of(Failure failure) {
      Harm harm = failure.harm();
      return new Gap(
          failure.name(),
          Math.round(harm.share() * 1e4) / 1e4,
          MapText.harm(harm),
          MapText.progress(failure));
    }
  }

  private final TuningSpec spec;
  private final TuneJob job;
  private final TuningRunner runner;
  private final Options options;
  private final Map<String, String> scenarioTexts;
  private final long seeds;
  private volatile Counts counts;
  private volatile List<String> preview = List.of();
  private volatile boolean isStopRequested;

  /** The runs of the versions of the system before the one that is being simulated. */
  private int earlierRunsDone;

  /** Throws a {@link BadInputException} if there is nothing to tune. */
  TuningTask(String id, TuningSpec spec, TuneJob job, JobResources resources, TuningRunner runner) {
    super(JobKind.TUNING, id, spec.order(), resources);
    this.spec = spec;
    this.job = job;
    this.runner = runner;
    this.options = spec.options();
    this.scenarioTexts = job.scenarioTexts();
    this.seeds = job.request().seeds().last() - job.request().seeds().first() + 1;
    this.counts = new Counts(job.initialRuns(), 0, 0, List.of());
  }

  @Override
  void interrupt() {
    isStopRequested = true;
  }

  @Override
  public boolean isInterrupted() {
    return isStopRequested && isMap();
  }

  private boolean isMap() {
    return spec.request().target() instanceof TuneTarget.OwnSystem;
  }

  @Override
  JsonObject.Fields run(JobContext context) {
    TuneReport report = withCommands(runner.run(name, spec, job, context, this));
    EditedRules edited = EditedRules.of(options.ruleFiles(), report);
    List<RuleSource> improved = edited.files();
    Optional<String> export =
        options.exports() && !report.isPartial()
            ? Optional.of(export(report, context))
            : Optional.empty();
    if (options.exports() && report.isPartial() && options.client().isEmpty()) {
      note("nothing is exported, because the map is partial");
    }
    return json -> {
      writeCounts(json, counts);
      report.writeTo(
          json.put("done", report.isPartial() ? counts.seedsDone() : seeds).putObject("result"));
      json.put("better", improved.size() == 1 ? improved.get(0).text() : null)
          .put("betterFiles", improved)
          .put("reproductions", Reproductions.of(report, scenarioTexts))
          .putIfPresent("export", export)
          .putIfPresent("outcome", options.client().map(client -> TuningOutcome.of(report, edited)))
          .putIfPresent(
              "html",
              options
                  .client()
                  .filter(ClientOptions::html)
                  .map(client -> report.html(client.write())))
          .putIfPresent("formatted", options.format().map(format -> formatted(report, format)));
    };
  }

  @Override
  public void onStart(TuneListener.Progress progress) {
    earlierRunsDone = counts.runsDone();
  }

  @Override
  public void onStage(MapPreview results) {
    preview = Stream.concat(preview.stream(), PreviewText.lines(results).stream()).toList();
  }

  /** The runs of an earlier system add to the counts, but its gaps are not shown. */
  @Override
  public void onRun(TuningTrial finished, TuneListener.Progress progress) {
    Counts before = counts;
    int done = earlierRunsDone + progress.done();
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
    if (isMap()) {
      json.put("gaps", now.gaps()).put("preview", preview);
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

  private TuneReport withCommands(TuneReport report) {
    ClientOptions client = options.client().orElse(null);
    if (client == null) {
      return report;
    }
    return report.with(
        List.of(),
        Optional.of(
            new MapCommands(client.program(), client.arguments(), spec.request().seeds().first())),
        new FilesUsed(Objects.requireNonNullElse(client.filesUsed(), "")));
  }

  private String export(TuneReport report, JobContext context) {
    List<HistoryExport> history =
        HistoryExport.allOf(report.tuning(), HistoryExport.Version.CURRENT);
    List<MistakeExport> mistakes = MistakeExport.allOf(report);
    RuleFiles.TestedFiles rules =
        new RuleFiles.TestedFiles(
            job.request().rules().groups(),
            options
                .client()
                .map(client -> client.names().tested())
                .orElse(List.of(MistakeArchive.RULE_FILE)));
    byte[] archive =
        context
            .workers()
            .run(() -> MistakeArchive.of(history, mistakes, rules, FULL_EXPORT_BYTES, context));
    return Base64.getEncoder().encodeToString(archive);
  }

  private String formatted(TuneReport report, TuneFormat format) {
    Optional<ClientOptions> client = options.client();
    Printer.Painter painter =
        client.filter(ClientOptions::colors).isPresent()
            ? AnsiColors::paint
            : (paint, text) -> text;
    int columns = client.map(ClientOptions::columns).orElse(0);
    boolean wantsRules = client.filter(ClientOptions::write).isPresent();
    TuneDocument content = new TuneDocument(report, options.isDetailed(), wantsRules);
    return Printer.plainText(
        plain -> format.write(content, new Printer(plain.out(), columns, painter)));
  }

  @Override
  protected String internalError() {
    Counts now = counts;
    int run = Math.min(now.runsDone() + 1, now.runs());
    return failure("run %d of %d failed; see the server log".formatted(run, now.runs()));
  }
}
