package dev.skew.rehearse.shell.interpreter;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.ShellAnswer.Chunk;
import dev.skew.rehearse.shell.ToolSession;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.WorkMeter;
import dev.skew.rehearse.shell.syntax.Glob;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A running command line: its output, clock and limits. */
final class Job {

  static final int MAX_STEPS = 100_000;
  static final Duration MAX_TIME = Duration.ofHours(2);

  /** A loop that waits between iterations does not run out of steps. */
  private static final long NANOS_PER_REFUNDED_STEP = 5 * SimTime.MILLISECOND;

  final ToolSession session;
  final Commands commands;

  /** Run before each wait, to flush buffered output. */
  final Deque<Supplier<Task<Integer>>> flushes = new ArrayDeque<>();

  /** Run when the line ends. */
  final List<Runnable> cleanups = new ArrayList<>();

  /** The value of {@link #elapsedNanos} at which the innermost {@code timeout} expires. */
  long deadlineNanos = Long.MAX_VALUE;

  /** The number of enclosing commands that have been paced already, such as ssh. */
  int paced;

  /** The job of the typed line, whose steps a nested job spends. */
  private final @Nullable Job root;

  private final WorkMeter meter;
  private final List<Chunk> chunks = new ArrayList<>();
  private long characters;
  private long steps;
  private long elapsedNanos;
  private boolean isCancelled;

  Job(ToolSession session, Commands commands, @Nullable Job root) {
    this.session = session;
    this.commands = commands;
    this.root = root;
    this.meter = session.meter();
    if (root == null) {
      meter.take(); // Completions also read files.
      meter.restartClock();
    }
  }

  /** Adds to what the terminal shows. */
  void print(boolean isError, String text) {
    int length = (int) Math.min(text.length(), Math.max(0, WorkMeter.MAX_CHARACTERS - characters));
    chunks.add(new Chunk(isError, text.substring(0, length)));
    characters += length;
    if (length < text.length()) {
      throw Jump.tooMuchOutput();
    }
  }

  ShellAnswer output() {
    return new ShellAnswer(chunks, 0);
  }

  /** Returns and clears the output so far. */
  ShellAnswer takeOutput() {
    ShellAnswer output = output();
    chunks.clear();
    return output;
  }

  void spend(long cost) {
    if (root != null) {
      root.spend(cost);
      return;
    }
    steps += cost + meter.take();
    if (steps > MAX_STEPS || meter.isOvertime()) {
      throw Jump.limit("step limit exceeded; end the loop, or sleep between its passes");
    }
  }

  /** Charges for handling a text. */
  void spendOn(long length) {
    spend(length / WorkMeter.CHARACTERS_PER_STEP);
  }

  /** Charges for a match before it runs: the matcher may try each part of a pattern everywhere. */
  void spendOnMatch(String text, long patternSize) {
    spendOn(text.length() * (10 + patternSize / 2));
  }

  /** Matches a shell pattern, and charges for the match if the pattern has wildcards. */
  boolean matches(Glob glob, String text) {
    if (glob.hasWildcards()) {
      spendOnMatch(text, glob.pattern().length());
    }
    return glob.matches(text);
  }

  /** Makes every further wait end the line. */
  void cancel() {
    isCancelled = true;
    meter.restartClock();
  }

  long elapsedNanos() {
    return elapsedNanos;
  }

  /** Waits in virtual time. */
  Task<Integer> sleep(Duration wanted) {
    Duration time = Collections.min(List.of(wanted, MAX_TIME.plusSeconds(1)));
    return Task.each(List.copyOf(flushes), Supplier::get)
        .then(
            flushed -> {
              long nanos =
                  Math.max(
                      0,
                      Math.min(
                          time.toNanos(),
                          Math.min(deadlineNanos, MAX_TIME.toNanos()) - elapsedNanos));
              return this.<Integer>await(
                      nanos,
                      resume -> new Turn.Sleep(Duration.ofNanos(nanos), () -> resume.apply(0)))
                  .map(woken -> nanos < time.toNanos() ? expire() : 0);
            });
  }

  private int expire() {
    if (elapsedNanos >= deadlineNanos) {
      throw new Jump(Jump.Kind.TIMEOUT, 0);
    }
    throw Jump.limit("time limit exceeded; a line can run for 2h of virtual time");
  }

  /**
   * Yields a turn to the shell's caller.
   *
   * @param nanos the time that counts as elapsed even if the run has ended and its clock has
   *     stopped
   */
  <T> Task<T> await(long nanos, Function<Function<T, Turn>, Turn> turn) {
    Task<T> suspension = suspend(turn);
    if (elapsedNanos > deadlineNanos) {
      throw new Jump(Jump.Kind.TIMEOUT, 0);
    }
    long before = session.hosts().premises().nowNanos();
    return suspension.peek(
        result -> {
          long passed = Math.max(nanos, session.hosts().premises().nowNanos() - before);
          elapsedNanos += passed;
          steps = Math.max(0, steps - passed / NANOS_PER_REFUNDED_STEP);
        });
  }

  /** Yields a turn whose duration neither counts as waiting nor refunds steps. */
  <T> Task<T> suspend(Function<Function<T, Turn>, Turn> turn) {
    if (isCancelled) {
      throw new Jump(Jump.Kind.STOP, Jump.INTERRUPTED);
    }
    return new Task.Suspend<T>(turn).peek(result -> meter.restartClock());
  }
}
