package dev.skew.training.live;

import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.DrillSession;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.interpreter.Completion;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.training.DrillJob;
import dev.skew.training.DrillReport;
import dev.skew.training.DrillRequest;
import dev.skew.training.OpenDrill;
import dev.skew.training.progress.Briefing;
import dev.skew.training.progress.DrillTool;
import dev.skew.training.progress.Notice;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A drill in this process whose virtual time follows the wall clock. */
final class LiveDrill implements Session, AutoCloseable {

  private static final long TICK_NANOS = 20_000_000;

  private final String trainee;
  private final LongSupplier wallNanos;
  private final OpenDrill drill;
  private final DrillSession session;
  private final Shell shell;

  /** Virtual time minus wall time. */
  private long offsetNanos;

  private boolean isSkipping;
  private @Nullable ShellAnswer answer;

  LiveDrill(DrillRequest request, String trainee, Briefing briefing, LongSupplier wallNanos) {
    this.trainee = trainee;
    this.wallNanos = wallNanos;
    this.drill = DrillJob.open(request);
    this.session = drill.session();
    this.shell = session.shellOf(trainee);
    install(DrillTool.BRIEFING, () -> Turn.print(briefing.plainText()));
    install(DrillTool.FINISH, this::skipToEnd);
    install(DrillTool.WAIT, this::waitForNotice);
    this.offsetNanos = -wallNanos.getAsLong();
  }

  private Turn skipToEnd() {
    session.onStopped();
    return skipUntil(() -> false, Long.MAX_VALUE, session.nowNanos());
  }

  void setInteractive(boolean isInteractive) {
    session.setInteractive(isInteractive);
  }

  private void install(DrillTool tool, Supplier<Turn> action) {
    shell.install(
        tool.label(),
        tool.description(),
        tool.usage(),
        call -> call.words().isEmpty() ? action.get() : Turn.done(tool.unexpectedArguments()));
  }

  private Turn waitForNotice() {
    int known = drill.allNotices().size();
    return skipUntil(
        () -> drill.allNotices().size() > known,
        session.nowNanos() + DrillTool.maxWait(known).toNanos(),
        session.nowNanos());
  }

  private Turn skipUntil(BooleanSupplier condition, long limitNanos, long sinceNanos) {
    boolean hasNotice = session.isFinished() || condition.getAsBoolean();
    isSkipping = !hasNotice && session.nowNanos() < limitNanos;
    return isSkipping
        ? new Turn.Sleep(DrillTool.WAIT_STEP, () -> skipUntil(condition, limitNanos, sinceNanos))
        : Turn.done(hasNotice ? ShellAnswer.NOTHING : drill.waitedSince(sinceNanos));
  }

  @Override
  public synchronized String prompt() {
    return shell.prompt();
  }

  @Override
  public synchronized boolean hasExited() {
    return shell.hasExited();
  }

  @Override
  public synchronized boolean hasEnded() {
    return session.isFinished();
  }

  @Override
  public int run(String line, Consumer<ShellAnswer> output, BooleanSupplier isInterrupted) {
    start(line);
    int shownChars = 0;
    while (true) {
      Step step = step(isInterrupted.getAsBoolean());
      ShellAnswer unseen = step.output().after(shownChars);
      shownChars += unseen.text().length();
      output.accept(unseen);
      if (step.isLast()) {
        return step.output().exitCode();
      }
      LockSupport.parkNanos(step.isSkipping() ? 0 : TICK_NANOS);
    }
  }

  private synchronized void start(String line) {
    advance();
    answer = null;
    if (line.isBlank()) {
      answer = ShellAnswer.NOTHING;
    } else {
      long now = session.nowNanos();
      session.start(new DrillScript.ShellLine(now, trainee, line), ended -> answer = ended);
      session.advanceTo(now);
    }
  }

  private record Step(ShellAnswer output, boolean isLast, boolean isSkipping) {}

  private synchronized Step step(boolean isInterrupted) {
    if (answer == null && !isInterrupted) {
      advance();
    }
    if (answer == null && (isInterrupted || session.isFinished())) {
      isSkipping = false;
      session.bastion().cancel(trainee);
    }
    return answer == null
        ? new Step(shell.output(), /* isLast= */ false, isSkipping)
        : new Step(answer, /* isLast= */ true, /* isSkipping= */ false);
  }

  /**
   * Advances by at most one step, so that the drill does not time out while the process is
   * suspended.
   */
  private void advance() {
    if (session.isFinished()) {
      return;
    }
    long wall = wallNanos.getAsLong();
    long limit = session.nowNanos() + DrillTool.WAIT_STEP.toNanos();
    if (isSkipping || wall + offsetNanos > limit) {
      offsetNanos = limit - wall;
    }
    session.advanceTo(wall + offsetNanos);
  }

  @Override
  public synchronized Completion complete(String line, int cursor) {
    return shell.complete(line, cursor);
  }

  @Override
  public synchronized List<Notice> poll() {
    advance();
    return drill.takeNotices(/* announcesEnd= */ true);
  }

  synchronized DrillReport finish() {
    return drill.finish();
  }

  @Override
  public synchronized void close() {
    drill.close();
  }
}
