package dev.skew.observe.promql;

import dev.skew.observe.telemetry.Labels;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A test script in the Prometheus {@code promqltest} language, which loads series, evaluates
 * expressions and checks results.
 *
 * @param name the script's name, for messages
 */
public record PromqlScript(String name, Mode mode, List<Command> commands) {

  public PromqlScript {
    commands = List.copyOf(commands);
  }

  /**
   * Reads a script, in the style of 2.42 ({@code eval_fail}) or of 3 ({@code expect fail}).
   *
   * @throws IllegalArgumentException with file, line and reason
   */
  public static PromqlScript read(String name, String text, Mode mode) {
    return new PromqlScript(name, mode, new ScriptReader(name, text, mode).read());
  }

  /** Runs the script, also checking each instant evaluation in equivalent forms. */
  public PromqlScriptReport run() {
    return new ScriptRunner(this).run();
  }

  sealed interface Command {}

  /** Removes all series. */
  record Clear() implements Command {}

  /**
   * Adds series whose samples begin at the epoch.
   *
   * @param isNative whether they are converted to native histograms, which this engine does not
   *     support
   */
  record Load(long intervalMillis, List<Row> rows, boolean isNative) implements Command {}

  /**
   * An expression and its expected result.
   *
   * @param stepMillis between steps; 0 for one evaluation at the start
   */
  record Evaluate(
      int line,
      String expression,
      long startMillis,
      long endMillis,
      long stepMillis,
      Expected expected)
      implements Command {

    boolean isInstant() {
      return stepMillis == 0;
    }
  }

  /** A series and its values. */
  static final class Row {

    private final Labels labels;
    private final double[] values;
    private final boolean isNative;

    /**
     * Wraps the values without copying them.
     *
     * @param values {@link Column#ABSENT} for omitted ones
     * @param isNative whether it has native histograms, which are not read
     */
    Row(Labels labels, double[] values, boolean isNative) {
      this.labels = labels;
      this.values = values;
      this.isNative = isNative;
    }

    Labels labels() {
      return labels;
    }

    double[] values() {
      return values;
    }

    boolean isNative() {
      return isNative;
    }
  }

  /**
   * The expected result.
   *
   * @param failure null unless evaluation should fail
   * @param isOrdered whether the order of rows matters
   * @param scalar the expected scalar, if any
   * @param text the expected string, if any
   * @param rangeVector the timestamps, if an instant query should return a range vector
   * @param invalidDirective why an {@code expect} line cannot be used, which fails this case
   */
  record Expected(
      @Nullable Failure failure,
      boolean isOrdered,
      List<Row> rows,
      @Nullable Double scalar,
      @Nullable String text,
      @Nullable Grid rangeVector,
      @Nullable String invalidDirective) {}

  /** The timestamps of the values in expected rows. */
  record Grid(long startMillis, long endMillis, long stepMillis) {}

  /**
   * An expected error.
   *
   * @param message the expected message, or null for any
   * @param isRegex whether the message is a regular expression
   */
  record Failure(@Nullable String message, boolean isRegex) {}
}
