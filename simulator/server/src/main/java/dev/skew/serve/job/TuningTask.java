package dev.skew.serve.job;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.alert.RuleSource;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.tune.advice.Tuner;
import dev.skew.rehearse.tune.advice.Tuning;
import dev.skew.rehearse.tune.report.RuleFileUpdater;
import dev.skew.serve.result.TuneReport;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A tuning, with one run per step. A canceled one ends at once, without a report. */
public final class TuningTask extends StatusTask {

  private final String id;
  private final TuningOrder order;
  private final Tuner tuner;
  private final int runs;
  private final AtomicInteger runsDone = new AtomicInteger();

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
    this.runs = tuner.runs();
  }

  public static String name(String id) {
    return "tuning " + id;
  }

  @Override
  protected void step() {
    Outcome outcome = tuner.step() ? null : outcome(tuner.tuning());
    runsDone.updateAndGet(done -> Math.min(done + 1, runs));
    if (outcome != null) {
      finish(document(null, outcome));
    }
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
        JsonText.object(report::writeTo), improvedRules(tuning), Reproduction.of(order, tuning));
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
    return document(
        "run %d of %d failed; see the server log".formatted(runsDone.get() + 1, runs), null);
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
    int done = runsDone.get();
    List<RuleSource> improved = outcome == null ? List.of() : outcome.improvedRules();
    return JsonText.object(
        json -> {
          json.put("id", id)
              .put("model", order.model().number())
              .putRaw("order", order.requestJson());
          order.monitoring().notes().writeTo(json);
          json.put("scenario", order.scenarioNames()).put("seeds", order.seeds());
          // The progress in proportion to the number of seeds.
          json.put(
              "done", outcome == null ? order.seeds() * done / Math.max(1, runs) : order.seeds());
          json.put("runs", runs)
              .put("runsDone", done)
              .put("over", problem != null || outcome != null)
              .put("problem", problem)
              .putRaw("result", outcome == null ? null : outcome.report())
              .put("better", improved.size() == 1 ? improved.get(0).text() : null)
              .put("betterFiles", improved)
              .put("reproductions", outcome == null ? List.of() : outcome.reproductions());
        });
  }
}
