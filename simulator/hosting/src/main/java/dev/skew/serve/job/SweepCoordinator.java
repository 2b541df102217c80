package dev.skew.serve.job;

import dev.skew.alerts.DebtReport;
import dev.skew.alerts.ledger.ConflictCounts;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.simulation.Report;
import dev.skew.runs.result.SeedOutcome;
import dev.skew.runs.result.SweepSummary;
import dev.skew.serve.job.JobCommand.Cancel;
import dev.skew.serve.job.JobCommand.Read;
import dev.skew.serve.job.JobStore.Query;
import dev.skew.serve.job.JobStore.Resource;
import dev.skew.serve.job.JobStore.Row;
import dev.skew.serve.sandbox.MonitoringFiles;
import dev.skew.world.fault.Quantities;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.jspecify.annotations.Nullable;

/** Assigns the seeds of one sweep to workers and collects the results. */
final class SweepCoordinator extends AbstractBehavior<JobCommand> {

  /** The receptionist key under which workers find all running sweeps. */
  static final ServiceKey<JobCommand> KEY = ServiceKey.create(JobCommand.class, "sweeps");

  /** A worker is available. */
  record Idle(ActorRef<SweepWorker.Command> worker) implements JobCommand {}

  /** A run has finished. */
  record Done(ActorRef<SweepWorker.Command> worker, SeedRun run) implements JobCommand {}

  /**
   * A run has ended without a result.
   *
   * @param problem what the team's own code has done; null for an internal error
   */
  record Failed(ActorRef<SweepWorker.Command> worker, @Nullable String problem)
      implements JobCommand {}

  /**
   * One run.
   *
   * @param workload its index in the sweep's workloads
   */
  private record Assignment(long seed, int workload) {}

  private static final Comparator<Assignment> BY_SEED =
      Comparator.comparingLong(Assignment::seed).thenComparingInt(Assignment::workload);

  private final SweepSpec spec;
  private final Deque<Assignment> waiting = new ArrayDeque<>();
  private final Map<ActorRef<SweepWorker.Command>, Assignment> inFlight = new HashMap<>();
  private final TreeMap<Assignment, SeedRun> runs = new TreeMap<>(BY_SEED);
  private final Set<ActorRef<SweepWorker.Command>> idle = new LinkedHashSet<>();
  private final Consumer<List<Row>> onFinished;
  private boolean isCanceled;
  private boolean isOver;
  private Optional<String> error = Optional.empty();

  static Behavior<JobCommand> create(SweepSpec spec, Consumer<List<Row>> onFinished) {
    return Behaviors.setup(context -> new SweepCoordinator(context, spec, onFinished));
  }

  private SweepCoordinator(
      ActorContext<JobCommand> context, SweepSpec spec, Consumer<List<Row>> onFinished) {
    super(context);
    this.spec = spec;
    this.onFinished = onFinished;
    for (long seed : spec.seeds()) {
      for (int workload = 0; workload < spec.workloads().size(); workload++) {
        waiting.add(new Assignment(seed, workload));
      }
    }
    context.getSystem().receptionist().tell(Receptionist.register(KEY, context.getSelf()));
  }

  @Override
  public Receive<JobCommand> createReceive() {
    return newReceiveBuilder()
        .onMessage(Idle.class, offer -> onIdle(offer.worker()))
        .onMessage(Done.class, this::onDone)
        .onMessage(Failed.class, this::onFailed)
        .onMessage(Read.class, this::onRead)
        .onMessage(Cancel.class, this::onCancel)
        .onSignal(Terminated.class, this::onTerminated)
        .build();
  }

  /** A worker offers itself whenever any sweep starts, possibly before it receives its task. */
  private Behavior<JobCommand> onIdle(ActorRef<SweepWorker.Command> worker) {
    if (!inFlight.containsKey(worker)) {
      getContext().watch(worker);
      idle.add(worker);
    }
    return advance();
  }

  /** Assigns waiting tasks to idle workers, and reports the result once no task is left. */
  private Behavior<JobCommand> advance() {
    while (!waiting.isEmpty() && !idle.isEmpty()) {
      ActorRef<SweepWorker.Command> worker = idle.iterator().next();
      idle.remove(worker);
      Assignment task = waiting.remove();
      inFlight.put(worker, task);
      worker.tell(
          new SweepWorker.Work(
              spec.workloads().get(task.workload()),
              spec.firstSeed(),
              task.seed(),
              getContext().getSelf()));
    }
    if (!isOver && waiting.isEmpty() && inFlight.isEmpty()) {
      isOver = true;
      onFinished.accept(Stream.of(Resource.values()).flatMap(this::rows).toList());
    }
    return this;
  }

