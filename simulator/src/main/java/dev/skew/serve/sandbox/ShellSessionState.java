package dev.skew.serve.sandbox;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.serve.training.Notice;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of a shell session between requests. Like its {@link SandboxRun}, it is used by one
 * thread at a time.
 */
public final class ShellSessionState {

  private final Shell shell;
  private boolean isSetUp;
  private int sentChars;
  private int sentNotices;
  private @Nullable ShellWait suspended;

  ShellSessionState(Shell shell) {
    this.shell = shell;
  }

  public Shell shell() {
    return shell;
  }

  /** Runs {@code setUp} if this is the first request of the session. */
  public void setUpOnce(Runnable setUp) {
    if (!isSetUp) {
      isSetUp = true;
      setUp.run();
    }
  }

  /** Prepares for a new line. A command that its client has abandoned is interrupted. */
  public void reset() {
    if (shell.isBusy()) {
      shell.cancel();
    }
    suspended = null;
    sentChars = 0;
  }

  /** Keeps a waiting command until the client requests more output. */
  public void suspend(ShellWait wait) {
    suspended = wait;
  }

  public Optional<ShellWait> resume() {
    Optional<ShellWait> wait = Optional.ofNullable(suspended);
    suspended = null;
    return wait;
  }

  /** The part of a command's output that no earlier call has returned. */
  public ShellAnswer unsent(ShellAnswer output) {
    ShellAnswer rest = output.after(sentChars);
    sentChars = output.text().length();
    return rest;
  }

  /** The notices that no earlier call has returned. */
  public List<Notice> unsent(List<Notice> all) {
    List<Notice> rest = List.copyOf(all.subList(Math.min(sentNotices, all.size()), all.size()));
    sentNotices = all.size();
    return rest;
  }

  public int sentNotices() {
    return sentNotices;
  }
}
