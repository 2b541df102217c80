package dev.skew.training.live;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.interpreter.Completion;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.training.progress.Notice;
import dev.skew.training.progress.NoticeWatch;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A local run that is paused between commands. */
public final class LocalShellSession implements Session {

  /** Virtual time is not tied to the clock here, so {@code watch} would flash by unread. */
  private static final int SCREEN_MILLIS = 1000;

  private static final int LINE_MILLIS = 50;

  private final SingleUserShell userShell;
  private final NoticeWatch notices;
  private final long endNanos;
  private int shownChars;

  public LocalShellSession(SingleUserShell userShell, NoticeWatch notices, long endNanos) {
    this.userShell = userShell;
    this.notices = notices;
    this.endNanos = endNanos;
  }

  @Override
  public synchronized String prompt() {
    return userShell.shell().prompt();
  }

  @Override
  public synchronized boolean hasExited() {
    return userShell.shell().hasExited();
  }

  @Override
  public synchronized boolean hasEnded() {
    return notices.nowNanos() >= endNanos;
  }

  @Override
  public synchronized int run(
      String line, Consumer<ShellAnswer> output, BooleanSupplier isInterrupted) {
    shownChars = 0;
    ShellAnswer answer =
        userShell.type(
            line,
            soFar -> {
              String unseen = show(soFar, output);
              if (!unseen.isEmpty()) {
                pause(unseen.contains(CLEAR) ? SCREEN_MILLIS : LINE_MILLIS, isInterrupted);
              }
              return !isInterrupted.getAsBoolean();
            });
    show(answer, output);
    return answer.exitCode();
  }

  private String show(ShellAnswer soFar, Consumer<ShellAnswer> output) {
    ShellAnswer unseen = soFar.after(shownChars);
    shownChars += unseen.text().length();
    output.accept(unseen);
    return unseen.text();
  }

  private static void pause(int millis, BooleanSupplier isInterrupted) {
    for (int left = millis; left > 0 && !isInterrupted.getAsBoolean(); left -= LINE_MILLIS) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LINE_MILLIS));
    }
  }

  @Override
  public synchronized Completion complete(String line, int cursor) {
    return userShell.shell().complete(line, cursor);
  }

  @Override
  public synchronized List<Notice> poll() {
    return notices.take(userShell.alerts(), hasEnded());
  }
}
