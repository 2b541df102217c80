package dev.skew.serve.job;

import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.job.JobContext;
import dev.skew.serve.sandbox.ParallelRunner;
import dev.skew.training.Play;
import dev.skew.training.ScoreJob;
import dev.skew.training.ScoreRequest;
import dev.skew.training.Scoreboard;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** The scoring of a responder on a server, and its status document. */
public final class ScoreTask extends ComputeTask implements ScoreJob.Supervisor {

  private final ScoreRequest request;
  private final ParallelRunner runner;
  private final AtomicInteger playsDone = new AtomicInteger();

  public ScoreTask(String id, JobOrder order, JobResources resources, ScoreRequest request) {
    super(JobKind.SCORE, id, order, resources);
    this.request = request;
    this.runner = resources.newRunner();
  }

  @Override
  JsonObject.Fields run(JobContext context) {
    Scoreboard board = ScoreJob.run(request, context.workers(), this);
    return json -> {
      writeCounts(json);
      board.writeTo(json.putObject("result"));
    };
  }

  @Override
  public Play withRoomFor(Scenario scenario, Supplier<Play> play) {
    return runner.withRoomFor(scenario, play);
  }

  @Override
  public void onPlayed(Play play) {
    playsDone.incrementAndGet();
  }

  @Override
  void writeProgress(JsonObject json) {
    writeCounts(json);
    json.put("result", null);
  }

  private void writeCounts(JsonObject json) {
    json.put("plays", request.plays().count()).put("done", playsDone.get());
  }

  @Override
  protected String internalError() {
    return failure("the scoring failed with an internal error; see the server log");
  }
}
