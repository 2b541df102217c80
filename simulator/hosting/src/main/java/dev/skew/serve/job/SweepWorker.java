package dev.skew.serve.job;

import dev.skew.alerts.ledger.ConflictCounter;
import dev.skew.rehearse.simulation.OwnCodeException;
import dev.skew.runs.SeedJob;
import dev.skew.runs.SeedRequest;
import dev.skew.serve.sandbox.PeerMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.jspecify.annotations.Nullable;

/**
 * Runs the seeds that sweeps assign, one at a time and in slices, so that sandboxes on the same
 * dispatcher are not starved.
 */
final class SweepWorker extends AbstractBehavior<SweepWorker.Command> {

  private static final Duration SLICE = Duration.ofMillis(4);

  sealed interface Command {}

  /** A seed to run, of the sweep that starts with {@code firstSeed}. */
  record Work(Workload workload, long firstSeed, long seed, ActorRef<JobCommand> replyTo)
      implements Command, PeerMessage {}

  private record SweepListing(Receptionist.Listing listing) implements Command {}

  private record Running(SeedJob.Sliced run, ConflictCounter conflicts) {}

  private record Prepared(Workload workload, SeedRequest request) {
    boolean isFor(Work work) {
      return workload.equals(work.workload()) && request.run().seed() == work.firstSeed();
    }
  }

  private enum Slice implements Command {
    NEXT
  }

  /** At most one per sweep; the first is running. */
  private final Deque<Work> queue = new ArrayDeque<>();

  /** The run of the first work in the queue, once it has started. */
  private @Nullable Running running;

  /** The latest workload, so that its files are not parsed and its fault planned for each seed. */
  private @Nullable Prepared prepared;

  static Behavior<Command> create() {
    return Behaviors.setup(SweepWorker::new);
  }

  private SweepWorker(ActorContext<Command> context) {
    super(context);
    context
        .getSystem()
        .receptionist()
        .tell(
            Receptionist.subscribe(
                SweepCoordinator.KEY,
                context.messageAdapter(Receptionist.Listing.class, SweepListing::new)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(SweepListing.class, this::onSweeps)
        .onMessage(Work.class, this::onWork)
        .onMessageEquals(Slice.NEXT, this::onSlice)
        .onSignal(PostStop.class, signal -> onStop())
        .build();
  }

  private Behavior<Command> onSweeps(SweepListing sweeps) {
    for (ActorRef<JobCommand> sweep : sweeps.listing().getServiceInstances(SweepCoordinator.KEY)) {
      if (queue.stream().noneMatch(work -> work.replyTo().equals(sweep))) {
        sweep.tell(new SweepCoordinator.Idle(getContext().getSelf()));
      }
    }
    return this;
  }

  private Behavior<Command> onWork(Work work) {
    queue.add(work);
    if (queue.size() == 1) {
      getContext().getSelf().tell(Slice.NEXT);
    }
    return this;
  }

  private Behavior<Command> onSlice() {
    Work work = queue.element();
    try {
      advance(work)
          .ifPresent(run -> finish(new SweepCoordinator.Done(getContext().getSelf(), run)));
    } catch (OwnCodeException e) {
      finish(new SweepCoordinator.Failed(getContext().getSelf(), e.getMessage()));
    } catch (RuntimeException | AssertionError e) {
      // If this worker stopped instead, its seed would go to each other worker and stop it too.
      getContext().getLog().error("Seed {} of {} failed", work.seed(), work.workload().file(), e);
      finish(new SweepCoordinator.Failed(getContext().getSelf(), /* problem= */ null));
    }
    if (!queue.isEmpty()) {
      getContext().getSelf().tell(Slice.NEXT);
    }
    return this;
  }

  /** Runs one slice, and returns the result if the run has ended. */
  private Optional<SeedRun> advance(Work work) {
    Running current = running == null ? start(work) : running;
    running = current;
    return current.run.advanceFor(SLICE).map(report -> SeedRun.of(report, current.conflicts));
  }

  private void finish(JobCommand result) {
    closeRun();
    queue.remove().replyTo().tell(result);
  }

  private Running start(Work work) {
    ConflictCounter conflicts = new ConflictCounter();
    return new Running(SeedJob.start(request(work), conflicts, System::nanoTime), conflicts);
  }

  private SeedRequest request(Work work) {
    if (prepared == null || !prepared.isFor(work)) {
      prepared = new Prepared(work.workload(), work.workload().request(work.firstSeed()));
    }
    return prepared.request.forSeed(work.seed());
  }

  private Behavior<Command> onStop() {
    closeRun();
    return this;
  }

  private void closeRun() {
    Running ended = running;
    running = null;
    if (ended != null) {
      ended.run.close();
    }
  }
}
