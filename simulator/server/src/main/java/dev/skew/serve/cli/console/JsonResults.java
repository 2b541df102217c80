package dev.skew.serve.cli.console;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.simulation.Criterion.Judgement;
import dev.skew.runs.result.FinishedRun;
import dev.skew.runs.result.ResultWriter;
import dev.skew.runs.result.RunJson;
import dev.skew.runs.result.SweepSummary;
import java.io.PrintStream;

/**
 * Writes results as JSON, one object per line.
 *
 * @param replayCommand reproduces a run of a sweep when the seed is appended
 */
public record JsonResults(PrintStream out, String replayCommand) implements ResultWriter {

  @Override
  public void writeSingle(FinishedRun run) {
    print(
        out,
        json -> {
          RunJson.write(json, run);
          RunJson.timeline(json, run.report());
        });
  }

  @Override
  public void writeSweepRun(FinishedRun run) {
    print(out, json -> RunJson.write(json, run));
  }

  @Override
  public void writeSummary(SweepSummary summary) {
    print(out, json -> summary(json.putObject("summary"), summary));
  }

  private void summary(JsonObject json, SweepSummary summary) {
    json.put("runs", summary.runs())
        .put("passed", summary.passed())
        .put("failed", summary.failed())
        .putUnlessEmpty("assumptions", summary.assumptions())
        .putUnlessEmpty("warnings", summary.warnings());
    if (summary.untested() > 0) {
      json.put("notTested", summary.untested());
    }
    if (summary.firstFailingSeed().isPresent()) {
      long seed = summary.firstFailingSeed().getAsLong();
      json.put("firstFailingSeed", seed).put("replay", replayCommand + " " + seed);
    } else {
      json.put("firstFailingSeed", null);
    }
    JsonObject criteria = json.put("interrupted", !summary.isComplete()).putObject("criteria");
    for (SweepSummary.CriterionCounts criterion : summary.criteria()) {
      criteria
          .putObject(criterion.name())
          .put("met", criterion.count(Judgement.MET))
          .put("notMet", criterion.count(Judgement.NOT_MET))
          .put("notApplicable", criterion.count(Judgement.NOT_APPLICABLE));
    }
    json.putObjects(
        "someSeed",
        summary.someSeedHits().entrySet(),
        (out, hits) ->
            out.put("what", hits.getKey())
                .put("met", hits.getValue() > 0)
                .put("metIn", hits.getValue()));
  }

  /** Prints an object on one line. */
  public static void print(PrintStream out, JsonObject.Fields fields) {
    JsonText.write(out, fields, false);
    out.write('\n');
  }
}
