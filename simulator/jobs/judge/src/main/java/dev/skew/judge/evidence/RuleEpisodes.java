package dev.skew.judge.evidence;

import dev.skew.observe.alert.Firing;
import dev.skew.observe.pager.Notification;
import dev.skew.observe.telemetry.Labels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The episodes that concern each alert of one rule. */
public final class RuleEpisodes {

  private final Episodes all;
  private final ScopeLabels labels;
  private final Function<Labels, AlertMarks> marks;
  private final Map<Labels, Episodes> byAlert = new HashMap<>(); // never iterated

  public RuleEpisodes(Episodes all, ScopeLabels labels) {
    this(all, labels, alert -> AlertMarks.NONE);
  }

  /** Takes the marks of each alert by its labels. */
  public RuleEpisodes(Episodes all, ScopeLabels labels, Function<Labels, AlertMarks> marks) {
    this.all = all;
    this.labels = labels;
    this.marks = marks;
  }

  /** Takes the labels of an alert, or of a series that the rule's expression returns. */
  public Episodes of(Labels alert) {
    return byAlert.computeIfAbsent(
        alert, each -> all.concerning(labels.complete(each)).with(marks.apply(each).justified()));
  }

  /** The same episodes, with further times at which each alert is right to fire. */
  public RuleEpisodes alsoJustified(Function<Labels, List<AlertMarks.Justified>> further) {
    return new RuleEpisodes(
        all,
        labels,
        alert -> {
          AlertMarks own = marks.apply(alert);
          return new AlertMarks(
              Stream.concat(own.justified().stream(), further.apply(alert).stream()).toList(),
              own.undecided());
        });
  }

  /** Whether nobody has said if a firing was noise. */
  public boolean isUndecided(Firing firing) {
    return marks.apply(firing.labels()).undecided().contains(firing.fromMillis());
  }

  public boolean excuse(Firing firing) {
    return of(firing.labels()).excuse(firing);
  }

  /**
   * Whether one subject of a notification justifies it. An announcement is judged by its firing, so
   * that the route's waits cannot move it out of an episode. A repeat is judged by its own time.
   */
  public boolean excuse(Notification notification, Firing subject) {
    return notification.reason() == Notification.Reason.REPEAT
        ? of(subject.labels()).excused().contains(notification.atMillis())
        : excuse(subject);
  }
}
