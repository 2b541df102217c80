package dev.skew.serve.cli;

import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Services;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/** Types command lines into the program and keeps what it answers. */
public final class Terminal {

  private static final Pattern STACK_FRAME =
      Pattern.compile("^\\s+at [\\w.$]+\\(", Pattern.MULTILINE);

  private final SimulationRunner runner;
  private boolean isWatched;
  private InputStream typed = InputStream.nullInputStream();

  public Terminal(SimulationRunner runner) {
    this.runner = runner;
  }

  /** With the simulation that the real program uses. */
  public static Terminal wired() {
    return new Terminal(Wiring.runner());
  }

  /** With a person in front of it, who sees colours and progress. */
  public Terminal watched() {
    isWatched = true;
    return this;
  }

  /** With a text on its standard input. */
  public Terminal piped(String text) {
    typed = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    return this;
  }

  public Answer type(String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    AtomicLong clockNanos = new AtomicLong();
    Services services =
        new Services(
            runner,
            Wiring::parse,
            Wiring::study,
            "1.2.3",
            "./skew",
            () -> clockNanos.addAndGet(1_000_000_000L));
    Console console =
        new Console(
            typed, stream(out), stream(err), isWatched, isWatched, isWatched, isWatched ? 80 : 0);
    int exitCode = new Main(services, console).run(arguments);
    return new Answer(
        exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  private static PrintStream stream(ByteArrayOutputStream out) {
    return new PrintStream(out, true, StandardCharsets.UTF_8);
  }

  /** What came of a command line. */
  public record Answer(int exitCode, String out, String err) {

    public boolean showsAStackTrace() {
      return STACK_FRAME.matcher(out + err).find();
    }
  }
}
