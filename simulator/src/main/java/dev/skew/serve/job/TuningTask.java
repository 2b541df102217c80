package dev.skew.serve.job;

import dev.skew.kernel.text.JsonText;
import dev.skew.observe.alert.RuleSource;
import dev.skew.serve.job.TuningRun.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A tuning, with one run per step. A canceled one ends at once, without a report. */
public final class TuningTask extends StatusTask {

  private final String id;
  private final TuningRun run;
  private final int runs;
  private final AtomicInteger runsDone = new AtomicInteger();

  public TuningTask(String id, TuningRun run) {
    super(name(id), "skew.blocking-dispatcher");
    this.id = id;
    this.run = run;
    this.runs = run.runs();
  }

  public static String name(String id) {
    return "tuning " + id;
  }

  @Override
  protected void step() {
    Optional<Outcome> outcome = run.step();
    runsDone.updateAndGet(done -> Math.min(done + 1, runs));
    outcome.ifPresent(last -> finish(document(null, last)));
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
    TuningOrder order = run.order();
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
