package dev.skew.rehearse.incident;

import dev.skew.training.review.EntryKind;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One row of an incident's timeline. Missing text fields are empty.
 *
 * @param file the file name; empty if the row was not read from a file
 * @param line the line number, from 1
 * @param datetime null if only an offset is known
 * @param isDateOnly whether the source gives no time of day, so that only the date is reliable
 * @param offsetNanos the time since the incident started; negative for earlier events
 * @param kind the event type, such as {@code detect} or {@code resolve}
 * @param fault a fault or repair command
 * @param measured null if the row has no measurement
 * @param grade the reliability of the source
 */
public record Row(
    String file,
    int line,
    String incident,
    @Nullable Instant datetime,
    boolean isDateOnly,
    long offsetNanos,
    String kind,
    String actor,
    String message,
    String fault,
    @Nullable Measurement measured,
    String grade,
    String source) {

  /** A PromQL expression and its value during the incident. */
  public record Measurement(String expression, double value) {}

  /** A row whose time of day is known. */
  public Row(
      String file,
      int line,
      String incident,
      @Nullable Instant datetime,
      long offsetNanos,
      String kind,
      String actor,
      String message,
      String fault,
      @Nullable Measurement measured,
      String grade,
      String source) {
    this(
        file,
        line,
        incident,
        datetime,
        /* isDateOnly= */ false,
        offsetNanos,
        kind,
        actor,
        message,
        fault,
        measured,
        grade,
        source);
  }

  /** Whether it has this type of the postmortem of a drill. */
  public boolean is(EntryKind type) {
    return kind.equals(type.label());
  }

  Row withoutText() {
    return new Row(
        file,
        line,
        incident,
        datetime,
        isDateOnly,
        offsetNanos,
        kind,
        "",
        "",
        fault,
        measured,
        grade,
        source);
  }

  /** The same row at another time, and possibly in another incident. */
  public Row moved(String name, @Nullable Instant time, long nanos) {
    return new Row(
        file,
        line,
        name,
        time,
        isDateOnly,
        nanos,
        kind,
        actor,
        message,
        fault,
        measured,
        grade,
        source);
  }
}
