package dev.skew.rehearse.drill;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.drill.DrillLog.HintRequest;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.rehearse.shell.session.Bastion;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/** A drill in this process. Each participant has a shell with {@code claim} and {@code hint}. */
public final class DrillSession implements AutoCloseable {

  private static final long STEP_NANOS = 10 * SimTime.MILLISECOND;

  private final RunRequest request;
  private final DrillMonitor monitor;
  private final Bastion bastion;
  private final Set<String> participants = new HashSet<>(); // never iterated
  private final List<Claim> claims = new ArrayList<>();
  private final List<HintRequest> hints = new ArrayList<>();
  private final List<Remark> remarks = new ArrayList<>();
  private final List<Integer> injections = new ArrayList<>();
  private final List<ShellLine> path = new ArrayList<>();
  private final List<PlayedDrill.LineResult> answers = new ArrayList<>();
  private int hintLevels = DrillLog.ALL_HINTS;
  private int unfinishedLines;
  private boolean isInteractive;
  private Optional<Long> stoppedNanos = Optional.empty();

  /**
   * Creates a drill at virtual time 0.
   *
   * @param base its commands count as the responders'; if it has an end time, the drill ends then
   */
  public DrillSession(RunRequest base, AlertingConfig alerting, RunListener listener) {
    this(base, alerting, RunbookPack.standard(), listener);
  }

  /** Creates a drill at virtual time 0, with the given runbooks. */
  public DrillSession(
      RunRequest base, AlertingConfig alerting, List<Runbook> runbooks, RunListener listener) {
    this.request = Drills.request(base);
    this.monitor = new DrillMonitor(request);
    base.commands().forEach(each -> monitor.keepOpenUntil(each.atNanos() + 1));
    long limitNanos = Drills.timeLimit(base.scenario()).toNanos();
    if (base.untilNanos().orElse(limitNanos) != limitNanos) {
      monitor.keepOpenUntil(Long.MAX_VALUE);
    }
    this.bastion =
        new Bastion(
            request, runbooks, alerting, new Listeners(List.of(new SessionListener(), listener)));
    monitor.follow(bastion.monitoring(), alerting);
    monitor.hideFaultsFrom(bastion.site());
  }

  /**
   * Delegates to the drill's monitor, but ends the run only after the queued lines have finished.
   */
  private final class SessionListener implements RunListener {

    @Override
    public Optional<TraceListener> traceListener() {
      return monitor.traceListener();
    }

    @Override
    public List<Onlooker> onlookers(Cluster cluster) {
      return monitor.onlookers(cluster);
    }

    @Override
    public boolean endsRun(long atNanos) {
      return unfinishedLines == 0 && monitor.endsRun(atNanos);
    }
  }

  /** Adds the claims and hint requests of a script, which bypass the shell. */
  void preload(DrillLog scripted) {
    hintLevels = scripted.hintLevels();
    for (Claim claim : scripted.claims()) {
      add(claim);
      path.add(new ShellLine(claim.atNanos(), claim.who(), claim.line()));
      monitor.keepOpenUntil(claim.atNanos() + 1);
    }
    for (HintRequest hint : scripted.hints()) {
      hints.add(hint);
      path.add(new ShellLine(hint.atNanos(), hint.who(), "hint"));
      monitor.keepOpenUntil(hint.atNanos() + 1);
    }
  }

  /** Schedules a line. The drill does not end before the line has finished. */
  public void type(String who, long atNanos, String line, Consumer<ShellAnswer> callback) {
    unfinishedLines++;
    start(
        new ShellLine(atNanos, who, line),
        answer -> {
          unfinishedLines--;
          callback.accept(answer);
        });
  }

  /** Runs a line now, and advances time until it has finished. */
  public ShellAnswer type(String who, String line) {
    List<ShellAnswer> done = new ArrayList<>();
    start(new ShellLine(nowNanos(), who, line), done::add);
    bastion.advanceTo(nowNanos());
    while (done.isEmpty()) {
      bastion.advanceTo(isFinished() ? Long.MAX_VALUE : nowNanos() + STEP_NANOS);
    }
    return done.get(0);
  }

  /** Queues a line that does not keep the drill open, such as one typed at a terminal. */
  public void start(ShellLine typed, Consumer<ShellAnswer> callback) {
    boolean isTrainer = typed.who().equals(DrillScript.TRAINER);
    shellOf(typed.who());
    if (!isTrainer) {
      path.add(typed);
      stoppedNanos = stoppedNanos.filter(at -> isFinished()); // an interrupted skip is no stop
    }
    bastion.type(
        typed.who(),
        typed.atNanos(),
        typed.line(),
        (action, number) -> {
          monitor.markAuthor(number, typed.who());
          if (isTrainer) {
            injections.add(number);
            monitor.markInjection(number);
          }
          return isTrainer || !action.isInjection();
        },
        answer -> {
          answers.add(new PlayedDrill.LineResult(typed, answer));
          callback.accept(answer);
        });
  }

