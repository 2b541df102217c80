package dev.skew.serve.http.alertmanager;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigException;
import dev.skew.observe.telemetry.Labels;
import dev.skew.serve.http.RunningServer;
import dev.skew.serve.http.Webhook;
import dev.skew.serve.sandbox.FiringAlerts;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AlertmanagerPushIT {

  private static final Instant START = Instant.parse("2026-11-01T09:00:00Z");

  private Instant now = START;
  private Webhook alertmanager;
  private AlertmanagerPush push;

  @BeforeEach
  void listen() throws IOException {
    alertmanager = new Webhook();
    push =
        new AlertmanagerPush(
            new AlertmanagerClient("http://" + alertmanager.address(), ""),
            Optional.of("https://skew.example/skew"),
            () -> now);
  }

  @AfterEach
  void stop() {
    alertmanager.close();
  }

  @Test
  void sendsAnAlertOnceAndThenItsResolve() {
    report("down");
    assertThat(sentAfter(0)).containsExactly("firing down");
    JsonNode alert = alertmanager.requests().get(0).body().get(0);
    assertThat(alert.get("labels"))
        .hasToString("{\"alertname\":\"MemberDown\",\"sandbox\":\"one\"}");
    assertThat(alert.get("startsAt").asText()).isEqualTo("2026-11-01T08:59:30Z");
    report("down");
    assertThat(sentAfter(1)).isEmpty();
    report();
    assertThat(sentAfter(1)).containsExactly("resolved down");
    assertThat(sentAfter(60)).isEmpty();
  }

  @Test
  void anAlertLinksToItsSandbox() {
    report("down");
    sentAfter(0);

    assertThat(alertmanager.requests().get(0).body().at("/0/generatorURL").asText())
        .isEqualTo("https://skew.example/skew/sandboxes/one/alerts");
  }

  @Test
  void aRejectedAlertIsReportedAndNotSentAgain() {
    alertmanager.respondWith(400);
    report("down");
    assertThat(sentAfter(0)).containsExactly("firing down");

    report("changed");

    assertThat(sentAfter(60)).isEmpty();
    assertThat(push.rejections("one"))
        .singleElement()
        .asString()
        .startsWith("MemberDown was rejected");
  }

  @Test
  void identityIsByLabelsAlone() {
    report("1", "duplicate");
    assertThat(sentAfter(0)).containsExactly("firing 1");
    report("2");
    assertThat(sentAfter(1)).containsExactly("firing 2");
  }

  @Test
  void resendsWhileTheSandboxIsPaused() {
    report("down");
    for (int minute = 0; minute < 12; minute++) {
      assertThat(sentAfter(60)).containsExactly("firing down");
    }
  }

  @Test
  void retriesAResolveUntilItIsAccepted() {
    report("down");
    sentAfter(0);
    alertmanager.respondWith(503);
    report();
    assertThat(sentAfter(1)).containsExactly("resolved down");
    assertThat(sentAfter(0)).isEmpty();
    alertmanager.respondWith(200);
    assertThat(sentAfter(1)).containsExactly("resolved down");
    assertThat(sentAfter(60)).isEmpty();
  }

  @Test
  void aRecurrenceReplacesAnUnsentResolve() {
    report("1");
    report();
    report("2");
    assertThat(sentAfter(0)).containsExactly("firing 2");
  }

  @Test
  void deletionResolvesDespiteALateReport() {
    report("down");
    push.onDeleted("one");
    report("down");
    assertThat(sentAfter(0)).containsExactly("resolved down");
  }

  @Test
  void theAlertsOfAFinishedRunAreLeftToExpire() {
    report("down");
    push.onReleased("one");
    assertThat(sentAfter(0)).containsExactly("firing down");
    assertThat(sentAfter(60)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "u:p%2F+@x@, /am/, '', Basic dTpwLytAeA==",
    "'', /am/api/v2/alerts, hunter2, Bearer hunter2"
  })
  void keepsThePathAndSendsCredentialsWithoutReportingThem(
      String user, String path, String token, String header) {
    alertmanager.respondWith(401);
    AlertmanagerClient client =
        new AlertmanagerClient("http://" + user + alertmanager.address() + path, token);

    assertThat(client.post("[]".getBytes(UTF_8)).toCompletableFuture().join())
        .map(AlertmanagerClient.Failure::reason)
        .hasValue(alertmanager.address() + ": HTTP 401 (check the credentials)");
    assertThat(alertmanager.requests())
        .containsExactly(
            new Webhook.Request("/am/api/v2/alerts", header, RunningServer.json("[]")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "u:hunter2@localhost",
        "http://u:1/hunter2@localhost",
        "http://u:%hunter2@localhost",
        "http://u:hunter2",
        "http://u:hunter2@localhost/a b"
      })
  void anInvalidUrlIsRejectedWithoutQuotingIt(String url) {
    assertThatThrownBy(() -> new AlertmanagerClient(url, ""))
        .isInstanceOf(ConfigException.class)
        .hasMessageNotContaining("hunter2")
        .hasNoCause();
  }

  private void report(String... summaries) {
    push.accept(
        new FiringAlerts(
            "one",
            Stream.of(summaries)
                .map(
                    each ->
                        new FiringAlerts.Alert(
                            Labels.of("alertname", "MemberDown"),
                            Map.of("summary", each),
                            START.minusSeconds(30)))
                .toList()));
  }

  private List<String> sentAfter(int seconds) {
    alertmanager.requests().clear();
    now = now.plusSeconds(seconds);
    push.flush().toCompletableFuture().join();
    List<String> sent = new ArrayList<>();
    for (Webhook.Request request : alertmanager.requests()) {
      for (JsonNode alert : request.body()) {
        boolean isFiring = Instant.parse(alert.get("endsAt").asText()).isAfter(now);
        sent.add((isFiring ? "firing " : "resolved ") + alert.at("/annotations/summary").asText());
      }
    }
    return sent;
  }
}
