package dev.skew.observe.pager;

import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.AlertTransition;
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

/**
 * Tells people of alerts as an Alertmanager 0.25 would: grouped, after a wait, not while another
 * alert says it all, and again after a while. Annotations are those with which an alert began to
 * fire, where a server would send newer ones each minute.
 */
public final class Pager {

  /** Groups that have become empty are looked for this often; until then they keep their pace. */
  private static final long MAINTENANCE_MILLIS = 30_000;

  private final Routing routing;
  private final List<Silence> silences = new ArrayList<>();
  private final Map<Labels, Page.Alert> firing = new TreeMap<>();
  private final Map<Key, AlertGroup> groups = new LinkedHashMap<>();
  private final Map<Key, Told> log = new HashMap<>();

  /** A group's identity: the same labels on two routes are two groups. */
  private record Key(Route route, Labels labels) {}

  /** What the last notification of a group said. */
  private record Told(long atMillis, Set<Labels> firing, Set<Labels> resolved) {}

  public Pager(Routing routing) {
    this.routing = routing;
  }

  public void silence(Silence silence) {
    silences.add(silence);
  }

  /**
   * All delivered notifications of a history of alerts.
   *
   * @param transitions in the order of time
   * @param endMillis up to which it is told, included
   */
  public static List<Page> pages(
      Routing routing, List<Silence> silences, List<AlertTransition> transitions, long endMillis) {
    Pager pager = new Pager(routing);
    silences.forEach(pager::silence);
    List<Page> pages = new ArrayList<>();
    for (AlertTransition each : transitions) {
      // What is due at the same instant hears of it.
      pages.addAll(pager.advance(each.atMillis() - 1));
      pager.receive(each);
    }
    pages.addAll(pager.advance(endMillis));
    return pages;
  }

  /** Takes in what became of an alert; only firing, and its end, are told of. */
  public void receive(AlertTransition transition) {
    boolean isFiring = transition.to() == AlertState.FIRING;
    if (!isFiring && transition.from() != AlertState.FIRING) {
      return;
    }
    Labels labels = transition.labels();
    long at = transition.atMillis();
    Page.Alert before = firing.get(labels);
    Page.Alert alert =
        new Page.Alert(
            labels,
            transition.annotations(),
            isFiring,
            before == null ? at : before.startedAtMillis());
    if (isFiring) {
      firing.put(labels, alert);
    } else {
      firing.remove(labels);
    }
    groups.values().removeIf(group -> isAbandoned(group, at));
    for (Route route : routing.root().routesOf(labels)) {
      Labels group = route.grouping().of(labels);
      groups
          .computeIfAbsent(new Key(route, group), key -> new AlertGroup(route, at))
          .put(alert, at);
    }
  }

  private static boolean isAbandoned(AlertGroup group, long atMillis) {
    long lastMaintenance = Math.floorDiv(atMillis, MAINTENANCE_MILLIS) * MAINTENANCE_MILLIS;
    return group.isEmpty() && group.lastFlushMillis() < lastMaintenance;
  }

  /** When the next group is looked at; {@link Long#MAX_VALUE} where there is none. */
  public long nextMillis() {
    return groups.values().stream()
        .mapToLong(AlertGroup::nextFlushMillis)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Lets time go on, up to an instant that is included; gives the notifications until then. */
  public List<Page> advance(long toMillis) {
    List<Page> pages = new ArrayList<>();
    for (long at = nextMillis(); at <= toMillis; at = nextMillis()) {
      long now = at;
      groups.values().removeIf(group -> isAbandoned(group, now));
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
    Set<Labels> stillFiring = labels(alerts, true);
    Set<Labels> resolved = labels(alerts, false);
    if (alerts.isEmpty()
        || routing.blocked(key.route(), atMillis).isPresent()
        || !isNews(key, stillFiring, resolved, atMillis)) {
      return Optional.empty();
    }
    log.put(key, new Told(atMillis, stillFiring, resolved));
    boolean sendsResolved = routing.receiver(key.route()).sendsResolved();
    List<Page.Alert> sent =
        alerts.stream().filter(each -> sendsResolved || each.isFiring()).toList();
    return sent.isEmpty()
        ? Optional.empty()
        : Optional.of(new Page(atMillis, key.route().receiver(), key.labels(), sent));
  }

  private static Set<Labels> labels(List<Page.Alert> alerts, boolean isFiring) {
    return alerts.stream()
        .filter(alert -> alert.isFiring() == isFiring)
        .map(Page.Alert::labels)
        .collect(Collectors.toSet());
  }

  private boolean isMuted(Labels alert, long atMillis) {
    return silences.stream().anyMatch(silence -> silence.mutes(alert, atMillis))
        || routing.inhibitions().stream().anyMatch(each -> each.mutes(alert, firing.keySet()));
  }

  /**
   * Whether a group has something to say that was not said, or too long ago ({@code notify.go}).
   */
  private boolean isNews(Key key, Set<Labels> stillFiring, Set<Labels> resolved, long atMillis) {
    Told told = log.get(key);
    if (told == null) {
      return !stillFiring.isEmpty();
    }
    if (!told.firing().containsAll(stillFiring)) {
      return true;
    }
    if (stillFiring.isEmpty()) {
      return !told.firing().isEmpty();
    }
    return (routing.receiver(key.route()).sendsResolved() && !told.resolved().containsAll(resolved))
        || told.atMillis() <= atMillis - key.route().grouping().repeatMillis();
  }
}
