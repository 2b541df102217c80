package dev.skew.serve.http.alertmanager;

import dev.skew.observe.telemetry.Labels;
import dev.skew.serve.sandbox.FiringAlerts.Alert;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The alerts of one sandbox, identified by labels, and when to send them. Not thread-safe. */
final class AlertOutbox {

  /** The default resend delay of Prometheus. */
  private static final Duration RESEND = Duration.ofMinutes(1);

  /** Alertmanager resolves an alert that is not sent again within this time. */
  private static final Duration VALIDITY = RESEND.multipliedBy(4);

  private static final long MAX_BACKOFF_SECONDS = 16;

  /** An alert as it is posted. */
  record Entry(Alert alert, Instant endsAt) {}

  private Map<Labels, Alert> firing = Map.of();
  private final Map<Labels, Entry> resolved = new TreeMap<>();
  private final Set<AlertShape> rejected = new LinkedHashSet<>();
  private Instant dueAt = Instant.MIN;
  private Instant expiresAt = Instant.MAX;
  private long backoffSeconds;
  private boolean isChanged;
  private boolean isInFlight;
  private boolean isDeleted;

  void update(List<Alert> alerts, Instant now) {
    if (isDeleted) { // a report can arrive after the deletion
      return;
    }
    Map<Labels, Alert> next = new TreeMap<>();
    for (Alert each : alerts) {
      Instant start = firing.getOrDefault(each.labels(), each).startsAt();
      next.putIfAbsent(
          each.labels(), new Alert(each.labels(), each.annotations(), earlier(start, now)));
    }
    firing.forEach((labels, alert) -> resolved.put(labels, new Entry(alert, now)));
    resolved.keySet().removeAll(next.keySet());
    isChanged |= !next.equals(firing);
    firing = next;
    expiresAt = Instant.MAX;
  }

  /** Stops the periodic resend, so that the alerts expire. Unsent changes still go out. */
  void release(Instant now) {
    expiresAt = earlier(expiresAt, now.plus(VALIDITY));
  }

  void delete(Instant now) {
    update(List.of(), now);
    release(now);
    isDeleted = true;
  }

  boolean isExpired(Instant now) {
    return now.isAfter(expiresAt);
  }

  /**
   * The alerts that are due, if any. One batch is in flight at a time, which keeps them in order.
   */
  List<Entry> nextBatch(Instant now) {
    boolean isDue = !now.isBefore(dueAt);
    if (isInFlight
        || !(isFailing() ? isDue : isChanged || (isDue && expiresAt.equals(Instant.MAX)))) {
      return List.of();
    }
    resolved.values().removeIf(each -> each.endsAt().plus(VALIDITY).isBefore(now));
    List<Entry> batch = new ArrayList<>(resolved.values());
    firing.values().forEach(each -> batch.add(new Entry(each, now.plus(VALIDITY))));
    batch.removeIf(each -> rejected.contains(AlertShape.of(each.alert())));
    isChanged = false;
    isInFlight = !batch.isEmpty();
    return batch;
  }

  void onAccepted(List<Entry> batch, Instant now) {
    batch.forEach(each -> resolved.remove(each.alert().labels(), each));
    isInFlight = false;
    backoffSeconds = 0;
    dueAt = now.plus(RESEND);
  }

  /** Alerts of this shape are not sent again. */
  void onRejected(AlertShape shape) {
    rejected.add(shape);
  }

  List<String> rejections() {
    return rejected.stream().map(AlertShape::rejection).distinct().toList();
  }

  void onFailed(Instant now) {
    isInFlight = false;
    backoffSeconds = Math.min(MAX_BACKOFF_SECONDS, Math.max(1, 2 * backoffSeconds));
    dueAt = now.plusSeconds(backoffSeconds);
  }

  boolean isFailing() {
    return backoffSeconds > 0;
  }

  private static Instant earlier(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }
}
