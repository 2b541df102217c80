package dev.skew.serve.job;

import dev.skew.alerts.BacktestJob;
import dev.skew.alerts.BacktestReport;
import dev.skew.alerts.BacktestRequest;
import dev.skew.alerts.context.JobContext;
import dev.skew.kernel.text.JsonObject;

/** A backtest on a server, and its status document. */
public final class BacktestTask extends ComputeTask {

  private final BacktestRequest request;
  private volatile String activity = "queued";

  public BacktestTask(String id, JobOrder order, JobResources resources, BacktestRequest request) {
    super(name(id), "skew.job-dispatcher", id, order, resources);
    this.request = request;
  }

  public static String name(String id) {
    return "backtest " + id;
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
