package dev.skew.serve.job;

import dev.skew.history.BacktestJob;
import dev.skew.history.BacktestReport;
import dev.skew.history.BacktestRequest;
import dev.skew.kernel.text.JsonObject;
import dev.skew.runs.job.JobContext;

/** A backtest on a server, and its status document. */
public final class BacktestTask extends ComputeTask {

  private final BacktestRequest request;
  private volatile String activity = "queued";

  public BacktestTask(String id, JobOrder order, JobResources resources, BacktestRequest request) {
    super(JobKind.BACKTEST, id, order, resources);
    this.request = request;
  }

  @Override
  JsonObject.Fields run(JobContext context) {
    BacktestReport report = BacktestJob.run(request, context);
    return json -> report.writeTo(json.putObject("result"));
  }

  @Override
  public void onActivity(String text) {
    activity = text;
  }

  @Override
  void writeProgress(JsonObject json) {
    json.put("activity", activity).put("result", null);
  }

  @Override
  protected String internalError() {
    return failure("the backtest failed with an internal error; see the server log");
  }
}
