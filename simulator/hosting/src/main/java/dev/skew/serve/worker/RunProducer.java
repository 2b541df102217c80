package dev.skew.serve.worker;

import dev.skew.serve.sandbox.PeerMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.delivery.WorkPullingProducerController;
import org.apache.pekko.actor.typed.delivery.WorkPullingProducerController.RequestNext;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.stream.SourceRef;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Offers the runs of one tuning through Pekko's work pulling, which chooses a worker with demand,
 * and delivers the orders of a lost worker to another.
 */
final class RunProducer extends AbstractBehavior<RunProducer.Command> {
  private static final Logger LOG = LoggerFactory.getLogger(RunProducer.class);
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(30);

  sealed interface Command {}

  /** Requests a run. The answer is empty if the tuning must simulate it itself. */
  record Submit(ByteString order, CompletableFuture<ByteString> answer) implements Command {}

  /** A worker's answer, which is streamed because it can exceed a frame. It may come twice. */
  record Finished(long id, SourceRef<ByteString> answer, ActorRef<Done> replyTo)
      implements Command, PeerMessage {}

  enum Stop implements Command {
    INSTANCE
  }

  private record Demand(ActorRef<RunOrder> sendTo) implements Command {}

  private record Servers(Receptionist.Listing listing) implements Command {}

  /**
   * The server that owns the tuning. It always works for it, so the runs never lack a worker.
   *
   * @param host needs no invitation
   * @param pool creates its workers
   */
  record Owner(
      ActorRef<Invitation> host, Function<Invitation, Behavior<WorkerPool.Command>> pool) {}

  private final Invitation invitation;
  private final Owner owner;
  private final Runnable onStopped;
  private final Deque<RunOrder> waiting = new ArrayDeque<>();
  private final Map<Long, CompletableFuture<ByteString>> unanswered = new HashMap<>();
  private @Nullable ActorRef<RunOrder> demand;
  private long submitted;

  static Behavior<Command> create(String job, Owner owner, Runnable onStopped) {
    return Behaviors.setup(context -> new RunProducer(context, job, owner, onStopped));
  }

  private RunProducer(ActorContext<Command> context, String job, Owner owner, Runnable onStopped) {
    super(context);
    this.invitation = new Invitation(job, context.getSelf().path().name(), context.getSelf());
    this.owner = owner;
    this.onStopped = onStopped;
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Submit.class, this::onSubmit)
        .onMessage(Demand.class, this::onDemand)
        .onMessage(Finished.class, this::onFinished)
        .onMessage(Servers.class, this::onServers)
        .onMessageEquals(Stop.INSTANCE, Behaviors::stopped)
        .onSignal(PostStop.class, signal -> onPostStop())
        .build();
  }

  private Behavior<Command> onSubmit(Submit submit) {
    if (submitted == 0) {
      recruit();
    }
    submitted++;
    waiting.add(RunOrder.of(submitted, submit.order()));
    unanswered.put(submitted, submit.answer());
    return sendNext();
  }

  /**
   * Waits for the first order, so that a tuning whose runs are all cached occupies no other server.
   */
  private void recruit() {
    ActorContext<Command> context = getContext();
    ActorRef<WorkPullingProducerController.Command<RunOrder>> controller =
        context.spawn(
            WorkPullingProducerController.create(
                RunOrder.class,
                invitation.producerId(),
                invitation.consumerKey(),
                Optional.empty()),
            "controller");
    ActorRef<RequestNext<RunOrder>> requests =
        context.messageAdapter(
            WorkPullingProducerController.requestNextClass(),
            next -> new Demand(next.sendNextTo()));
    controller.tell(new WorkPullingProducerController.Start<>(requests));
    context.watchWith(controller, Stop.INSTANCE);
    context.watchWith(context.spawn(owner.pool().apply(invitation), "pool"), Stop.INSTANCE);
    context
        .getSystem()
        .receptionist()
        .tell(
            Receptionist.subscribe(
                Invitation.SERVERS,
                context.messageAdapter(Receptionist.Listing.class, Servers::new)));
  }

  private Behavior<Command> onServers(Servers servers) {
    for (ActorRef<Invitation> host : servers.listing().getServiceInstances(Invitation.SERVERS)) {
      if (!host.equals(owner.host())) {
        host.tell(invitation);
      }
    }
    return this;
  }

  private Behavior<Command> onDemand(Demand next) {
    demand = next.sendTo();
    return sendNext();
  }

  private Behavior<Command> sendNext() {
    if (demand != null && !waiting.isEmpty()) {
      demand.tell(waiting.remove());
      demand = null;
    }
    return this;
  }

  private Behavior<Command> onFinished(Finished finished) {
    CompletionStage<ByteString> received =
        finished
            .answer()
            .getSource()
            .idleTimeout(TRANSFER_TIMEOUT)
            .runFold(ByteString.emptyByteString(), ByteString::concat, getContext().getSystem())
            .exceptionally(this::onBrokenTransfer);
    CompletableFuture<ByteString> answer = unanswered.remove(finished.id());
    if (answer != null) {
      received.thenAccept(answer::complete);
    }
    finished.replyTo().tell(Done.done());
    return this;
  }

  private ByteString onBrokenTransfer(Throwable failure) {
    LOG.warn(
        "a run of {} was lost in transit and is repeated: {}",
        invitation.job(),
        failure.getMessage());
    return ByteString.emptyByteString();
  }

  private Behavior<Command> onPostStop() {
    onStopped.run();
    return this;
  }
}
