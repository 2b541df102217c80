package dev.skew.rehearse.shell.session;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.SiteRecorder;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.runbook.Checklists;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.Tick;
import dev.skew.rehearse.shell.Outcome;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A run with one shell per user. The caller advances time, and other users can type while a tool
 * waits. Changes become commands of the run, so replaying those reproduces its history.
 */
public final class Bastion implements AutoCloseable {

  private static final Outcome RUN_ENDED = Outcome.refused("the run has ended and is read-only");

  /** Longer than any tool's timeout. */
  private static final long MAX_WAIT_NANOS = 60 * SimTime.MINUTE;

  private static final long STEP_NANOS = 10 * SimTime.MILLISECOND;

  private final List<FaultEvent> events = new ArrayList<>();
  private final PriorityQueue<Step> steps =
      new PriorityQueue<>(
          Comparator.comparingLong(Step::atNanos).thenComparingLong(Step::sequence));
  private final Map<String, Session> sessions = new HashMap<>(); // never iterated
  private final SiteRecorder site;
  private final Monitoring monitoring;
  private final LocalSilences silences;
  private final Run run;
  private final Checklists checklists;
  private long sequence;

  /** A scheduled action. */
  private record Step(long atNanos, long sequence, Runnable action) {}

  /** Authorizes each operator action just before it is performed. */
  @FunctionalInterface
  public interface Permission {

    /**
     * Whether a command may run.
     *
     * @param number the command's index in the run, from 0
     */
    boolean isGranted(Turn.Act act, int number);
  }

  /**
   * Starts a run at time zero.
   *
   * @param runbooks whose checklists all users share
   */
  public Bastion(
      RunRequest request, List<Runbook> runbooks, AlertingConfig alerting, RunListener listener) {
    this.site = new SiteRecorder(request.scenario());
    this.monitoring = new Monitoring(request, alerting.rules());
    this.run =
        Run.begin(
            request,
            new Listeners(
                List.of(site, monitoring, alerting, new FaultEventCollector(events), listener)));
    this.silences = new LocalSilences(run, monitoring, alerting.routingFor(request.scenario()));
    this.checklists = new Checklists(runbooks, site, monitoring);
  }

  /** Collects the fault events of actions. */
  private record FaultEventCollector(List<FaultEvent> events) implements RunListener {

    @Override
    public Optional<TraceListener> traceListener() {
      return Optional.of(
          (atNanos, event) -> {
            if (event instanceof FaultEvent fault) {
              events.add(fault);
            }
          });
    }
  }

  public SiteRecorder site() {
    return site;
  }

  /** The alerts and notifications up to the given time, with this run's silences. */
  public AlertHistory alerts(long atNanos) {
    return silences.alerts(atNanos);
  }

  public Monitoring monitoring() {
    return monitoring;
  }

  /** The faults and the outcomes of commands so far. */
  public List<FaultEvent> faultEvents() {
    return List.copyOf(events);
  }

  public Run run() {
    return run;
  }

  /** A user's shell, created on first use. */
  public Shell shellOf(String user) {
    return session(user).shell;
  }

  private Session session(String user) {
    return sessions.computeIfAbsent(
        user,
        name -> {
          Shell shell = new Shell(site, monitoring, checklists, this::alerts);
          shell.connect(silences::alertmanager);
          return new Session(shell);
        });
  }

  /**
   * Schedules a user's command line, which waits for the previous one to finish.
   *
   * @param atNanos not before the run's current time
   * @param then receives the output when the line finishes
   */
  public void type(
      String user, long atNanos, String line, Permission permission, Consumer<ShellAnswer> then) {
    Line typed = new Line(line, permission, then);
    steps.add(new Step(atNanos, sequence++, () -> session(user).handle(typed)));
  }

  /** Interrupts a user's waiting line, as Ctrl-C does. Lines typed ahead then run. */
  public void cancel(String user) {
    session(user).cancel();
  }

