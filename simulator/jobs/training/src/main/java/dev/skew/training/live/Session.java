package dev.skew.training.live;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.interpreter.Completion;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.training.progress.Notice;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** An open on-call shell. {@link #poll} is called from a second thread. */
public interface Session {

  /** The only control sequence that the shell's output may contain. */
  String CLEAR = "\u001b[H\u001b[2J";

  String prompt();

  /** Whether a typed text continues on the next line. */
  default boolean isUnfinished(String text) {
    return Shell.isUnfinished(prompt(), text);
  }

  /** Whether the user has exited the shell. */
  boolean hasExited();

  boolean hasEnded();

  /**
   * Runs a command line until it ends or is interrupted.
   *
   * @param output receives output as it is produced
   * @return the exit code
   */
  int run(String line, Consumer<ShellAnswer> output, BooleanSupplier isInterrupted);

  Completion complete(String line, int cursor);

  /** The notices since the previous call. */
  List<Notice> poll();
}
