package dev.skew.serve.sweep;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.ledger.Tally;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.result.FinishedRun;
import dev.skew.serve.result.RunJson;
import dev.skew.serve.sandbox.MonitoringFiles;
import dev.skew.serve.sandbox.Sent;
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
 * Lives through seeds that sweeps hand out, one at a time and in slices, so that the sandboxes
 * beside it have their time as well.
 */
final class SweepWorker extends AbstractBehavior<SweepWorker.Command> {

  private static final long SLICE_NANOS = 4_000_000;
  private static final long STEP_NANOS = 100 * SimTime.MILLISECOND;

  sealed interface Command {}

  /** A seed to live through. */
  record Work(Workload workload, long seed, ActorRef<Sweep.Command> replyTo)
      implements Command, Sent {}

  private record Sweeps(Receptionist.Listing listing) implements Command {}

  private enum Slice implements Command {
    GO_ON
  }

  /** One of each sweep at most; the first is being lived through. */
  private final Deque<Work> works = new ArrayDeque<>();

  private @Nullable Run run;
  private Tally tally = new Tally();
  private long beganNanos;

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
                Sweep.KEY, context.messageAdapter(Receptionist.Listing.class, Sweeps::new)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Sweeps.class, this::onSweeps)
        .onMessage(Work.class, this::onWork)
        .onMessageEquals(Slice.GO_ON, this::onSlice)
        .onSignal(PostStop.class, signal -> onStop())
        .build();
  }

  private Behavior<Command> onSweeps(Sweeps sweeps) {
    for (ActorRef<Sweep.Command> sweep : sweeps.listing().getServiceInstances(Sweep.KEY)) {
      if (works.stream().noneMatch(work -> work.replyTo().equals(sweep))) {
        sweep.tell(new Sweep.Idle(getContext().getSelf()));
      }
    }
    return this;
  }

  private Behavior<Command> onWork(Work work) {
    works.add(work);
    if (works.size() == 1) {
      getContext().getSelf().tell(Slice.GO_ON);
    }
    return this;
  }

  private Behavior<Command> onSlice() {
    Work work = works.element();
    Run current = run == null ? begin(work) : run;
    run = current;
    for (long until = System.nanoTime() + SLICE_NANOS;
        !current.isOver() && System.nanoTime() < until; ) {
      current.advanceTo(current.nowNanos() + STEP_NANOS);
    }
    if (current.isOver()) {
      Report report = current.report();
      boolean isWhole = report.virtualNanos() >= current.endNanos();
      current.close();
      run = null;
      works.remove();
      work.replyTo().tell(new Sweep.Done(getContext().getSelf(), result(report, isWhole)));
    }
    if (!works.isEmpty()) {
      getContext().getSelf().tell(Slice.GO_ON);
    }
    return this;
  }

  private Run begin(Work work) {
    beganNanos = System.nanoTime();
    tally = new Tally();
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
      throw new IllegalStateException("a sweep was begun of a scenario that cannot be read", e);
    }
  }

  private SeedRun result(Report report, boolean isWhole) {
    FinishedRun finished =
        new FinishedRun(report, System.nanoTime() - beganNanos, AlertHistory.NONE);
    String text = JsonText.object(json -> RunJson.write(json, finished));
    return new SeedRun(
        report.seed(), finished.passed(), text + "\n", isWhole ? tally.of(report) : null);
  }

  private Behavior<Command> onStop() {
    if (run != null) {
      run.close();
    }
    return this;
  }
}
