package dev.skew.rehearse.shell;

import java.util.regex.Pattern;

/** An interactive program, which reads the typed lines instead of the shell until it ends. */
public interface Foreground {

  /** The line that a terminal sends for Ctrl-C at a program's prompt. */
  String CTRL_C = "\u0003";

  /** The form of a program's prompt, by which a terminal tells it from that of the shell. */
  Pattern PROMPT = Pattern.compile("[^@]*[#>] ");

  static boolean isPrompt(String prompt) {
    return PROMPT.matcher(prompt).matches();
  }

  String name();

  String prompt();

  /** Whether a line starts work, and so takes as long to type as a call of a tool. */
  boolean startsWork(String line);

  Turn read(String line);

  /** Discards its unfinished input and work, and returns a message, which can be empty. */
  String interrupt();

  boolean hasEnded();
}
