package dev.skew.serve.cli;

import dev.skew.kernel.text.WrappedText;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.Services;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;

/** Runs command lines in process and captures their output. */
public final class Terminal {

  private static final Pattern STACK_FRAME =
      Pattern.compile("^\\s+at [\\w.$]+\\(", Pattern.MULTILINE);

  private final SimulationRunner runner;
  private boolean isInteractive;
  private Path directory = Path.of("");
  private Optional<Path> cacheDirectory = Optional.empty();
  private InputStream stdin = InputStream.nullInputStream();

  private volatile Supplier<String> output = () -> "";
  private final CompletableFuture<Boolean> interrupted = new CompletableFuture<>();

  public Terminal(SimulationRunner runner) {
    this.runner = runner;
  }

  /** Uses the production simulation runner. */
  public static Terminal real() {
    return new Terminal(new Simulation());
  }

  /** Simulates an interactive terminal, with colors and progress. */
  public Terminal interactive() {
    isInteractive = true;
    return this;
  }

  /** Sets where commands look for a project. Relative arguments are not affected. */
  public Terminal in(Path workingDirectory) {
    directory = workingDirectory;
    return this;
  }

  /** Gives the user a cache directory. */
  public Terminal cachingIn(Path root) {
    cacheDirectory = Optional.of(root.resolve("runs"));
    return this;
  }

  /** Sets standard input. */
  public Terminal piped(String text) {
    stdin = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    return this;
  }

  /** Presses Ctrl-C, which takes effect as soon as a command handles it. */
  public void interrupt() {
    interrupted.complete(true);
  }

  private Runnable onInterrupt(Runnable handler) {
    CompletableFuture<Void> handled = interrupted.thenRun(handler);
    return () -> handled.cancel(false);
  }

  /** What the command that runs on another thread has printed so far. */
  public String outputSoFar() {
    return output.get();
  }

  public Answer type(String... arguments) {
    return capture(main -> main.run(arguments));
  }

  /** Parses a command line without running it, and throws if it is invalid. */
  void parse(String... arguments) {
    capture(
        main -> {
          main.commandLine(arguments).parseArgs(arguments);
          return ExitCode.MET;
        });
  }

  private Answer capture(ToIntFunction<Main> action) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    output = () -> out.toString(StandardCharsets.UTF_8) + err.toString(StandardCharsets.UTF_8);
    AtomicLong clockNanos = new AtomicLong();
    Services services =
        new Services(
            runner,
            "1.2.3",
            "./skew",
            () -> clockNanos.addAndGet(1_000_000_000L),
            directory,
            cacheDirectory,
            this::onInterrupt);

    Console console =
        new Console(
            stdin,
            stream(out),
            stream(err),
            isInteractive,
            isInteractive,
            isInteractive,
            isInteractive ? 80 : 0);
    int exitCode = action.applyAsInt(new Main(services, console));
    return new Answer(
        exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  private static PrintStream stream(ByteArrayOutputStream out) {
    return new PrintStream(out, true, StandardCharsets.UTF_8);
  }

  /** The exit code and output of a command line. */
  public record Answer(int exitCode, String out, String err) {

    /** With each wrapped sentence of a report on one line. */
    public Answer unwrapped() {
      return new Answer(exitCode, WrappedText.joined(out), err);
    }

    public boolean showsAStackTrace() {
      return STACK_FRAME.matcher(out + err).find();
    }
  }
}
