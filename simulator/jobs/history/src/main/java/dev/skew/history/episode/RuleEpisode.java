package dev.skew.history.episode;

import dev.skew.observe.alert.Firing;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One time that the alert on a series fired, however often it flapped or notified. Episodes are
 * compared by identity.
 */
public final class RuleEpisode {

  /** An alert that fires again within this time is still about the same thing. */
  private static final long MAX_PAUSE_MILLIS = Duration.ofMinutes(15).toMillis();

  private final Labels series;
  private final List<Firing> firings;
  private final Shape shape;
  private final double peak;

  private RuleEpisode(Labels series, List<Firing> firings, Shape shape) {
    this.series = series;
    this.firings = List.copyOf(firings);
    this.shape = shape;
    this.peak = shape.peak();
  }

  /** Joins firings, which are ordered by their start, into episodes in the same order. */
  static List<RuleEpisode> in(List<Firing> firings, SeriesKeys keys, ShapeReader shapes) {
    List<List<Firing>> joined = new ArrayList<>();
    Map<Labels, List<Firing>> latest = new HashMap<>(); // never iterated
    for (Firing each : firings) {
      Labels series = keys.of(each.labels());
      List<Firing> open = latest.get(series);
      if (open == null
          || each.activeMillis() - open.get(open.size() - 1).untilMillis() > MAX_PAUSE_MILLIS) {
        open = new ArrayList<>();
        latest.put(series, open);
        joined.add(open);
      }
      open.add(each);
    }
    return joined.stream()
        .map(each -> new RuleEpisode(keys.of(each.get(0).labels()), each, shapes.shapeOf(each)))
        .toList();
  }

  /** The labels of its alert, without those that the rule sets. */
  public Labels series() {
    return series;
  }

  /** All labels of its alert. */
  Labels alert() {
    return firings.get(0).labels();
  }

  public List<Firing> firings() {
    return firings;
  }

  public Shape shape() {
    return shape;
  }

  /** The highest level of its shape. */
  public double peak() {
    return peak;
  }

  /** The period from the first time that it fired until it finally resolved. */
  public TimeRange range() {
    return new TimeRange(
        firings.get(0).fromMillis(), firings.get(firings.size() - 1).untilMillis());
  }

  /** When its condition first became true, which does not depend on {@code for}. */
  public long onsetMillis() {
    return firings.get(0).activeMillis();
  }

  /** The time from its onset to its end. */
  public long durationMillis() {
    return range().toMillis() - onsetMillis();
  }

  public TimeRanges firingTimes() {
    return new TimeRanges(firings.stream().map(Firing::range).toList());
  }

  /** From the onset to the end of the last firing. */
  public TimeRange activeTime() {
    return new TimeRange(onsetMillis(), range().toMillis());
  }
}
