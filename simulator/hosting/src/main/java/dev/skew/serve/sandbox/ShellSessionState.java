package dev.skew.serve.sandbox;

import dev.skew.kernel.text.Listing;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.SavedSession;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.training.progress.Notice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of a shell session between requests. Like its {@link SandboxRun}, it is used by one
 * thread at a time.
 */
public final class ShellSessionState {

  /** The kind of the saved entries that the server adds to those of the shell. */
  private static final String SERVER = "server";

  private static final int MAX_LISTED = 5;
  private static final String LIMIT =
      "the server stores %d MB of a session and %d kB of a name"
          .formatted(StoredShells.MAX_SESSION_SIZE / 1_000_000, SavedSession.MAX_KEY_SIZE / 1_000);

  final ShellSessions owner;
  final @Nullable ShellSessionId id;
  private final Shell shell;

  /** Messages for the next reply, and the exit code of a line that a restart has ended. */
  private ShellAnswer notes = ShellAnswer.NOTHING;

  private String omitted = "";
  private String line = "";
  private boolean isPauseReported;
  private int sentChars;
  private int sentNotices;
  private @Nullable ShellWait suspended;

  ShellSessionState(ShellSessions owner, @Nullable ShellSessionId id, Shell shell) {
    this.owner = owner;
    this.id = id;
    this.shell = shell;
  }

  public Shell shell() {
    return shell;
  }

  void restore(Map<String, List<String>> entries, boolean hasExpired) {
    SavedSession saved = new SavedSession(entries);
    List<String> lost = shell.restore(saved);
    sentNotices = Integer.parseInt(saved.value(SERVER, "notices", "0"));
    if (hasExpired) {
      note(
          0,
          "this session is new: its files, variables and history were removed to make room for other sessions");
    }
    if (!lost.isEmpty()) {
      note(0, "the session was restored without " + listed(lost));
    }
    for (String names : saved.fields(SERVER, "omitted")) {
      note(0, "the session was restored without " + names + ", because " + LIMIT);
    }
    if (Boolean.parseBoolean(saved.value(SERVER, "running", "false"))) {
      note(
          Jump.INTERRUPTED,
          "the session was restored, but its last line was interrupted; check what that line has changed before you repeat it");
    }
  }

  /** The state to store; null for a session of one line. */
  public StoredShells.@Nullable Session save() {
    if (id == null) {
      return null;
    }
    SavedSession saved = shell.save();
    String before = omitted;
    omitted = listed(saved.shrinkTo(StoredShells.MAX_SESSION_SIZE));
    if (!omitted.isEmpty()) {
      saved.put(SERVER, "omitted", omitted);
      if (!omitted.equals(before)) {
        note(0, LIMIT + ", so a restart or an idle period would lose " + omitted);
      }
    }
    saved.put(SERVER, "notices", String.valueOf(sentNotices));
    saved.put(SERVER, "running", String.valueOf(shell.isBusy()));
    return new StoredShells.Session(id, saved.entries());
  }

  private static String listed(List<String> names) {
    return Listing.of(names.stream().map(name -> "%.200s".formatted(name)).toList(), MAX_LISTED);
  }

  private void note(int exitCode, String text) {
    notes = notes.then(ShellAnswer.failure(exitCode, "skew: " + text));
  }

  /** Returns and clears the messages for the next reply. */
  public ShellAnswer takeNotes() {
    ShellAnswer taken = notes;
    notes = ShellAnswer.NOTHING;
    return taken;
  }

  /** Reports each pause of the clock once to a line that keeps waiting. */
  public void onWaiting(boolean isPaused) {
    if (isPaused && !isPauseReported) {
      note(
          0,
          "the clock is paused; this line continues when the trainer resumes it, and Ctrl-C interrupts it");
    }
    isPauseReported = isPaused;
  }

  /** Prepares for a new line. A command that its client has abandoned is interrupted. */
  public void begin(String typed) {
    line = typed;
    if (shell.isBusy()) {
      shell.cancel();
    }
    suspended = null;
    sentChars = 0;
    isPauseReported = false;
  }

  /** The line that is running. */
  public String line() {
    return line;
  }

  /** The line that has just ended; empty if an earlier call has returned it. */
  public String takeLine() {
    String taken = line;
    line = "";
    return taken;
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
