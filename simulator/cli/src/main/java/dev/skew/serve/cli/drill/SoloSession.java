package dev.skew.serve.cli.drill;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.interpreter.Completion;
import dev.skew.training.live.Session;
import dev.skew.training.progress.DrillTool;
import dev.skew.training.progress.Notice;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A self-paced drill as {@code skew train} plays it: the shell closes when the drill has ended. */
final class SoloSession implements Session {

  private final Session drill;
  private final String bastionPrompt;
  private boolean isWarned;
  private boolean hasExited;
  private volatile boolean isRunning;

  SoloSession(Session drill) {
    this.drill = drill;
    this.bastionPrompt = userAndHost(drill.prompt());
  }

  private static String userAndHost(String prompt) {
    return prompt.replaceFirst(":.*", "");
  }

  @Override
  public String prompt() {
    return drill.prompt();
  }

  @Override
  public boolean hasExited() {
    return hasExited;
  }

  @Override
  public boolean hasEnded() {
    return drill.hasEnded();
  }

  @Override
  public int run(String line, Consumer<ShellAnswer> output, BooleanSupplier isInterrupted) {
    isRunning = true;
    boolean exits =
        line.matches("\\s*(exit|logout)(\\s+\\d+)?\\s*")
            && userAndHost(prompt()).equals(bastionPrompt);
    int exitCode = 0;
    if (exits && !isWarned && !hasEnded()) {
      output.accept(
          ShellAnswer.failure(
              1, "The drill is still running. Exit again to end it and be scored."));
    } else if (!hasEnded()) {
      exitCode = exits ? 0 : drill.run(line, output, isInterrupted);
      if (exits || drill.hasExited()) {
        finish(output, isInterrupted);
      }
    }
    isWarned = exits;
    hasExited |= hasEnded();
    isRunning = hasExited;
    return exitCode;
  }

  /** Skips to the end of the drill, unless interrupted, and exits. */
  void finish(Consumer<ShellAnswer> output, BooleanSupplier isInterrupted) {
    if (!hasEnded()) {
      output.accept(ShellAnswer.failure(0, "Skipping to the end. Ctrl-C quits without a score."));
      drill.run(DrillTool.FINISH.label(), output, isInterrupted);
    }
    hasExited = true;
  }

  @Override
  public Completion complete(String line, int cursor) {
    return drill.complete(line, cursor);
  }

  @Override
  public List<Notice> poll() {
    return drill.poll().stream().map(this::withInstruction).toList();
  }

  private Notice withInstruction(Notice notice) {
    return notice.kind() == Notice.Kind.END
        ? new Notice(
            notice.atNanos(),
            notice.kind(),
            "The drill has ended." + (isRunning ? "" : " Press Enter for your score."))
        : notice;
  }
}
