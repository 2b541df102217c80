package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.Downtime;
import dev.skew.observe.pager.Page;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.Undelivered;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.simulation.Alarm;
import dev.skew.rehearse.simulation.AlertHistory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The routing outcome of an alert that fired.
 *
 * @param notifiedMillis when a receiver was first notified of it
 * @param problem why none was; empty if one was, or if the notification is still due
 * @param isBlocked whether a receiver without an integration or a time interval is the cause
 */
public record AlertDelivery(
    AlertEpisode episode, OptionalLong notifiedMillis, String problem, boolean isBlocked) {

  /** Alertmanager's default group_interval, within which a flapping alert is not sent again. */
  private static final long FLAP_MILLIS = 5 * 60_000;

  /** Without routing, an alert is delivered when it fires. */
  static AlertDelivery immediate(AlertEpisode episode) {
    return new AlertDelivery(episode, episode.firedAtMillis(), "", false);
  }

  /** The alerts that page or have a paging severity, counting only notifications that page. */
  static List<AlertDelivery> ofPages(AlertHistory history, Routing routing, long endMillis) {
    List<Page> pages = new ArrayList<>();
    for (Page page : history.pages()) {
      List<Page.Alert> paging =
          page.alerts().stream()
              .filter(alert -> PagingPolicy.isPaging(routing, page.receiver(), alert.labels()))
              .toList();
      pages.add(new Page(page.atMillis(), page.receiver(), page.group(), paging));
    }
    List<AlertDelivery> deliveries = new ArrayList<>();
    for (AlertDelivery each :
        of(new AlertHistory(history.dates(), history.episodes(), pages), routing, endMillis)) {
      Labels labels = each.episode().labels();
      Optional<String> notPaging = PagingPolicy.whyNotPaging(routing, labels);
      if (notPaging.isEmpty() || Alarm.isRaisedBy(each.episode())) {
        // A chat route can deliver the alert while the pager's route is muted.
        deliveries.add(
            notPaging
                .or(
                    () ->
                        routing.mutedAtOtherTimes(labels).stream()
                            .findFirst()
                            .map(limit -> "no page was sent; " + limit))
                .filter(reason -> each.notifiedMillis().isEmpty() && !each.isBlocked())
                .map(
                    reason -> new AlertDelivery(each.episode(), OptionalLong.empty(), reason, true))
                .orElse(each));
      }
    }
    return deliveries;
  }

  /** One for each episode that fired, in the order of the history. */
  static List<AlertDelivery> of(AlertHistory history, Routing routing, long endMillis) {
    Map<Labels, NavigableMap<Long, Boolean>> sent = new HashMap<>(); // never iterated
    for (Page page : history.pages()) {
      for (Page.Alert alert : page.alerts()) {
        sent.computeIfAbsent(alert.labels(), labels -> new TreeMap<>())
            .put(page.atMillis(), alert.isFiring());
      }
    }
    List<AlertEpisode> fired =
        history.episodes().stream().filter(each -> each.firedAtMillis().isPresent()).toList();
    Map<Labels, AlertDelivery> previous = new HashMap<>(); // never iterated
    List<AlertDelivery> deliveries = new ArrayList<>();
    for (AlertEpisode episode : fired) {
      OptionalLong notified =
          notified(
              episode,
              sent.getOrDefault(episode.labels(), Collections.emptyNavigableMap()),
              previous.get(episode.labels()));
      AlertDelivery delivery =
          notified.isPresent()
              ? new AlertDelivery(episode, notified, "", false)
              : explain(episode, fired, routing, endMillis);
      previous.put(episode.labels(), delivery);
      deliveries.add(delivery);
    }
    return deliveries;
  }

  private static OptionalLong notified(
      AlertEpisode episode, NavigableMap<Long, Boolean> sent, @Nullable AlertDelivery previous) {
    long firedMillis = episode.firedAtMillis().orElseThrow();
    Map.Entry<Long, Boolean> before = sent.lowerEntry(firedMillis);
    if (before != null
        && before.getValue()
        && previous != null
        && previous.notifiedMillis().isPresent()
        && firedMillis - endOf(previous.episode()) < FLAP_MILLIS) {
      return OptionalLong.of(firedMillis);
    }
    return sent.subMap(firedMillis, endOf(episode)).entrySet().stream()
        .filter(Map.Entry::getValue)
        .mapToLong(Map.Entry::getKey)
        .findFirst();
  }

  private static AlertDelivery explain(
      AlertEpisode episode, List<AlertEpisode> all, Routing routing, long endMillis) {
    long lastMillis = Math.min(endOf(episode) - 1, endMillis);
    long firedMillis = episode.firedAtMillis().orElseThrow();
    for (long atMillis : List.of(lastMillis, (firedMillis + lastMillis) / 2, firedMillis)) {
      List<Labels> firing =
          all.stream()
              .filter(
                  each -> each.firedAtMillis().orElseThrow() <= atMillis && atMillis < endOf(each))
              .map(AlertEpisode::labels)
              .toList();
      List<Undelivered> reasons = routing.undelivered(episode.labels(), atMillis, firing);
      if (!reasons.isEmpty()) {
        return new AlertDelivery(
            episode,
            OptionalLong.empty(),
            reasons.stream().map(Undelivered::message).collect(Collectors.joining("; ")),
            reasons.stream().noneMatch(each -> each.cause() == Undelivered.Cause.INHIBITED));
      }
    }
    String problem =
        episode.endedAtMillis().isPresent()
            ? "it resolved before group_wait or group_interval elapsed"
            : "";
    return new AlertDelivery(episode, OptionalLong.empty(), problem, false);
  }

  private static long endOf(AlertEpisode episode) {
    return episode.endedAtMillis().orElse(Long.MAX_VALUE);
  }

  /** This outcome, unless Alertmanager was down when the alert fired. */
  AlertDelivery after(Downtime downtime, long endMillis) {
    long firedMillis = episode.firedAtMillis().orElseThrow();
    long arrival = downtime.arrivalMillis(firedMillis);
    if (arrival == firedMillis) {
      return this;
    }
    if (arrival >= Math.min(endOf(episode), endMillis)) {
      return new AlertDelivery(episode, OptionalLong.empty(), "Alertmanager was down", true);
    }
    OptionalLong delayed = notifiedMillis.stream().map(at -> Math.max(at, arrival)).findFirst();
    return new AlertDelivery(episode, delayed, problem, isBlocked);
  }

  /** The problem as a sentence about the alert. */
  public String message() {
    return episode.alertName() + " fired but reached no one: " + problem;
  }
}
