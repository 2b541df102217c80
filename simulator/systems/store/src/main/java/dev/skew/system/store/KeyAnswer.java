package dev.skew.system.store;

import static java.util.stream.Collectors.joining;

import dev.skew.kernel.Reason;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.PercentEncoding;
import dev.skew.world.fault.spi.ActiveFault.Answer;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Outcome;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How a {@link KeyAction} ended.
 *
 * <p>It reaches the shell as the answer to a recorded command: {@code OK}, {@code no row}, {@code
 * A,B written at 1793955600000000us}, or an outcome and its error, such as {@code unknown: ...}.
 * That text is part of the trace hash, so its format cannot change.
 */
sealed interface KeyAnswer {

  Pattern ROW = Pattern.compile("(?<values>\\S*) written at (?<micros>-?\\d+)us");
  Pattern ERROR = Pattern.compile("(?<outcome>failed|unknown): (?<error>.*)", Pattern.DOTALL);

  /** A write has succeeded, or a read has found nothing. */
  record Empty() implements KeyAnswer {}

  /**
   * The result of a read.
   *
   * @param values several for siblings
   */
  record Found(List<String> values, long writtenMicros) implements KeyAnswer {}

  /**
   * An error of the store.
   *
   * @param mayApply whether a write can still take effect, as after a timeout
   */
  record Failed(String error, boolean mayApply) implements KeyAnswer {}

  /** Skew has not sent the request, or has stopped waiting for it. */
  record Refused(String reason) implements KeyAnswer {}

  static void report(KeyAction action, ClientResponse response, Answer answer) {
    if (response.outcome() == Outcome.OK) {
      answer.onAnswer(/* done= */ true, Reason.verbatim(action.isRead() ? rowOf(response) : "OK"));
      return;
    }
    Reason error = response.reason();
    String prefix = response.outcome().label() + ": ";
    answer.onAnswer(
        /* done= */ false,
        new Reason(
            error.code(),
            prefix + error.text(),
            prefix + error.releasedText(),
            error.isUnsupported()));
  }

  private static String rowOf(ClientResponse response) {
    if (response.values().isEmpty()) {
      return "no row";
    }
    String values = response.values().stream().map(PercentEncoding::encode).collect(joining(","));
    return values + " written at " + response.writtenNanos() / SimTime.MICROSECOND + "us";
  }

  /** Reverses {@link #report}. */
  static KeyAnswer of(boolean isDone, String text) {
    if (!isDone) {
      Matcher failure = ERROR.matcher(text);
      return failure.matches()
          ? new Failed(
              failure.group("error"), failure.group("outcome").equals(Outcome.UNKNOWN.label()))
          : new Refused(text);
    }
    Matcher row = ROW.matcher(text);
    if (!row.matches()) {
      return new Empty();
    }
    List<String> values =
        Stream.of(row.group("values").split(",", -1))
            .map(each -> PercentEncoding.decode(each, Integer.MAX_VALUE))
            .toList();
    return new Found(values, Long.parseLong(row.group("micros")));
  }
}
