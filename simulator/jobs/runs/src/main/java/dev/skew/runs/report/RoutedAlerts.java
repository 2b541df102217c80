package dev.skew.runs.report;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.pager.Delivery;
import dev.skew.observe.pager.Notification;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.monitor.AlertDelivery;
import dev.skew.rehearse.simulation.RunDates;
import dev.skew.runs.result.DisplayText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the routing made of the alerts of a run.
 *
 * @param missedHeartbeats each fires when the outside service pages
 */
record RoutedAlerts(
    List<FiredAlert> alerts,
    List<FiredAlert> missedHeartbeats,
    List<Delivery> deliveries,
    List<Notification> pages,
    List<AlertDelivery> undelivered,
    RunDates dates) {

  private record Paged(Detection firing, long atNanos) {}

  int pageCount() {
    return pages.size();
  }

  /**
   * The time of the page. A firing needs none if the receiver has not yet seen the last one end.
   */
  String paged(Detection firing) {
    List<Long> times = pageNanos(firing).toList();
    return times.stream()
        .filter(atNanos -> atNanos >= firing.firedNanos())
        .min(Comparator.naturalOrder())
        .map(DisplayText::shortClock)
        .orElse(times.isEmpty() ? "-" : "earlier");
  }

  /** The first page of each instance. */
  private Stream<Long> pageNanos(Detection firing) {
    return instancesOf(firing)
        .flatMap(each -> each.firstPage().stream())
        .map(receipt -> dates.nanosAt(receipt.notification().atMillis()));
  }

  private Stream<Delivery> instancesOf(Detection firing) {
    return deliveries.stream()
        .filter(
            each ->
                firing.includes(
                    each.firing().labels(), dates.nanosAt(each.firing().firedMillis())));
  }

  String firstPage() {
    Stream<Paged> sent =
        firingsOf(alerts).flatMap(each -> pageNanos(each).map(at -> new Paged(each, at)));
    Stream<Paged> outside =
        firingsOf(missedHeartbeats).map(each -> new Paged(each, each.firedNanos()));
    Optional<Paged> first =
        Stream.concat(sent, outside).min(Comparator.comparingLong(Paged::atNanos));
    return first
        .map(
            page ->
                "First page: " + page.firing.alert() + ", " + page.firing.delayUntil(page.atNanos))
        .orElse("Nobody was paged.");
  }

  private static Stream<Detection> firingsOf(List<FiredAlert> fired) {
    return fired.stream().flatMap(each -> each.firings().stream());
  }

  /** A sentence for each alert and each reason for which firings of it reached nobody. */
  List<String> whyUndelivered() {
    return alerts.stream().flatMap(this::whyUndelivered).toList();
  }

  private Stream<String> whyUndelivered(FiredAlert alert) {
    Map<String, List<Detection>> byReason = new LinkedHashMap<>();
    for (Detection firing : alert.firings()) {
      reasons(firing)
          .forEach(
              reason -> byReason.computeIfAbsent(reason, key -> new ArrayList<>()).add(firing));
    }
    return byReason.entrySet().stream()
        .map(each -> describe(each.getValue()) + " reached nobody: " + each.getKey());
  }

  /** Returns an empty list if a receiver learned of any instance. */
  private List<String> reasons(Detection firing) {
    if (instancesOf(firing).anyMatch(each -> !each.receipts().isEmpty())) {
      return List.of();
    }
    return undelivered.stream()
        .filter(each -> isPartOf(firing, each.episode()))
        .map(AlertDelivery::problem)
        .distinct()
        .toList();
  }

  private boolean isPartOf(Detection firing, AlertEpisode instance) {
    return firing.includes(instance.labels(), dates.nanosAt(instance.firedAtMillis().getAsLong()));
  }

  /** For example {@code Down at 1:49 and 2 more times}. */
  private static String describe(List<Detection> firings) {
    Detection first = firings.get(0);
    int others = firings.size() - 1;
    return first.alert()
        + " at "
        + DisplayText.shortClock(first.firedNanos())
        + (others == 0 ? "" : " and " + Sentences.count(others, "more time"));
  }
}
