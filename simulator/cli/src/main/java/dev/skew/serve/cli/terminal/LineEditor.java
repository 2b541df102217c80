package dev.skew.serve.cli.terminal;

import dev.skew.kernel.text.ControlCharacters;
import dev.skew.kernel.text.Paint;
import dev.skew.rehearse.shell.Foreground;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.serve.cli.console.Console;
import dev.skew.training.live.Session;
import dev.skew.training.progress.Notice;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** Reads commands with history and completion, and prints notices above the line being edited. */
public final class LineEditor {

  private static final Pattern CONTROL =
      Pattern.compile("(" + Pattern.quote(Session.CLEAR) + ")|[\\p{Cc}&&[^\n\t]]");

  private static final long POLL_MILLIS = 250;

  private final Terminal terminal;
  private final Session session;
  private final Console console;
  private final LineReader reader;
  private final AtomicBoolean interrupted = new AtomicBoolean();
  private final AtomicReference<Throwable> pollFailure = new AtomicReference<>();
  private boolean isAtLineStart = true;

  LineEditor(Terminal terminal, Session session, Console console) {
    this.terminal = terminal;
    this.session = session;
    this.console = console;
    CommandParser parser = new CommandParser(session);
    this.reader =
        LineReaderBuilder.builder()
            .terminal(terminal)
            .parser(parser)
            .completer(parser)
            .variable(LineReader.SECONDARY_PROMPT_PATTERN, "> ")
            .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true) // keeps ! and \ as typed
            .option(LineReader.Option.COMPLETE_MATCHER_TYPO, false)
            .option(LineReader.Option.AUTO_MENU, false)
            .option(LineReader.Option.AUTO_REMOVE_SLASH, false)
            .option(LineReader.Option.KITTY_KEYBOARD, false)
            .build();
  }

  /** Whether both standard input and standard output are a terminal. */
  public static boolean isAvailable(Console console) {
    return console.isInteractive() && console.isTerminal();
  }

  /** Runs a session in the terminal of this process, and returns the last exit code. */
  public static int run(Session session, Console console) throws IOException {
    try (Terminal terminal =
        TerminalBuilder.builder()
            .system(true)
            .dumb(true)
            .graphemeCluster(false) // the probe would discard keys that are typed ahead
            .encoding(StandardCharsets.UTF_8)
            .build()) {
      return new LineEditor(terminal, session, console).run();
    }
  }

  int run() {
    Terminal.SignalHandler previous =
        terminal.handle(Terminal.Signal.INT, signal -> interrupted.set(true));
    CountDownLatch closed = new CountDownLatch(1);
    Thread announcer = new Thread(() -> announceUntil(closed), "skew-notices");
    announcer.setDaemon(true);
    announcer.start();
    try {
      int exitCode = 0;
      while (!session.hasExited()) {
        exitCode = readAndRun(exitCode);
      }
      return exitCode;
    } finally {
      closed.countDown();
      join(announcer);
      terminal.handle(Terminal.Signal.INT, previous);
    }
  }

  private int readAndRun(int lastExitCode) {
    String text;
    try {
      text = reader.readLine(session.prompt().replace("%", "%%"));
    } catch (UserInterruptException e) {
      return Foreground.isPrompt(session.prompt())
          ? session.run(Foreground.CTRL_C, this::print, () -> false)
          : lastExitCode;
    } catch (EndOfFileException e) {
      print("exit\n");
      text = "exit";
    }
    if (pollFailure.get() != null) {
      throw new IllegalStateException(pollFailure.get().getMessage(), pollFailure.get());
    }

    interrupted.set(false);
    int exitCode = lastExitCode;
    for (String command : CommandParser.commands(session, text)) {
      if (!interrupted.get() && !session.hasExited()) {
        exitCode = session.run(command, this::print, interrupted::get);
      }
    }
    if (interrupted.get() || !isAtLineStart) {
      print("\n");
    }
    return exitCode;
  }

  private void print(ShellAnswer output) {
    // Logs and stored values are data: they must not move the cursor or change the terminal.
    print(CONTROL.matcher(output.text()).replaceAll("$1"));
  }

  private void print(String text) {
    if (!text.isEmpty()) {
      terminal.writer().print(text);
      terminal.flush();
      isAtLineStart = text.endsWith("\n") || text.endsWith(Session.CLEAR);
    }
  }

  private void announceUntil(CountDownLatch closed) {
    try {
      while (!closed.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        session.poll().forEach(this::announce);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | AssertionError e) {
      pollFailure.set(e);
      reader.printAbove("The simulation stopped with an internal error. Press Enter.");
    }
  }

  private void announce(Notice notice) {
    boolean isPage = notice.kind() == Notice.Kind.PAGE;
    reader.printAbove(
        console.paint(
            isPage ? Paint.WORST : Paint.STRONG, ControlCharacters.toSpaces(notice.line())));
    if (isPage) {
      terminal.writer().print('\u0007');
      terminal.flush();
    }
  }

  private static void join(Thread thread) {
    try {
      thread.join(10 * POLL_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
