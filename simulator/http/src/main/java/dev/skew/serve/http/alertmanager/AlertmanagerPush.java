package dev.skew.serve.http.alertmanager;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.http.alertmanager.AlertOutbox.Entry;
import dev.skew.serve.prometheus.SandboxLabel;
import dev.skew.serve.sandbox.AlertSink;
import dev.skew.serve.sandbox.FiringAlerts;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the alerts of sandboxes to a real Alertmanager, as Prometheus does: on every change, and
 * again before they expire. Each alert gets the label {@code sandbox}.
 */
public final class AlertmanagerPush implements AlertSink {

  /** How often {@link #flush} must be called. */
  public static final Duration FLUSH_INTERVAL = Duration.ofMillis(250);

  private static final Logger LOG = LoggerFactory.getLogger(AlertmanagerPush.class);
  private static final String SANDBOX = "sandbox";

  private final Map<String, AlertOutbox> outboxes = new LinkedHashMap<>();
  private final AlertmanagerClient client;
  private final Optional<String> externalUrl;
  private final InstantSource clock;

  /** With an external URL, each alert links to its sandbox. */
  public AlertmanagerPush(
      AlertmanagerClient client, Optional<String> externalUrl, InstantSource clock) {
    this.externalUrl = externalUrl;
    this.client = client;
    this.clock = clock;
  }

  @Override
  public synchronized void accept(FiringAlerts firing) {
    outbox(firing.sandbox()).update(firing.alerts(), clock.instant());
  }

  @Override
  public synchronized void onReleased(String sandbox) {
    AlertOutbox outbox = outboxes.get(sandbox);
    if (outbox != null) {
      outbox.release(clock.instant());
    }
  }

  @Override
  public synchronized void onDeleted(String sandbox) {
    outbox(sandbox).delete(clock.instant());
  }

  @Override
  public synchronized List<String> rejections(String sandbox) {
    AlertOutbox outbox = outboxes.get(sandbox);
    return outbox == null ? List.of() : outbox.rejections();
  }

  private AlertOutbox outbox(String sandbox) {
    return outboxes.computeIfAbsent(sandbox, id -> new AlertOutbox());
  }

  /** Starts the requests that are due, and completes when they have succeeded or failed. */
  public synchronized CompletionStage<Void> flush() {
    Instant now = clock.instant();
    outboxes.values().removeIf(each -> each.isExpired(now));
    List<CompletableFuture<Void>> requests = new ArrayList<>();
    outboxes.forEach(
        (sandbox, outbox) -> {
          List<Entry> batch = outbox.nextBatch(now);
          if (!batch.isEmpty()) {
            requests.add(
                send(sandbox, outbox, batch)
                    .thenAccept(failure -> onResult(sandbox, outbox, batch, failure))
                    .toCompletableFuture());
          }
        });
    return CompletableFuture.allOf(requests.toArray(CompletableFuture<?>[]::new));
  }

  /**
   * Sends one request per shape, because a rejection does not say which alert is invalid. Stops at
   * the first other failure, and returns it.
   */
  private CompletionStage<Optional<String>> send(
      String sandbox, AlertOutbox outbox, List<Entry> batch) {
    Map<AlertShape, List<Entry>> byShape =
        batch.stream()
            .collect(
                Collectors.groupingBy(
                    each -> AlertShape.of(each.alert()), LinkedHashMap::new, Collectors.toList()));
    CompletionStage<Optional<String>> result = CompletableFuture.completedStage(Optional.empty());
    for (Map.Entry<AlertShape, List<Entry>> part : byShape.entrySet()) {
      byte[] body = JsonText.utf8(part.getValue().stream().map(each -> fields(sandbox, each)));
      Function<AlertmanagerClient.Failure, Optional<String>> handler =
          failure -> unlessRejected(sandbox, outbox, part.getKey(), failure);
      result =
          result.thenCompose(
              earlier ->
                  earlier.isPresent()
                      ? CompletableFuture.completedStage(earlier)
                      : client.post(body).thenApply(failure -> failure.flatMap(handler)));
    }
    return result;
  }

  private synchronized Optional<String> unlessRejected(
      String sandbox, AlertOutbox outbox, AlertShape shape, AlertmanagerClient.Failure failure) {
    if (!failure.isRejection()) {
      return Optional.of(failure.reason());
    }
    LOG.atWarn().addKeyValue(SANDBOX, sandbox).log("{}: {}", failure.reason(), shape.rejection());
    outbox.onRejected(shape);
    return Optional.empty();
  }

  private synchronized void onResult(
      String sandbox, AlertOutbox outbox, List<Entry> batch, Optional<String> failure) {
    if (failure.isEmpty()) {
      if (outbox.isFailing()) {
        LOG.atInfo().addKeyValue(SANDBOX, sandbox).log("Alertmanager accepts alerts again");
      }
      outbox.onAccepted(batch, clock.instant());
    } else {
      if (!outbox.isFailing()) {
        LOG.atWarn()
            .addKeyValue(SANDBOX, sandbox)
            .log("failed to send alerts to Alertmanager at {}; retrying", failure.get());
      }
      outbox.onFailed(clock.instant());
    }
  }

  private JsonObject.Fields fields(String sandbox, Entry entry) {
    Map<String, String> labels = SandboxLabel.addTo(entry.alert().labels(), sandbox).toMap();
    return json ->
        json.put("labels", labels)
            .put("annotations", entry.alert().annotations())
            .put("startsAt", entry.alert().startsAt().toString())
            .put("endsAt", entry.endsAt().toString())
            .putIfPresent(
                "generatorURL", externalUrl.map(url -> url + "/sandboxes/" + sandbox + "/alerts"));
  }
}
