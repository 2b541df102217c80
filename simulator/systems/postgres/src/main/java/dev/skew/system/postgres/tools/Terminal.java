package dev.skew.system.postgres.tools;

import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import java.time.Duration;
import java.util.Iterator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The output and the prompts of one call of {@code patronictl}. */
final class Terminal {
  /** Ends the command, whose message has been printed. */
  static final class Exit extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private Exit() {
      super(null, null, false, false);
    }
  }

  private final Call call;
  private @Nullable Iterator<String> answers;
  private ShellAnswer pending = ShellAnswer.NOTHING;

  Terminal(Call call) {
    this.call = call;
  }

  /** Runs the work up to its next wait, and prints what it has written until then. */
  Turn step(Supplier<Turn> work) {
    try {
      Turn next = work.get();
      return new Turn.Output(take(), () -> next);
    } catch (Exit e) {
      return Turn.done(take().withExitCode(1));
    }
  }

  Turn sleep(int seconds, Supplier<Turn> then) {
    return new Turn.Sleep(Duration.ofSeconds(seconds), () -> step(then));
  }

  void print(String text) {
    pending = pending.then(new ShellAnswer(text, "", 0));
  }

  /** Prints a line, and ends the command or its part for one member. */
  Turn finish(String line) {
    print(line.isEmpty() ? "" : line + "\n");
    return Turn.print("");
  }

  void warn(String line) {
    pending = pending.then(ShellAnswer.failure(0, line));
  }

  Exit error(String message) {
    warn("Error: " + message);
    return new Exit();
  }

  /** Reads a line of standard input; an empty one selects the default. */
  String prompt(String question, String fallback) {
    String answer = ask(question + " [" + fallback + "]: ");
    return answer.isEmpty() ? fallback : answer;
  }

  boolean confirm(String question) {
    return ask(question + " [y/N]: ").matches("(?i)y|yes");
  }

  private String ask(String prompt) {
    print(prompt);
    answers = answers == null ? call.input().lines().iterator() : answers;
    if (answers.hasNext()) {
      return answers.next().strip();
    }
    warn("Aborted!");
    warn(
        call.hasInput()
            ? ""
            : "hint: this shell cannot read from the keyboard; pass --force, or pipe the answers");
    throw new Exit();
  }

  private ShellAnswer take() {
    ShellAnswer taken = pending;
    pending = ShellAnswer.NOTHING;
    return taken;
  }
}
