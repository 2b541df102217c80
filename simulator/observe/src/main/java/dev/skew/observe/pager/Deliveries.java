package dev.skew.observe.pager;

import dev.skew.observe.alert.Firing;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.time.TimeRange;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/** The result of a {@link Dispatch}: the notifications, and what became of each firing. */
public final class Deliveries {

  private static final long HOUR_MILLIS = 3_600_000;

  private final Routing routing;
  private final NotificationLog log;
  private final List<Firing> firings;
  private final IdentityHashMap<Firing, String> unsent; // never iterated
  private final List<Silence> silences;
  private final long endMillis;

  /** The firings that touch each hour, filled on demand. A long history has too many to search. */
  private final Map<Long, List<Firing>> firingsByHour = new HashMap<>(); // never iterated

  Deliveries(
      Routing routing,
      NotificationLog log,
      List<Firing> firings,
      IdentityHashMap<Firing, String> unsent,
      List<Silence> silences,
      long endMillis) {
    this.routing = routing;
    this.log = log;
    this.firings = firings;
    this.unsent = unsent;
    this.silences = silences;
    this.endMillis = endMillis;
  }

  public Routing routing() {
    return routing;
  }

  /** The notifications, in time order. */
  public List<Notification> notifications() {
    return log.notifications();
  }

  /** One delivery for each firing, in the order in which they were added. */
  public List<Delivery> list() {
    return firings.stream().map(this::of).toList();
  }

  /** Finds a firing by identity. One that was not dispatched has reached nobody. */
  public Delivery of(Firing firing) {
    return new Delivery(firing, List.copyOf(log.receiptsOf(firing)));
  }

  /**
   * What keeps the routes from delivering a firing: at its end, by when any alert that inhibits it
   * has started, or else earlier. Empty if a notification only had to become due.
   */
  public List<Undelivered> obstaclesTo(Firing firing) {
    String whyUnsent = unsent.get(firing);
    if (whyUnsent != null) {
      return List.of(new Undelivered(Undelivered.Cause.NOT_SENT, "", whyUnsent));
    }
    long first = firing.fromMillis();
    long last = lastMillisOf(firing);
    return LongStream.of(last, (first + last) / 2, first)
        .mapToObj(at -> routing.undelivered(firing.labels(), at, possibleInhibitorsAt(at)))
        .filter(obstacles -> !obstacles.isEmpty())
        .findFirst()
        .orElseGet(() -> silenceBefore(firing, last).map(Deliveries::obstacleOf).stream().toList());
  }

  /** Whether a silence muted a firing at some time up to its first notification. */
  public boolean wasSilenced(Firing firing) {
    long lastMillis = of(firing).millisOf(Reach.NOTIFIED).orElse(lastMillisOf(firing));
    return silenceBefore(firing, lastMillis).isPresent();
  }

  private long lastMillisOf(Firing firing) {
    return Math.min(firing.untilMillis() - 1, endMillis);
  }

  private Optional<Silence> silenceBefore(Firing firing, long lastMillis) {
    return silences.stream()
        .filter(
            each ->
                each.mutesDuring(routing.asSent(firing.labels()), firing.firedMillis(), lastMillis))
        .findFirst();
  }

  private static Undelivered obstacleOf(Silence silence) {
    String message = "it was silenced by {" + Silence.formatMatchers(silence.matchers()) + "}";
    return new Undelivered(Undelivered.Cause.SILENCED, "", message);
  }

  private List<Labels> possibleInhibitorsAt(long atMillis) {
    if (routing.inhibitions().isEmpty()) {
      return List.of();
    }
    return firingsByHour
        .computeIfAbsent(Math.floorDiv(atMillis, HOUR_MILLIS), this::firingsIn)
        .stream()
        .filter(each -> each.isFiringAt(atMillis))
        .map(Firing::labels)
        .toList();
  }

  private List<Firing> firingsIn(long hour) {
    TimeRange range = new TimeRange(hour * HOUR_MILLIS, (hour + 1) * HOUR_MILLIS);
    return firings.stream()
        .filter(each -> !unsent.containsKey(each))
        .filter(each -> each.range().millisWithin(range) > 0)
        .toList();
  }
}
