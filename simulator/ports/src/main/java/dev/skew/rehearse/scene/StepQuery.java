package dev.skew.rehearse.scene;

import dev.skew.kernel.SimTime;
import java.util.List;

/**
 * Selects the steps of a group that are next to a time.
 *
 * @param isForward whether to take those after the time, or those up to and including it
 * @param key limits steps about keys to this one; empty for all
 */
public record StepQuery(String role, long atNanos, boolean isForward, Follow follow, String key) {

  /** How far from the time steps are looked for. */
  public static final long WINDOW_NANOS = 15 * SimTime.SECOND;

  /** The steps to include. */
  public enum Follow {
    /** Leadership if the window has any such step, otherwise writes, otherwise all. */
    AUTO,
    LEADERSHIP,
    WRITES,
    ALL;

    /** The selections to try, most preferred first. */
    List<Follow> choices() {
      return this == AUTO ? List.of(LEADERSHIP, WRITES, ALL) : List.of(this);
    }

    boolean includes(Mechanism.Topic topic) {
      return switch (this) {
        case LEADERSHIP -> topic == Mechanism.Topic.LEADERSHIP;
        case WRITES -> topic == Mechanism.Topic.WRITES;
        case AUTO, ALL -> true;
      };
    }
  }

  /** The end of the window, inclusive. */
  public long untilNanos() {
    return isForward ? atNanos + WINDOW_NANOS : atNanos;
  }

  boolean covers(long nanos) {
    return nanos > untilNanos() - WINDOW_NANOS && nanos <= untilNanos();
  }
}
