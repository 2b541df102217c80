package dev.skew.rehearse.simulation;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.pager.Deliveries;
import dev.skew.observe.pager.Notification;
import dev.skew.observe.pager.Page;
import java.util.Collections;
import java.util.List;

/**
 * The alerts of a run.
 *
 * @param dates converts the timestamps of episodes and pages
 * @param episodes the episodes, in order of start
 * @param pages all notifications sent, including warnings and resolutions
 * @param countedPages the indexes of those that count as pages, in ascending order
 */
public record AlertHistory(
    RunDates dates, List<AlertEpisode> episodes, List<Page> pages, List<Integer> countedPages) {

  /** The history of a run without alert rules. */
  public static final AlertHistory NONE = new AlertHistory(new RunDates(0), List.of(), List.of());

  public AlertHistory {
    episodes = List.copyOf(episodes);
    pages = List.copyOf(pages);
    countedPages = List.copyOf(countedPages);
  }

  /** A history in which no notification counts as a page. */
  public AlertHistory(RunDates dates, List<AlertEpisode> episodes, List<Page> pages) {
    this(dates, episodes, pages, List.of());
  }

  public static AlertHistory of(
      RunDates dates, List<AlertEpisode> episodes, Deliveries deliveries) {
    List<Notification> sent = deliveries.notifications();
    return new AlertHistory(
        dates,
        episodes,
        sent.stream().map(Notification::message).toList(),
        Notification.indexesOfPages(sent));
  }

  /** Whether the notification at an index of {@link #pages} counts as a page. */
  public boolean countsAsPage(int index) {
    return Collections.binarySearch(countedPages, index) >= 0;
  }

  /** Converts epoch milliseconds to virtual time. */
  public long nanosAt(long millis) {
    return dates.nanosAt(millis);
  }
}
