package dev.skew.training.exam;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.DrillSession;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.runs.result.DisplayText;
import dev.skew.training.DrillJob;
import dev.skew.training.DrillReport;
import dev.skew.training.DrillRequest;
import dev.skew.training.OpenDrill;
import dev.skew.training.course.Responder;
import dev.skew.training.progress.DrillTool;
import dev.skew.training.progress.Notice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A drill whose time passes only in the agent's calls, at the pace of a responder script. */
public final class SteppedDrill implements AutoCloseable {
  private static final String NAME = "agent";
  private static final long STEP_NANOS = 10 * SimTime.MILLISECOND;

  /** Builtins take no time, so the end of the drill does not limit the number of lines. */
  private static final int MAX_LINES = 1_000;

  private final DrillRequest request;
  private final OpenDrill drill;
  private final DrillSession session;
  private final Shell shell;
  private int lines;

  public SteppedDrill(DrillRequest request) {
    this.request = request;
    this.drill = DrillJob.open(request);
    this.session = drill.session();
    this.shell = session.shellOf(NAME);
  }

  /** Runs to the moment at which a responder script would start; false if there is none. */
  public boolean awaitPage() {
    Optional<String> variables =
        Responder.awaitPage(session, request.scenario(), request.alerting());
    variables.ifPresent(line -> session.type(NAME, line));
    shell.beforeTool(call -> DrillSession.pauseBefore(call, Responder.HUMAN_PACE));
    return variables.isPresent();
  }

  /** Runs a line until it finishes, or interrupts it at the timeout or the end of the drill. */
  public ShellAnswer run(String line, Duration timeout) throws Refusal {
    if (++lines > MAX_LINES) {
      throw new Refusal("A drill is limited to %d commands. Call finish.".formatted(MAX_LINES));
    }
    List<ShellAnswer> done = new ArrayList<>();
    long limitNanos = session.nowNanos() + timeout.toNanos();
    session.start(new DrillScript.ShellLine(session.nowNanos(), NAME, line), done::add);
    session.advanceTo(session.nowNanos());
    while (done.isEmpty() && !hasEnded() && session.nowNanos() < limitNanos) {
      session.advanceTo(session.nowNanos() + STEP_NANOS);
    }
    if (!done.isEmpty()) {
      return done.get(0);
    }
    session.bastion().cancel(NAME);
    ShellAnswer soFar = done.get(0);
    String advice =
        "Interrupted after %d s. To wait longer, raise timeout_seconds."
            .formatted(timeout.toSeconds());
    return hasEnded() ? soFar : soFar.then(ShellAnswer.failure(soFar.exitCode(), advice));
  }

  /**
   * Advances to the next notice, but by no more than the limit.
   *
   * @return the changes of alerts meanwhile, in lines; empty if there were none, or a notice came
   */
  public String waitForNotice(Duration limit) {
    long sinceNanos = session.nowNanos();
    int known = allNotices().size();
    long limitNanos = session.nowNanos() + limit.toNanos();
    while (!hasEnded() && session.nowNanos() < limitNanos && allNotices().size() == known) {
      session.advanceTo(Math.min(limitNanos, session.nowNanos() + DrillTool.WAIT_STEP.toNanos()));
    }
    return hasEnded() || allNotices().size() > known ? "" : drill.alertChangesSince(sinceNanos);
  }

  public List<Notice> allNotices() {
    return drill.allNotices();
  }

  /** The notices since the previous call. */
  public List<Notice> takeNotices() {
    return drill.takeNotices(/* announcesEnd= */ false);
  }

  /** The time and the shell's prompt, which shows the current host. */
  public String status() {
    return "[%s] %s".formatted(DisplayText.shortClock(session.nowNanos()), shell.prompt().strip());
  }

  public boolean hasEnded() {
    return session.isFinished();
  }

  /** Runs to the end. Must be called only once. */
  public DrillReport finish() {
    drill.session().onStopped();
    return drill.finish();
  }

  @Override
  public void close() {
    drill.close();
  }
}
