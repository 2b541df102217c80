package dev.skew.serve.sweep;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.alert.RuleSource;
import dev.skew.serve.sandbox.PeerMessage;
import dev.skew.serve.sweep.JobStore.Resource;
import dev.skew.serve.sweep.JobStore.Row;
import dev.skew.serve.sweep.TuningRun.Outcome;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.jspecify.annotations.Nullable;

/** Executes the runs of one tuning job in sequence and stores its report. */
final class TuningJob extends AbstractBehavior<TuningJob.Command> {

  sealed interface Command {}

  /** Requests the job's status. */
  record GetStatus(ActorRef<JobReply> replyTo) implements Command, PeerMessage {}

  /** Stops starting runs and replies with the job's status. */
  record Cancel(ActorRef<JobReply> replyTo) implements Command, PeerMessage {}

  /** A run has finished; the last run carries the report. */
  private record RunFinished(Optional<Outcome> report) implements Command {}

  private record Failed(Throwable cause) implements Command {}

  private final String id;
  private final TuningOrder order;
  private final int runs;
  private final Executor blocking;
  private final Consumer<List<Row>> onFinished;
  private @Nullable TuningRun run;
  private int runsDone;
  private boolean isFinished;
  private @Nullable String problem;
  private @Nullable Outcome outcome;

  /**
   * Creates the actor, which starts immediately.
   *
   * @param blocking the executor for the runs
   */
  static Behavior<Command> create(
      String id, TuningRun run, Executor blocking, Consumer<List<Row>> onFinished) {
    return Behaviors.setup(context -> new TuningJob(context, id, run, blocking, onFinished));
  }

  private TuningJob(
      ActorContext<Command> context,
      String id,
      TuningRun run,
      Executor blocking,
      Consumer<List<Row>> onFinished) {
    super(context);
    this.id = id;
    this.order = run.order();
    this.runs = run.runs();
    this.blocking = blocking;
    this.onFinished = onFinished;
    startNextRun(run);
  }

  /** The cluster-wide receptionist key of a tuning job. */
  static ServiceKey<Command> keyOf(String id) {
    return ServiceKey.create(Command.class, "tuning " + id);
  }

  private void startNextRun(TuningRun current) {
    run = current;
    getContext()
        .pipeToSelf(
            CompletableFuture.supplyAsync(current::step, blocking),
            (report, failure) -> failure == null ? new RunFinished(report) : new Failed(failure));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(GetStatus.class, request -> replyWithStatus(request.replyTo()))
        .onMessage(Cancel.class, this::onCancel)
        .onMessage(RunFinished.class, this::onRunFinished)
        .onMessage(Failed.class, this::onFailed)
        .build();
  }

  private Behavior<Command> onRunFinished(RunFinished finished) {
    TuningRun current = run;
    if (current == null) {
      return this; // cancelled in the meantime
    }
    runsDone = Math.min(runsDone + 1, runs);
    if (finished.report().isPresent()) {
      outcome = finished.report().get();
      end(null);
    } else {
      startNextRun(current);
    }
    return this;
  }

  private Behavior<Command> onFailed(Failed failed) {
    getContext().getLog().error("tuning {} failed", id, failed.cause());
    end("run %d of %d failed; see the server log".formatted(runsDone + 1, runs));
    return this;
  }

  private Behavior<Command> onCancel(Cancel cancel) {
    if (!isFinished) {
      end("the job was canceled");
    }
    return replyWithStatus(cancel.replyTo());
  }

  private void end(@Nullable String reason) {
    isFinished = true;
    run = null;
    problem = reason;
    onFinished.accept(List.of(Row.of(Resource.STATUS, status())));
  }

  private Behavior<Command> replyWithStatus(ActorRef<JobReply> replyTo) {
    // A result is read from the store, and may not fit in a message between servers.
    replyTo.tell(new JobReply(isFinished, isFinished ? "" : status()));
    return this;
  }

  private String status() {
    return JsonText.object(this::writeStatus);
  }

  private void writeStatus(JsonGenerator json) throws IOException {
    json.writeStringField("id", id);
    json.writeNumberField("model", order.model().number());
    json.writeFieldName("order");
    json.writeRawValue(order.requestJson());
    order.monitoring().notes().writeTo(json);
    json.writeStringField("scenario", order.scenarioNames());
    json.writeNumberField("seeds", order.seeds());
    // The progress in proportion to the number of seeds.
    json.writeNumberField(
        "done", outcome == null ? order.seeds() * runsDone / Math.max(1, runs) : order.seeds());
    json.writeNumberField("runs", runs);
    json.writeNumberField("runsDone", runsDone);
    json.writeBooleanField("over", isFinished);
    json.writeObjectField("problem", problem);
    json.writeFieldName("result");
    json.writeRawValue(outcome == null ? "null" : outcome.report());
    List<RuleSource> improvedRules = outcome == null ? List.of() : outcome.improvedRules();
    json.writeStringField("better", improvedRules.size() == 1 ? improvedRules.get(0).text() : null);
    json.writeObjectField("betterFiles", improvedRules);
    json.writeObjectField("reproductions", outcome == null ? List.of() : outcome.reproductions());
  }
}
