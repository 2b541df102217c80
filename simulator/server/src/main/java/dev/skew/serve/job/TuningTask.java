package dev.skew.serve.job;

import dev.skew.alerts.advice.Tuner;
import dev.skew.alerts.advice.Tuning;
import dev.skew.alerts.coverage.Failure;
import dev.skew.alerts.coverage.Harm;
import dev.skew.alerts.report.MapText;
import dev.skew.alerts.report.RuleFileUpdater;
import dev.skew.alerts.report.TuneReport;
import dev.skew.alerts.trial.TrialOutcome;
import dev.skew.alerts.trial.TuningTrial;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.alert.RuleSource;
import dev.skew.rehearse.simulation.Simulation;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A tuning, with one run per step. A canceled one ends at once, without a report. */
public final class TuningTask extends StatusTask {

  private final String id;
  private final TuningOrder order;
  private final Tuner tuner;
  private final Deque<TuningTrial> waiting = new ArrayDeque<>();

  private volatile Progress progress;

  /**
   * What a status shows of the steps so far.
   *
   * @param runs can grow on a team's own system
   * @param seedsDone in proportion to the number of seeds; never falls
   * @param gaps those that are final, the most harmful first
   */
  private record Progress(int runs, int runsDone, long seedsDone, List<Gap> gaps) {}

  private record Gap(String name, double share, String harm) {

    static Gap of(Failure failure) {
      Harm harm = failure.harm();
      return new Gap(failure.name(), Math.round(harm.share() * 1e4) / 1e4, MapText.harm(harm));
    }
  }

  /**
   * The result of a tuning job.
   *
   * @param report in the format of {@code skew tune --format json}
   * @param improvedRules the rule files with the recommendations applied; empty if none could be
   *     applied
   */
  private record Outcome(
      String report, List<RuleSource> improvedRules, List<Reproduction> reproductions) {}

  /**
   * Validates the order.
   *
   * @throws IllegalArgumentException if there is nothing to tune or a limit is exceeded
   */
  public TuningTask(String id, TuningOrder order) {
    super(name(id), "skew.blocking-dispatcher");
    this.id = id;
    this.order = order;
    this.tuner = new Tuner(new Simulation(), order.setup());
    this.waiting.addAll(tuner.next());
    this.progress = new Progress(tuner.runs(), 0, 0, List.of());
  }

  public static String name(String id) {
    return "tuning " + id;
  }

  @Override
  protected void step() {
    if (waiting.isEmpty()) {
      finish(document(null, outcome(tuner.tuning())));
      return;
    }
    TrialOutcome outcome = tuner.run(waiting.remove());
    tuner.add(outcome);
    waiting.addAll(tuner.next());
    progress =
        new Progress(
            tuner.runs(),
            tuner.done(),
            Math.max(progress.seedsDone(), order.seeds() * tuner.done() / tuner.runs()),
            tuner.gaps().stream()
                .map(Gap::of)
                .sorted(Comparator.comparingDouble(Gap::share).reversed().thenComparing(Gap::name))
                .toList());
  }

  private Outcome outcome(Tuning tuning) {
    TuneReport report =
        TuneReport.of(
            order.monitoring().rules(),
            tuning,
            order.gate(),
            order.plan(),
            order.profile(),
            order.monitoring().alerting().routingFor(order.model()));
    return new Outcome(
        JsonText.object(report::writeTo),
        improvedRules(tuning),
        Reproduction.of(order, tuning, tuner.examples()));
  }

  private List<RuleSource> improvedRules(Tuning tuning) {
    List<RuleSource> sources = order.monitoring().files().sources();
    try {
      List<RuleSource> improvedRules = RuleFileUpdater.of(sources, tuning);
      return improvedRules.equals(sources) ? List.of() : improvedRules;
    } catch (BadFileException e) {
      return List.of(); // the report still lists the recommendations
    }
  }

  @Override
  protected String internalError() {
    int run = Math.min(progress.runsDone() + 1, progress.runs());
    return document(
        "run %d of %d failed; see the server log".formatted(run, progress.runs()), null);
  }

  @Override
  String status() {
    return document(null, null);
  }

  @Override
  void cancel() {
    finish(document("the job was canceled", null));
  }

  private String document(@Nullable String problem, @Nullable Outcome outcome) {
    Progress now = progress;
    List<RuleSource> improved = outcome == null ? List.of() : outcome.improvedRules();
    return JsonText.object(
        json -> {
          json.put("id", id)
              .put("model", order.model().number())
              .putRaw("order", order.requestJson());
          order.monitoring().notes().writeTo(json);
          json.put("scenario", order.scenarioNames()).put("seeds", order.seeds());
          if (outcome == null && order.hasSystem()) {
            json.put("gaps", now.gaps());
          }
          json.put("done", outcome == null ? now.seedsDone() : order.seeds())
              .put("runs", now.runs())
              .put("runsDone", now.runsDone())
              .put("over", problem != null || outcome != null)
              .put("problem", problem)
              .putRaw("result", outcome == null ? null : outcome.report())
              .put("better", improved.size() == 1 ? improved.get(0).text() : null)
              .put("betterFiles", improved)
              .put("reproductions", outcome == null ? List.of() : outcome.reproductions());
        });
  }
}