  /** Whether a person types the lines; see {@link Submission#claim(String, boolean)}. */
  public void setInteractive(boolean isInteractive) {
    this.isInteractive = isInteractive;
  }

  public Shell shellOf(String who) {
    Shell shell = bastion.shellOf(who);
    if (participants.add(who)) {
      shell.install("claim", "submit a diagnosis", ClaimReader.usage(), call -> claim(who, call));
      shell.install("hint", Hints.DESCRIPTION, "hint", call -> hint(who, call));
      shell.install(Remark.COMMAND, Remark.DESCRIPTION, Remark.USAGE, call -> post(who, call));
      shell.markAsMessage(Remark.COMMAND);
    }
    return shell;
  }

  private Turn claim(String who, Call call) {
    ClaimReader reader = new ClaimReader(request.scenario());
    if (ClaimReader.isQuestion(call.words())) {
      return Turn.done(reader.answer(call.words()));
    }
    String words = String.join(" ", call.words());
    Submission submission = submissionOf(who);
    try {
      Claim claim = submission.claim(words, isInteractive);
      add(claim);
      return Turn.print(reader.receipt(claim));
    } catch (DrillInputException e) {
      keep(submission.refusedClaim(words, e));
      return refuse(call, e);
    }
  }

  private Submission submissionOf(String who) {
    return new Submission(request.scenario(), who, nowNanos(), isFinished());
  }

  /** Exits with 1 after the end of the drill, and otherwise with 2 for invalid arguments. */
  private Turn refuse(Call call, DrillInputException refusal) {
    String prefix = call.tool() + ": ";
    return Turn.fail(isFinished() ? 1 : 2, prefix + String.join("\n" + prefix, refusal.problems()));
  }

  /** The time that a paced responder takes for a command. A status update must not cost a medal. */
  public static Duration pauseBefore(Call call, Duration pace) {
    return call.tool().equals(Remark.COMMAND) ? Duration.ZERO : pace;
  }

  private Turn post(String who, Call call) {
    try {
      Remark update = submissionOf(who).statusUpdate(call.words());
      return keep(update)
          ? Turn.print(update.receipt())
          : Turn.fail(1, Remark.COMMAND + ": " + Remark.limitMessage());
    } catch (DrillInputException e) {
      return refuse(call, e);
    }
  }

  private boolean keep(Remark remark) {
    return remark.fitsAfter(remarks) && remarks.add(remark);
  }

  private void add(Claim claim) {
    claims.add(claim);
    monitor.onClaim(claim);
  }

  private Turn hint(String who, Call call) {
    try {
      HintRequest hintRequest = submissionOf(who).hintRequest();
      hints.add(hintRequest);
      return Turn.print(monitor.hints(log()).answerTo(hintRequest).text());
    } catch (DrillInputException e) {
      return refuse(call, e);
    }
  }

  /** What has started the clock of a course drill, if anything. */
  public Optional<Callout> callout() {
    return monitor.callout();
  }

  /** What the scripted stakeholders have said so far. */
  public List<StakeholderMessage> messages() {
    return monitor.stakeholders(log(), nowNanos()).sent();
  }

  public Bastion bastion() {
    return bastion;
  }

  public long nowNanos() {
    return bastion.run().nowNanos();
  }

  /** Whether a fault has occurred, and the cluster has recovered from all. */
  public boolean isResolved() {
    List<HiddenFault> faults = monitor.faults();
    return !faults.isEmpty() && faults.stream().allMatch(HiddenFault::isResolved);
  }

  public boolean isFinished() {
    return bastion.run().isFinished();
  }

  /** Advances to a time, or to the end of the drill if that is earlier. */
  public void advanceTo(long nanos) {
    bastion.advanceTo(nanos);
  }

  private DrillLog log() {
    return new DrillLog(
        claims.stream().sorted(Comparator.comparingLong(Claim::atNanos)).toList(),
        hints.stream().sorted(Comparator.comparingLong(HintRequest::atNanos)).toList(),
        injections,
        hintLevels,
        path.stream().sorted(Comparator.comparingLong(ShellLine::atNanos)).toList(),
        remarks,
        stoppedNanos);
  }

  /** The responders skip to the end, so stakeholders expect nothing more of them. */
  public void onStopped() {
    if (!isFinished()) {
      stoppedNanos = Optional.of(nowNanos());
    }
  }

  /** Runs to the end of the drill. Must be called only once. */
  public PlayedDrill finish() {
    Run run = bastion.run();
    bastion.advanceTo(run.endNanos());
    OptionalLong until =
        request.untilNanos().isPresent() ? OptionalLong.of(run.endNanos()) : OptionalLong.empty();
    return new PlayedDrill(
        new RunRequest(request.scenario(), request.seed(), run.commands(), until),
        monitor,
        log(),
        run.report(),
        answers);
  }

  @Override
  public void close() {
    bastion.close();
  }
}
