package dev.skew.world.fault;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Schedules a command line, once or repeatedly.
 *
 * @param id names the entry's random stream and trace events; empty for none
 * @param window the range from which its start time is drawn
 * @param repeat its repetition, or null to run once
 * @param script the commands, each with its nodes and duration
 * @param comment the comment for the reader of the scenario, may be empty
 * @param benign whether it is a routine event, on which no alert should fire
 * @param perWeek how often a benign entry occurs in production
 * @param cause the alternative that it belongs to, of which each run has one; empty if it always
 *     runs
 */
public record TimelineEntry(
    String id,
    Window window,
    @Nullable Repeat repeat,
    FaultScript script,
    String comment,
    boolean benign,
    double perWeek,
    String cause) {

  /** The weekly rate of a benign entry that states none. */
  public static final double DEFAULT_PER_WEEK = 1;

  /** An entry that runs whatever the cause. */
  public TimelineEntry(
      String id,
      Window window,
      @Nullable Repeat repeat,
      FaultScript script,
      String comment,
      boolean benign,
      double perWeek) {
    this(id, window, repeat, script, comment, benign, perWeek, "");
  }

  /** An entry that is not benign. */
  public TimelineEntry(
      String id, Window window, @Nullable Repeat repeat, FaultScript script, String comment) {
    this(id, window, repeat, script, comment, /* benign= */ false, DEFAULT_PER_WEEK);
  }

  /** An entry that runs once, at a fixed time. */
  public static TimelineEntry at(Duration at, FaultScript script) {
    return new TimelineEntry("", new Window(at, at), null, script, "");
  }

  /** A copy whose window starts at a time. A repetition keeps its end. */
  public TimelineEntry from(Duration start) {
    Window moved = new Window(start, window.to().minus(window.from()).plus(start));
    return new TimelineEntry(id, moved, repeat, script, comment, benign, perWeek, cause);
  }

  /** A copy that runs other commands, or repeats them otherwise. */
  public TimelineEntry running(FaultScript otherScript, @Nullable Repeat otherRepeat) {
    return new TimelineEntry(id, window, otherRepeat, otherScript, comment, benign, perWeek, cause);
  }

  /** An inclusive range of times, measured from the start of the run. */
  public record Window(Duration from, Duration to) {

    public Window {
      Ranges.notNegative("from", from);
      if (to.compareTo(from) < 0) {
        throw new IllegalArgumentException(
            "a window must not end before it begins, got %s to %s"
                .formatted(Quantities.duration(from), Quantities.duration(to)));
      }
    }
  }

  /**
   * A repetition.
   *
   * @param every the interval between starts
   * @param until the latest start, measured from the start of the run
   */
  public record Repeat(Duration every, Duration until) {

    public Repeat {
      if (every.isNegative() || every.isZero()) {
        throw new IllegalArgumentException(
            "every must be positive, got " + Quantities.duration(every));
      }
    }
  }
}
