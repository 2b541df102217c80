package dev.skew.serve.job;

import dev.skew.alerts.SearchJob;
import dev.skew.alerts.SearchReport;
import dev.skew.alerts.search.SearchRequest;
import dev.skew.kernel.text.JsonObject;
import dev.skew.runs.job.JobContext;
import java.util.Optional;

/** A fault search. A server runs one at a time, and a canceled one keeps its findings. */
public final class SearchTask extends ComputeTask {

  private final SearchRequest request;
  private volatile Optional<SearchReport> latest = Optional.empty();
  private volatile boolean shouldEnd;

  public SearchTask(String id, JobOrder order, JobResources resources, SearchRequest request) {
    super(JobKind.SEARCH, id, order, resources);
    this.request = request;
  }

  @Override
  JsonObject.Fields run(JobContext context) {
    stopIfCanceled();
    if (!shouldEnd) {
      latest = Optional.of(SearchJob.run(request, context, this::onPartialReport));
    }
    return this::writeProgress;
  }

  private boolean onPartialReport(SearchReport partial) {
    stopIfCanceled();
    latest = Optional.of(partial);
    return !shouldEnd;
  }

  @Override
  void writeProgress(JsonObject json) {
    json.put("model", request.scenario().scenario().model().number())
        .put("runs", request.runs())
        .putObject("result", latest, (fields, report) -> report.writeTo(fields));
  }

  @Override
  void cancel() {
    shouldEnd = true;
  }

  @Override
  protected String internalError() {
    latest = Optional.empty();
    return failure("the search failed with an internal error; see the server log");
  }
}
