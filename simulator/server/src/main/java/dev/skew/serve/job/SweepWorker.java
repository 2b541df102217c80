package dev.skew.serve.job;

import dev.skew.alerts.ledger.ConflictCounter;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.result.FinishedRun;
import dev.skew.runs.result.RunJson;
import dev.skew.serve.sandbox.MonitoringFiles;
import dev.skew.serve.sandbox.PeerMessage;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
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

  private static final long SLICE_NANOS = 4_000_000;
  private static final long STEP_NANOS = 100 * SimTime.MILLISECOND;

  sealed interface Command {}

  /** A seed to run. */
  record Work(Workload workload, long seed, ActorRef<JobCommand> replyTo)
      implements Command, PeerMessage {}

  private record SweepListing(Receptionist.Listing listing) implements Command {}

  private enum Slice implements Command {
    NEXT
  }

  /** At most one per sweep; the first is running. */
  private final Deque<Work> queue = new ArrayDeque<>();

  private @Nullable Run run;
  private ConflictCounter tally = new ConflictCounter();
  private long startNanos;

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
    Run current = run == null ? startRun(work) : run;
    run = current;
    for (long until = System.nanoTime() + SLICE_NANOS;
        !current.isFinished() && System.nanoTime() < until; ) {
      current.advanceTo(current.nowNanos() + STEP_NANOS);
    }
    if (current.isFinished()) {
      Report report = current.report();
      boolean isComplete = report.virtualNanos() >= current.endNanos();
      current.close();
      run = null;
      queue.remove();
      work.replyTo()
          .tell(new SweepCoordinator.Done(getContext().getSelf(), result(report, isComplete)));
    }
    if (!queue.isEmpty()) {
      getContext().getSelf().tell(Slice.NEXT);
    }
    return this;
  }

  private Run startRun(Work work) {
    startNanos = System.nanoTime();
    tally = new ConflictCounter();
    try {
      Workload workload = work.workload();
      MonitoringFiles files = workload.monitoring();
      Scenario scenario =
          files.applyTo(
              ScenarioReader.read(workload.file(), workload.text(), Model.of(workload.model())));
      return Run.begin(
          RunRequest.of(scenario, work.seed()),
          files.equals(MonitoringFiles.NONE)
              ? tally
              : new Listeners(List.of(tally, files.read(scenario).alerting())));
    } catch (ScenarioException | BadFileException e) {
      throw new IllegalStateException("the sweep's scenario is invalid", e);
    }
  }

  private SeedRun result(Report report, boolean isComplete) {
    FinishedRun finished =
        new FinishedRun(report, System.nanoTime() - startNanos, AlertHistory.NONE);
    String text = JsonText.object(json -> RunJson.write(json, finished));
    return new SeedRun(
        report.seed(), finished.passed(), text + "\n", isComplete ? tally.counts(report) : null);
  }

  private Behavior<Command> onStop() {
    if (run != null) {
      run.close();
    }
    return this;
  }
}
