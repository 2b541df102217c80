package dev.skew.serve.sweep;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.alert.RuleSource;
import dev.skew.serve.sandbox.Sent;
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

/** Sees to one tuning, run after run, and keeps its report. */
final class Tuner extends AbstractBehavior<Tuner.Command> {

  sealed interface Command {}

  /** Say how far it is. */
  record Ask(ActorRef<JobReply> replyTo) implements Command, Sent {}

  /** Begin no more seeds, and say how far it was. */
  record Cancel(ActorRef<JobReply> replyTo) implements Command, Sent {}

  /** A run is done; the last one brings the report. */
  private record Lived(Optional<Outcome> report) implements Command {}

  private record Failed(Throwable cause) implements Command {}

  private final String id;
  private final TuningOrder order;
  private final int runs;
  private final Executor blocking;
  private final Consumer<List<Row>> onFinished;
  private @Nullable TuningRun run;
  private int done;
  private boolean isOver;
  private @Nullable String problem;
  private @Nullable Outcome outcome;

  /**
   * Begins at once.
   *
   * @param blocking where seeds are lived through
   */
  static Behavior<Command> create(
      String id, TuningRun run, Executor blocking, Consumer<List<Row>> onFinished) {
    return Behaviors.setup(context -> new Tuner(context, id, run, blocking, onFinished));
  }

  private Tuner(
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
    goOn(run);
  }

  /** Where one tuning is found, from any server. */
  static ServiceKey<Command> keyOf(String id) {
    return ServiceKey.create(Command.class, "tuning " + id);
  }

  private void goOn(TuningRun current) {
    run = current;
    getContext()
        .pipeToSelf(
            CompletableFuture.supplyAsync(current::step, blocking),
            (report, failure) -> failure == null ? new Lived(report) : new Failed(failure));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Ask.class, ask -> tell(ask.replyTo()))
        .onMessage(Cancel.class, this::onCancel)
        .onMessage(Lived.class, this::onLived)
        .onMessage(Failed.class, this::onFailed)
        .build();
  }

  private Behavior<Command> onLived(Lived lived) {
    TuningRun current = run;
    if (current == null) {
      return this; // cancelled in the meantime
    }
    done = Math.min(done + 1, runs);
    if (lived.report().isPresent()) {
      outcome = lived.report().get();
      end(null);
    } else {
      goOn(current);
    }
    return this;
  }

  private Behavior<Command> onFailed(Failed failed) {
    getContext().getLog().error("tuning {} failed", id, failed.cause());
    end("run %d of %d failed; see the server log".formatted(done + 1, runs));
    return this;
  }

  private Behavior<Command> onCancel(Cancel cancel) {
    if (!isOver) {
      end("the job was canceled");
    }
    return tell(cancel.replyTo());
  }

  private void end(@Nullable String why) {
    isOver = true;
    run = null;
    problem = why;
    onFinished.accept(List.of(Row.of(Resource.STATUS, status())));
  }

  private Behavior<Command> tell(ActorRef<JobReply> asker) {
    // A result is read from the store, and may not fit in a message between servers.
    asker.tell(new JobReply(isOver, isOver ? "" : status()));
    return this;
  }

  private String status() {
    return JsonText.object(this::writeStatus);
  }

  private void writeStatus(JsonGenerator json) throws IOException {
    json.writeStringField("id", id);
    json.writeNumberField("model", order.model().number());
    json.writeFieldName("order");
    json.writeRawValue(order.asked());
    order.monitoring().notes().writeTo(json);
    json.writeStringField("scenario", order.scenarioNames());
    json.writeNumberField("seeds", order.seeds());
    // The progress in proportion to the number of seeds.
    json.writeNumberField(
        "done", outcome == null ? order.seeds() * done / Math.max(1, runs) : order.seeds());
    json.writeNumberField("runs", runs);
    json.writeNumberField("runsDone", done);
    json.writeBooleanField("over", isOver);
    json.writeObjectField("problem", problem);
    json.writeFieldName("result");
    json.writeRawValue(outcome == null ? "null" : outcome.report());
    List<RuleSource> better = outcome == null ? List.of() : outcome.better();
    json.writeStringField("better", better.size() == 1 ? better.get(0).text() : null);
    json.writeObjectField("betterFiles", better);
    json.writeObjectField("reproductions", outcome == null ? List.of() : outcome.reproductions());
  }
}
