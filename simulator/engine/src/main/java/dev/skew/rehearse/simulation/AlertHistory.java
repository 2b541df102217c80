package dev.skew.rehearse.simulation;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.pager.Page;
import java.util.List;

/**
 * The alerts of a run.
 *
 * @param dates converts the timestamps of episodes and pages
 * @param episodes in order of start
 * @param pages the notifications sent
 */
public record AlertHistory(RunDates dates, List<AlertEpisode> episodes, List<Page> pages) {

  /** The history of a run without alert rules. */
  public static final AlertHistory NONE = new AlertHistory(new RunDates(0), List.of(), List.of());

  public AlertHistory {
    episodes = List.copyOf(episodes);
    pages = List.copyOf(pages);
  }

  /** Converts epoch milliseconds to virtual time. */
  public long nanosAt(long millis) {
    return dates.nanosAt(millis);
  }
}
