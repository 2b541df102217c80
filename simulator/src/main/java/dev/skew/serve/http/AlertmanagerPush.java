package dev.skew.serve.http;

import dev.skew.serve.sandbox.Firing;
import dev.skew.serve.sandbox.Firing.Alert;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a real Alertmanager what fires in sandboxes, as a Prometheus does: when it changes, and
 * again before it would count as over. Each alert has the label {@code sandbox} besides its own.
 */
final class AlertmanagerPush implements Consumer<Firing> {

  private static final Logger LOG = LoggerFactory.getLogger(AlertmanagerPush.class);

  private static final Duration REPEAT = Duration.ofMinutes(1);
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** What is not repeated for so long is over, even if nobody is left to say so. */
  private static final Duration VALID = REPEAT.multipliedBy(4);

  private final HttpClient client = HttpClient.newHttpClient();
  private final Map<String, Told> told = new ConcurrentHashMap<>();
  private final URI alerts;
  private final Clock clock;

  private record Told(List<Alert> alerts, Instant at) {}

  /**
   * @param server as {@code http://alertmanager:9093}
   */
  AlertmanagerPush(URI server, Clock clock) {
    this.alerts = server.resolve("/api/v2/alerts");
    this.clock = clock;
  }

  /** Comes about once a second from each sandbox that moves. */
  @Override
  public void accept(Firing firing) {
    Told last = told.getOrDefault(firing.sandbox(), new Told(List.of(), Instant.EPOCH));
    Instant now = clock.instant();
    boolean isNews = !last.alerts().equals(firing.alerts());
    boolean isDue = !firing.alerts().isEmpty() && last.at().plus(REPEAT).isBefore(now);
    if (isNews || isDue) {
      told.put(firing.sandbox(), new Told(firing.alerts(), now));
      List<Alert> over = new ArrayList<>(last.alerts());
      over.removeAll(firing.alerts());
      send(firing, over, now);
    }
  }

  private void send(Firing firing, List<Alert> over, Instant now) {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    Bodies.writeArray(
        body,
        Stream.concat(
                firing.alerts().stream().map(each -> fields(firing, each, now.plus(VALID))),
                over.stream().map(each -> fields(firing, each, now)))
            .toList());
    HttpRequest request =
        HttpRequest.newBuilder(alerts)
            .timeout(PATIENCE)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray()))
            .build();
    CompletableFuture<Void> unused =
        client
            .sendAsync(request, HttpResponse.BodyHandlers.ofString())
            .handle((response, failure) -> failure == null && response.statusCode() < 300)
            .thenAccept(isTaken -> onAnswer(firing.sandbox(), isTaken));
  }

  private void onAnswer(String sandbox, boolean isTaken) {
    if (!isTaken) {
      told.remove(sandbox); // it is told again a second later
      LOG.atWarn()
          .addKeyValue("sandbox", sandbox)
          .log("failed to send alerts to Alertmanager at {}", alerts);
    }
  }

  private static Bodies.Fields fields(Firing firing, Alert alert, Instant end) {
    return json -> {
      json.writeObjectFieldStart("labels");
      for (Map.Entry<String, String> label : alert.labels().toMap().entrySet()) {
        json.writeStringField(label.getKey(), label.getValue());
      }
      json.writeStringField("sandbox", firing.sandbox());
      json.writeEndObject();
      json.writeObjectFieldStart("annotations");
      for (Map.Entry<String, String> annotation : alert.annotations().entrySet()) {
        json.writeStringField(annotation.getKey(), annotation.getValue());
      }
      json.writeEndObject();
      json.writeStringField("startsAt", alert.startsAt().toString());
      json.writeStringField("endsAt", end.toString());
    };
  }
}
