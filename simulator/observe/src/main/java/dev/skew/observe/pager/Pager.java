package dev.skew.observe.pager;

import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Downtime;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sends notifications as Alertmanager 0.25 does, with grouping, inhibition, silences and repeats.
 * An alert keeps the annotations with which it began to fire, whereas Prometheus resends them each
 * minute.
 */
public final class Pager {

  /** How often empty groups are removed; until then they keep their flush schedule. */
  private static final long MAINTENANCE_MILLIS = 30_000;

  private final Routing routing;
  private final Downtime downtime;
  private final Listener listener;
  private final List<Silence> silences = new ArrayList<>();
  private final Map<Labels, Page.Alert> firing = new TreeMap<>();
  private final Map<Key, AlertGroup> groups = new LinkedHashMap<>();
  private final Map<Key, LogEntry> notificationLog = new HashMap<>();

  /** A group's identity: the same labels on two routes are two groups. */
  private record Key(Route route, Labels labels) {}

  /** The alerts in a group's last notification. */
  private record LogEntry(long atMillis, Set<Labels> firing, Set<Labels> resolved) {}

  /** Learns why notifications are sent, which a {@link Page} does not say. */
  interface Listener {
    Listener NONE = new Listener() {};

    /** Takes the alerts that the page announces or repeats. */
    default void onSent(Page page, Notification.Reason reason, List<Labels> alerts) {}

    /** An alert fires again while a receiver still takes it to be firing. */
    default void onResumed(Labels alert, String receiver, long atMillis) {}
  }

  Pager(Routing routing, Downtime downtime, Listener listener) {
    this.routing = routing;
    this.downtime = downtime;
    this.listener = listener;
  }

  public void silence(Silence silence) {
    silences.add(silence);
  }

  /** Processes a transition; only those to and from firing matter. */
  public void receive(AlertTransition transition) {
    if (transition.to() != AlertState.FIRING && transition.from() != AlertState.FIRING) {
      return;
    }
    Page.Alert alert = track(transition);
    Labels labels = alert.labels();
    long at = transition.atMillis();
    groups.values().removeIf(group -> isExpired(group, at));
    for (Route route : routing.routesOf(labels)) {
      Key key = new Key(route, route.grouping().of(routing.asSent(labels)));
      AlertGroup group = groups.computeIfAbsent(key, created -> new AlertGroup(route, at));
      if (alert.isFiring() && group.holds(labels) && wasSentAsFiring(key, labels)) {
        listener.onResumed(labels, route.receiver(), at);
      }
      group.put(alert, at);
    }
  }

  /** Notes whether an alert fires, so that it can inhibit others, without routing it. */
  Page.Alert track(AlertTransition transition) {
    Labels labels = transition.labels();
    Page.Alert before = firing.remove(labels);
    long startedMillis = before == null ? transition.atMillis() : before.startedAtMillis();
    Page.Alert alert =
        new Page.Alert(
            labels, transition.annotations(), transition.to() == AlertState.FIRING, startedMillis);
    if (alert.isFiring()) {
      firing.put(labels, alert);
    }
    return alert;
  }

  private boolean wasSentAsFiring(Key key, Labels alert) {
    LogEntry last = notificationLog.get(key);
    return last != null && last.firing().contains(alert);
  }

  private static boolean isExpired(AlertGroup group, long atMillis) {
    long lastMaintenance = Math.floorDiv(atMillis, MAINTENANCE_MILLIS) * MAINTENANCE_MILLIS;
    return group.isEmpty() && group.lastFlushMillis() < lastMaintenance;
  }

  /** Returns the time of the next flush, or {@link Long#MAX_VALUE} if there are no groups. */
  public long nextMillis() {
    return groups.values().stream()
        .mapToLong(AlertGroup::nextFlushMillis)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Advances to the given time, inclusive, and returns the notifications sent until then. */
  public List<Page> advance(long toMillis) {
    List<Page> pages = new ArrayList<>();
    for (long at = nextMillis(); at <= toMillis; at = nextMillis()) {
      long now = at;
      groups.values().removeIf(group -> isExpired(group, now));
      for (Map.Entry<Key, AlertGroup> each : groups.entrySet()) {
        if (each.getValue().nextFlushMillis() == now) {
          notify(each.getKey(), each.getValue(), now).ifPresent(pages::add);
        }
      }
    }
    return pages;
  }

  private Optional<Page> notify(Key key, AlertGroup group, long atMillis) {
    List<Page.Alert> alerts =
        group.flush().stream().filter(alert -> !isMuted(alert.labels(), atMillis)).toList();
    Set<Labels> stillFiring = labels(alerts, /* isFiring= */ true);
    Set<Labels> resolved = labels(alerts, /* isFiring= */ false);
    if (alerts.isEmpty()
        || downtime.isDown(Downtime.Server.ALERTMANAGER, atMillis)
        || routing.whyBlocked(key.route(), atMillis).isPresent()
        || !needsUpdate(key, stillFiring, resolved, atMillis)) {
      return Optional.empty();
    }
    LogEntry last = notificationLog.put(key, new LogEntry(atMillis, stillFiring, resolved));
    boolean sendsResolved = routing.receiver(key.route()).sendsResolved();
    List<Page.Alert> sent =
        alerts.stream().filter(each -> sendsResolved || each.isFiring()).toList();
    if (sent.isEmpty()) {
      return Optional.empty();
    }
    Page page = new Page(atMillis, key.route().receiver(), key.labels(), sent);
    report(page, key.route(), last);
    return Optional.of(page);
  }

  private void report(Page page, Route route, @Nullable LogEntry last) {
    List<Labels> all =
        page.alerts().stream().filter(Page.Alert::isFiring).map(Page.Alert::labels).toList();
    List<Labels> added =
        all.stream().filter(each -> last == null || !last.firing().contains(each)).toList();
    if (last == null || !added.isEmpty()) {
      listener.onSent(page, Notification.Reason.NEW_ALERT, added);
    } else if (!all.isEmpty() && isRepeatDue(last, route, page.atMillis())) {
      listener.onSent(page, Notification.Reason.REPEAT, all);
    } else {
      listener.onSent(page, Notification.Reason.RESOLUTION, List.of());
    }
  }

  private static Set<Labels> labels(List<Page.Alert> alerts, boolean isFiring) {
    return alerts.stream()
        .filter(alert -> alert.isFiring() == isFiring)
        .map(Page.Alert::labels)
        .collect(Collectors.toSet());
  }

  private boolean isMuted(Labels alert, long atMillis) {
    return silences.stream().anyMatch(silence -> silence.mutes(routing.asSent(alert), atMillis))
        || routing.inhibitions().stream()
            .anyMatch(each -> routing.mutes(each, alert, firing.keySet()));
  }

  /** Whether a group has changed or its repeat interval has elapsed ({@code notify.go}). */
  private boolean needsUpdate(
      Key key, Set<Labels> stillFiring, Set<Labels> resolved, long atMillis) {
    LogEntry last = notificationLog.get(key);
    if (last == null) {
      return !stillFiring.isEmpty();
    }
    if (!last.firing().containsAll(stillFiring)) {
      return true;
    }
    if (stillFiring.isEmpty()) {
      return !last.firing().isEmpty();
    }
    return (routing.receiver(key.route()).sendsResolved() && !last.resolved().containsAll(resolved))
        || isRepeatDue(last, key.route(), atMillis);
  }

  private static boolean isRepeatDue(LogEntry last, Route route, long atMillis) {
    return last.atMillis() <= atMillis - route.grouping().repeatMillis();
  }
}
