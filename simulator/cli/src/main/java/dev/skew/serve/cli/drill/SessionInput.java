package dev.skew.serve.cli.drill;

import dev.skew.kernel.text.ControlCharacters;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.terminal.LineEditor;
import dev.skew.training.live.Session;
import java.io.IOException;

/** Feeds a session from the terminal, or from standard input if that is no terminal. */
final class SessionInput {

  private SessionInput() {}

  /** Returns when the user exits, or at the end of the input. */
  static void run(Session session, Console console) throws IOException {
    if (LineEditor.isAvailable(console)) {
      LineEditor.run(session, console);
      return;
    }
    CommandLineReader lines = new CommandLineReader(console.in());
    while (!session.hasExited()) {
      String command = lines.nextCommand(session::isUnfinished, () -> {});
      if (command == null) {
        return;
      }
      session.run(command, console::print, () -> false);
      printNotices(session, console);
    }
  }

  static void printNotices(Session session, Console console) {
    session.poll().forEach(each -> console.println(ControlCharacters.toSpaces(each.line())));
  }
}