  private Behavior<JobCommand> onDone(Done done) {
    Assignment task = inFlight.remove(done.worker());
    if (task != null) { // Otherwise the worker was presumed dead and its task was reassigned.
      runs.put(task, done.run());
    }
    return onIdle(done.worker());
  }

  /** Ends the sweep early, because it can no longer have a result for every seed. */
  private Behavior<JobCommand> onFailed(Failed failed) {
    Assignment task = inFlight.remove(failed.worker());
    if (task != null) {
      String problem =
          failed.problem() == null
              ? " stopped with an internal error; see the server log"
              : ": " + failed.problem();
      error = Optional.of("seed " + task.seed() + problem);
      isCanceled = true;
      waiting.clear();
    }
    return onIdle(failed.worker());
  }

  /** Requeues the task of a worker whose server has stopped. */
  private Behavior<JobCommand> onTerminated(Terminated terminated) {
    ActorRef<SweepWorker.Command> worker = terminated.getRef().unsafeUpcast();
    idle.remove(worker);
    Assignment task = inFlight.remove(worker);
    if (task != null && !isCanceled) {
      waiting.addFirst(task);
    }
    return advance();
  }

  private void writeStatus(JsonObject json) {
    Workload workload = spec.workloads().get(0);
    MonitoringFiles files = workload.monitoring();
    List<SeedOutcome> failed = outcomes().filter(SeedOutcome::hasFailed).toList();
    json.put("id", spec.id())
        .put("model", workload.model())
        .put("scenario", workload.file())
        .put("seeds", spec.runs())
        .put("done", runs.size())
        .put("failed", failed.size())
        .put(
            "undecided",
            outcomes().filter(run -> run.verdict() == Report.Verdict.UNDECIDED).count())
        .put("firstFailingSeed", failed.isEmpty() ? null : failed.get(0).seed())
        .put("over", isOver)
        .putIfPresent("error", error)
        .putUnlessEmpty("rules", files.sources())
        .putUnlessEmpty("routing", files.routing())
        .putUnlessEmpty("profile", files.profile())
        .putIfPresent("until", workload.until().map(Quantities::duration))
        .putIfPresent("fault", Optional.ofNullable(workload.fault()))
        .putIfPresent("history", files.history().map(Quantities::duration))
        .putUnlessEmpty("ignoreAlerts", files.ignoredAlerts());
    spec.notes().writeTo(json);
    if (isOver && spec.debt() == null) {
      SweepSummary summary = new SweepSummary(spec.runs());
      outcomes().forEachOrdered(summary::add);
      summary.writeJson(json.putObject("summary"));
    }
  }

  /** The finished runs in seed order, whichever finished first. */
  private Stream<SeedOutcome> outcomes() {
    return runs.values().stream().map(SeedRun::outcome);
  }

  private void writeLedger(JsonObject json) {
    List<ConflictCounts> without = new ArrayList<>();
    List<ConflictCounts> with = new ArrayList<>();
    Long stopped = null;
    for (long seed : spec.seeds()) {
      SeedRun one = runs.get(new Assignment(seed, 0));
      SeedRun other = runs.get(new Assignment(seed, 1));
      if (one != null && other != null) {
        if (one.toll() == null || other.toll() == null) {
          stopped = seed;
        } else {
          without.add(one.toll());
          with.add(other.toll());
        }
      }
    }
    json.put("id", spec.id())
        .put("model", spec.workloads().get(0).model())
        .put("runs", spec.runs())
        .put("done", runs.size())
        .put("over", isOver)
        .putIfPresent("error", error)
        .put("stoppedSeed", stopped);
    Optional<DebtReport> report =
        Optional.ofNullable(spec.debt()).flatMap(request -> DebtReport.of(request, without, with));
    json.putObject("ledger", report, (fields, each) -> each.writeTo(fields));
  }

  private Stream<Row> rows(Resource resource) {
    return switch (resource) {
      case STATUS -> Stream.of(Row.of(resource, JsonText.object(this::writeStatus)));
      case LEDGER -> Stream.of(Row.of(resource, JsonText.object(this::writeLedger)));
      case SCENARIO -> Stream.of(Row.of(resource, spec.workloads().get(0).text()));
      case RUNS ->
          runs.values().stream()
              .map(run -> new Row(resource, run.outcome().hasFailed(), run.json()));
    };
  }

  private Behavior<JobCommand> onRead(Read read) {
    Query query = read.query();
    String body =
        rows(query.resource())
            .filter(row -> !query.failedOnly() || row.failed())
            .skip(query.offset())
            .limit(query.limit())
            .map(Row::body)
            .collect(Collectors.joining());
    read.replyTo().tell(new JobReply(isOver, body));
    return this;
  }

  private Behavior<JobCommand> onCancel(Cancel cancel) {
    isCanceled = true;
    waiting.clear();
    advance();
    return onRead(new Read(Query.of(Resource.STATUS), cancel.replyTo()));
  }
}
