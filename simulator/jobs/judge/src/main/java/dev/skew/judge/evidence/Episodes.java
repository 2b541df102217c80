package dev.skew.judge.evidence;

import dev.skew.judge.evidence.AlertMarks.Justified;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The episodes of some evidence, ordered by their start. They decide which firings are false. */
public final class Episodes {

  public static final Episodes NONE = of(List.of());

  private final List<Episode> list;
  private final List<Justified> justified;
  private final TimeRanges excused;

  /** The part of {@link #excused} whose times people have noted. */
  private final TimeRanges noted;

  private Episodes(List<Episode> list, List<Justified> justified) {
    this.list = list;
    this.justified = justified;
    this.excused =
        new TimeRanges(
            Stream.concat(excusing().map(Episode::window), justified.stream().map(Justified::range))
                .toList());
    this.noted =
        new TimeRanges(
            excusing()
                .filter(each -> each.timing() == Episode.Timing.NOTED)
                .map(Episode::window)
                .toList());
  }

  public static Episodes of(List<Episode> episodes) {
    return new Episodes(
        episodes.stream()
            .distinct()
            .sorted(Comparator.comparingLong(each -> each.range().fromMillis()))
            .toList(),
        List.of());
  }

  public List<Episode> list() {
    return list;
  }

  public List<Episode> harmful() {
    return list.stream().filter(Episode::isHarmful).toList();
  }

  /** The episodes whose scope includes an alert. */
  public Episodes concerning(Labels alert) {
    return new Episodes(list.stream().filter(each -> each.concerns(alert)).toList(), justified);
  }

  /** These episodes, for an alert that is known to be right at further times. */
  Episodes with(List<Justified> times) {
    return new Episodes(list, times);
  }

  private Stream<Episode> excusing() {
    return list.stream().filter(each -> each.kind() != Episode.Kind.HARMLESS);
  }

  /** The ranges of the harmful and the undecided episodes. */
  public TimeRanges times() {
    return new TimeRanges(excusing().map(Episode::range).toList());
  }

  /**
   * The ranges of the harmful and the undecided episodes, with their margins. An alert that fires
   * in these times is not false.
   */
  public TimeRanges excused() {
    return excused;
  }

  /**
   * Whether a firing belongs to a harmful or an undecided episode. A mere overlap is not enough: it
   * would excuse an alert that is always firing.
   */
  public boolean excuse(Firing firing) {
    return excused.contains(firing.fromMillis())
        || noted.contains(firing.activeMillis())
        || isMostlyInNotedTimes(firing.range());
  }

  /**
   * Whether an alert that fires, or is delivered, at some time detects one of these episodes. One
   * that was already firing tells nobody of it, unless it was an early warning.
   */
  public boolean isDetected(Episode episode, Firing firing, long atMillis) {
    TimeRange known = new TimeRange(atMillis, firing.untilMillis());
    return episode.isDetectedBy(firing, atMillis)
        || (!justified.isEmpty()
            && justified.stream().anyMatch(each -> each.detects(episode, atMillis)))
        || (known.millisWithin(episode.range()) > 0 && isMostlyInNotedTimes(known));
  }

  private boolean isMostlyInNotedTimes(TimeRange range) {
    return 2 * noted.millisWithin(range) > range.millis();
  }

  /** The harmless episode that is to blame for a condition that becomes true at this time. */
  public Optional<Episode> harmlessAt(long atMillis) {
    return list.stream()
        .filter(each -> each.kind() == Episode.Kind.HARMLESS && each.covers(atMillis))
        .findFirst();
  }
}
