package dev.skew.serve.worker;

import dev.skew.map.trial.RemoteRuns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.delivery.ConsumerController;
import org.apache.pekko.actor.typed.delivery.ConsumerController.Delivery;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.stream.SourceRef;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.StreamRefs;
import org.apache.pekko.util.ByteString;

/**
 * Executes the orders of one tuning, one at a time. It confirms an order once the producer has
 * taken the answer.
 */
final class RunConsumer extends AbstractBehavior<RunConsumer.Command> {
  /**
   * The orders that a consumer may hold. With fewer, Pekko's controller never renews its demand.
   */
  private static final int FLOW_CONTROL_WINDOW = 3;

  /** Less than the smallest frame of a cluster. */
  private static final int CHUNK_BYTES = 64 << 10;

  private static final Duration RESEND_INTERVAL = Duration.ofSeconds(10);

  sealed interface Command {}

  private record Delivered(Delivery<RunOrder> delivery) implements Command {}

  private record Executed(Delivery<RunOrder> delivery, ByteString answer) implements Command {}

  private record Failed(Delivery<RunOrder> delivery, Throwable cause) implements Command {}

  private record Taken(Delivery<RunOrder> delivery) implements Command {}

  private final Invitation invitation;
  private final RemoteRuns runs;
  private final Executor threads;
  private CompletableFuture<ByteString> execution = new CompletableFuture<>();

  static Behavior<Command> create(Invitation invitation, RemoteRuns runs, Executor threads) {
    return Behaviors.setup(context -> new RunConsumer(context, invitation, runs, threads));
  }

  private RunConsumer(
      ActorContext<Command> context, Invitation invitation, RemoteRuns runs, Executor threads) {
    super(context);
    this.invitation = invitation;
    this.runs = runs;
    this.threads = threads;
    ConsumerController.Settings settings =
        ConsumerController.Settings$.MODULE$
            .create(context.getSystem())
            .withFlowControlWindow(FLOW_CONTROL_WINDOW);
    ActorRef<ConsumerController.Command<RunOrder>> controller =
        context.spawn(ConsumerController.create(invitation.consumerKey(), settings), "controller");
    ActorRef<Delivery<RunOrder>> deliveries =
        context.messageAdapter(ConsumerController.deliveryClass(), Delivered::new);
    controller.tell(new ConsumerController.Start<>(deliveries));
    context.watch(controller);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Delivered.class, message -> onDelivered(message.delivery()))
        .onMessage(Executed.class, this::onExecuted)
        .onMessage(Failed.class, this::onFailed)
        .onMessage(Taken.class, this::onTaken)
        .onSignal(PostStop.class, signal -> onPostStop())
        .build();
  }

  private Behavior<Command> onDelivered(Delivery<RunOrder> delivery) {
    execution = CompletableFuture.supplyAsync(() -> execute(delivery.message()), threads);
    getContext()
        .pipeToSelf(
            execution,
            (answer, failure) ->
                failure == null ? new Executed(delivery, answer) : new Failed(delivery, failure));
    return this;
  }

  private ByteString execute(RunOrder order) {
    return runs.run(order.bytes())
        .map(ByteString::fromArrayUnsafe)
        .orElse(ByteString.emptyByteString());
  }

  /** The tuning repeats the run, and so fails as it would on a single server. */
  private Behavior<Command> onFailed(Failed failed) {
    getContext().getLog().warn("a run of {} failed", invitation.job(), failed.cause());
    return onExecuted(new Executed(failed.delivery(), ByteString.emptyByteString()));
  }

  private Behavior<Command> onExecuted(Executed executed) {
    long id = executed.delivery().message().id();
    SourceRef<ByteString> answer =
        Source.from(chunks(executed.answer()))
            .runWith(StreamRefs.sourceRef(), getContext().getSystem());
    getContext()
        .ask(
            Done.class,
            invitation.producer(),
            RESEND_INTERVAL,
            replyTo -> new RunProducer.Finished(id, answer, replyTo),
            (done, timeout) -> timeout == null ? new Taken(executed.delivery()) : executed);
    return this;
  }

  private static List<ByteString> chunks(ByteString bytes) {
    List<ByteString> chunks = new ArrayList<>();
    for (int from = 0; from < bytes.size(); from += CHUNK_BYTES) {
      chunks.add(bytes.slice(from, from + CHUNK_BYTES));
    }
    return chunks;
  }

  private Behavior<Command> onTaken(Taken taken) {
    taken.delivery().confirmTo().tell(ConsumerController.confirmed());
    return this;
  }

  /** A run that still waits for a thread never starts. */
  private Behavior<Command> onPostStop() {
    execution.cancel(false);
    return this;
  }
}