  /** Advances the run to the given time, executing the steps that are due. */
  public void advanceTo(long nanos) {
    while (!steps.isEmpty() && steps.element().atNanos() <= nanos) {
      runNextStep();
    }
    run.advanceTo(Math.max(nanos, run.nowNanos()));
  }

  /** The time of the next step. */
  long nextNanos() {
    return steps.element().atNanos();
  }

  void runNextStep() {
    Step next = steps.remove();
    run.advanceTo(Math.max(next.atNanos(), run.nowNanos()));
    next.action().run();
  }

  private record Line(String text, Permission permission, Consumer<ShellAnswer> then) {}

  /** One user's shell and queued lines. */
  private final class Session {

    private final Shell shell;
    private final Deque<Line> lines = new ArrayDeque<>();

    /** The step that resumes the current line. */
    private @Nullable Step waiting;

    Session(Shell shell) {
      this.shell = shell;
    }

    void handle(Line line) {
      lines.addLast(line);
      if (lines.size() == 1) {
        drive(shell.type(line.text()));
      }
    }

    void cancel() {
      if (!lines.isEmpty()) {
        steps.removeIf(step -> step.equals(waiting));
        drive(Turn.done(shell.cancel()));
      }
    }

    private void resumeAt(long atNanos, Runnable action) {
      waiting = new Step(atNanos, sequence++, action);
      steps.add(waiting);
    }

    private void drive(@Nullable Turn first) {
      Turn turn = first;
      while (turn != null) {
        turn = turn instanceof Turn.Done done ? next(done.answer()) : handle(turn);
      }
    }

    /** Finishes a line and starts the next, if any. */
    private @Nullable Turn next(ShellAnswer answer) {
      lines.remove().then().accept(answer);
      return lines.isEmpty() ? null : shell.type(lines.element().text());
    }

    /** Executes a turn; null if the line has to wait. */
    private @Nullable Turn handle(Turn turn) {
      if (turn instanceof Turn.Sleep sleep) {
        resumeAt(run.nowNanos() + sleep.time().toNanos(), () -> drive(sleep.then().get()));
        return null;
      }
      if (turn instanceof Turn.Tick tick) {
        checklists.tick(new Tick(tick.runbook(), tick.step(), run.nowNanos()));
        return tick.then().get();
      }
      if (turn instanceof Turn.Request request) {
        String refusal = request.call().tool() + ": not available in this session";
        return request.then().apply(ShellAnswer.failure(1, refusal));
      }
      Turn.Act act = (Turn.Act) turn;
      if (run.isFinished()) {
        return act.then().apply(RUN_ENDED);
      }
      return lines.element().permission().isGranted(act, run.performedCount())
          ? await(act, perform(act), run.nowNanos() + MAX_WAIT_NANOS)
          : act.then().apply(Outcome.refused("only the trainer can inject faults"));
    }

    private @Nullable Turn await(Turn.Act act, String id, long deadlineNanos) {
      if (act.isAnswered()
          && !isAnswered(id)
          && run.nowNanos() < deadlineNanos
          && !run.isFinished()) {
        resumeAt(run.nowNanos() + STEP_NANOS, () -> drive(await(act, id, deadlineNanos)));
        return null;
      }
      return act.then()
          .apply(Outcome.of(events.stream().filter(each -> each.entry().equals(id)).toList()));
    }
  }

  private String perform(Turn.Act act) {
    try {
      return run.perform(new TimedCommand(run.nowNanos(), act.line(), "", !act.isInjection()));
    } catch (FaultSyntaxException e) {
      throw new IllegalStateException("a tool generated an invalid command", e);
    }
  }

  private boolean isAnswered(String id) {
    return events.stream()
        .anyMatch(
            event ->
                event.entry().equals(id)
                    && (event instanceof FaultEvent.Answered
                        || event instanceof FaultEvent.Refused));
  }

  @Override
  public void close() {
    run.close();
  }
}
