package dev.skew.observe.alert;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.time.TimeRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One alert, from the evaluation at which it fired to the one at which it resolved.
 *
 * @param activeMillis when its condition became true
 * @param firedMillis when it began to fire, which can be before the observed time
 * @param range the observed part of the firing; it ends with {@link #OPEN} if it outlasts a run
 * @param value the value of the expression; NaN if it is unknown
 */
public record Firing(
    Labels labels,
    long activeMillis,
    long firedMillis,
    TimeRange range,
    End end,
    double value,
    Map<String, String> annotations) {

  /** The end of a firing that has not ended. */
  public static final long OPEN = Long.MAX_VALUE;

  /** Why the range ends. */
  public enum End {
    RESOLVED,
    /** Prometheus stopped recording. */
    GAP,
    STILL_FIRING
  }

  /** A firing of a rule as a whole, which has no labels. */
  public static Firing of(long fromMillis, long untilMillis, long activeMillis) {
    return of(Labels.EMPTY, fromMillis, untilMillis, activeMillis);
  }

  /** A firing of which only the labels and the times are known. */
  public static Firing of(Labels labels, long fromMillis, long untilMillis, long activeMillis) {
    return new Firing(
        labels,
        activeMillis,
        fromMillis,
        new TimeRange(fromMillis, untilMillis),
        endAt(untilMillis),
        Double.NaN,
        Map.of());
  }

  /** The firing of an alert, which must have fired. */
  public static Firing of(AlertEpisode alert) {
    long from = alert.firedAtMillis().orElseThrow();
    long until = alert.endedAtMillis().orElse(OPEN);
    return new Firing(
        alert.labels(),
        alert.activeAtMillis(),
        from,
        new TimeRange(from, until),
        endAt(until),
        alert.value(),
        alert.annotations());
  }

  /** The firings in the transitions of one rule, ordered by their start. */
  public static List<Firing> in(List<AlertTransition> transitions) {
    List<Firing> firings = new ArrayList<>();
    Map<Labels, Integer> open = new HashMap<>(); // never iterated
    for (AlertTransition each : transitions) {
      Integer index = open.get(each.labels());
      if (each.to() == AlertState.FIRING && index == null) {
        open.put(each.labels(), firings.size());
        firings.add(startedBy(each, new TimeRange(each.atMillis(), OPEN), End.STILL_FIRING));
      } else if (each.from() == AlertState.FIRING && index != null) {
        open.remove(each.labels());
        firings.set(index, firings.get(index).until(each.atMillis()));
      }
    }
    return firings;
  }

  public static Firing startedBy(AlertTransition start, TimeRange range, End end) {
    return new Firing(
        start.labels(),
        start.activeAtMillis(),
        start.atMillis(),
        range,
        end,
        start.value(),
        start.annotations());
  }

  /** The periods in which any of the alerts fires, each as one firing without labels. */
  public static List<Firing> merged(List<Firing> firings) {
    List<Firing> merged = new ArrayList<>();
    for (Firing each :
        firings.stream().sorted(Comparator.comparingLong(Firing::fromMillis)).toList()) {
      int last = merged.size() - 1;
      if (last < 0 || merged.get(last).untilMillis() < each.fromMillis()) {
        merged.add(of(each.fromMillis(), each.untilMillis(), each.activeMillis));
      } else {
        Firing earlier = merged.get(last);
        merged.set(last, earlier.until(Math.max(earlier.untilMillis(), each.untilMillis())));
      }
    }
    return List.copyOf(merged);
  }

  private static End endAt(long untilMillis) {
    return untilMillis == OPEN ? End.STILL_FIRING : End.RESOLVED;
  }

  private Firing until(long millis) {
    return new Firing(
        labels,
        activeMillis,
        firedMillis,
        new TimeRange(fromMillis(), millis),
        endAt(millis),
        value,
        annotations);
  }

  /** The same firing, with times that count from another origin. */
  public Firing relativeTo(long originMillis) {
    long until = untilMillis() == OPEN ? OPEN : untilMillis() - originMillis;
    return new Firing(
        labels,
        activeMillis - originMillis,
        firedMillis - originMillis,
        new TimeRange(fromMillis() - originMillis, until),
        end,
        value,
        annotations);
  }

  public Firing withoutAnnotations() {
    return new Firing(labels, activeMillis, firedMillis, range, end, value, Map.of());
  }

  public String alertName() {
    return labels.get(AlertTransition.ALERT_NAME);
  }

  public long fromMillis() {
    return range.fromMillis();
  }

  public long untilMillis() {
    return range.toMillis();
  }

  /** Whether it began before the observed time. */
  public boolean wasAlreadyFiring() {
    return firedMillis < fromMillis();
  }

  public boolean isOngoing() {
    return end == End.STILL_FIRING;
  }

  public boolean isFiringAt(long atMillis) {
    return firedMillis <= atMillis && (isOngoing() || atMillis < untilMillis());
  }
}
