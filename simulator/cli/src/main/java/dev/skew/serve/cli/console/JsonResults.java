package dev.skew.serve.cli.console;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.project.FilesUsed;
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
public record JsonResults(PrintStream out, String replayCommand, FilesUsed files)
    implements ResultWriter {

  @Override
  public void writeSingle(FinishedRun run) {
    print(
        out,
        json -> {
          RunJson.write(json, run);
          RunJson.timeline(json, run.report());
          files.writeTo(json);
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
    summary.writeJson(json);
    files.writeTo(json);
    summary.firstFailingSeed().ifPresent(seed -> json.put("replay", replayCommand + " " + seed));
  }

  /** Prints an object on one line. */
  public static void print(PrintStream out, JsonObject.Fields fields) {
    JsonText.write(out, fields, false);
    out.write('\n');
  }
}
