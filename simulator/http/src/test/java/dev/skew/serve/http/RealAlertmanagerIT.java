package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.oracle.RealTools;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends a sandbox's alerts to a webhook through an Alertmanager with a path prefix and a password.
 */
class RealAlertmanagerIT {

  private static final String PROGRAM = "prometheus-alertmanager";
  private static final Path FILES = Checkout.testResource("alert-cases");
  private static final Pattern LISTENING = Pattern.compile("Listening on.* address=(\\S+)\\s");

  /** The bcrypt hash of {@code p@ss}. */
  private static final String PASSWORD_HASH =
      "$2b$04$Xy5zmmMJ4eZLCMLemRxuT.3LU9B0DQhwuZ.vhZcuHa0X0WlPX3hKK";

  private Path directory;

  @BeforeEach
  void useDirectory(@TempDir Path temporary) {
    directory = temporary;
  }

  @Test
  void alertsWithChangingAnnotationsAreNotifiedAndResolvedOnDeletion() throws Exception {
    assertNotified(
        "small.yaml",
        Files.readString(FILES.resolve("changing-text.rules.yml")),
        "SteadyText",
        "ChangingText");
  }

  @Test
  @Tag("soak")
  void theBuiltInLagAlertIsNotified() throws Exception {
    assertNotified("lagging.yaml", null, "ConsistencyLagHigh");
  }

  @Test
  void aRejectedAlertIsReportedAndDoesNotHoldBackOthers() throws Exception {
    RealTools.require(PROGRAM);
    try (Webhook webhook = new Webhook()) {
      Process alertmanager = start(webhook);
      try (RunningServer server = serverFor(alertmanager)) {
        JsonNode created =
            create(server, "small.yaml", Files.readString(FILES.resolve("dotted-label.rules.yml")));
        String sandbox = TeamServer.path(created);

        Poll.until(() -> notified(webhook, "firing").contains("Plain"));

        assertThat(created.get("notes").toString()).contains("Dotted: the name 'service.name'");
        assumeFalse(
            notified(webhook, "firing").contains("Dotted"),
            "this Alertmanager accepts dots in label names");
        assertThat(server.get(sandbox).path("rejectedAlerts"))
            .singleElement()
            .asString()
            .contains("Dotted was rejected", "service.name");
      } finally {
        alertmanager.destroyForcibly().waitFor();
      }
    }
  }

  private void assertNotified(String scenario, @Nullable String rules, String... alerts)
      throws Exception {
    RealTools.require(PROGRAM);
    try (Webhook webhook = new Webhook()) {
      Process alertmanager = start(webhook);
      try (RunningServer server = serverFor(alertmanager)) {
        String id = create(server, scenario, rules).get("id").asText();

        Poll.until(() -> notified(webhook, "firing").containsAll(List.of(alerts)));
        assertThat(notified(webhook, "resolved")).doesNotContain(alerts);
        server.send("DELETE", "/api/sandboxes/" + id, "", "");
        Instant deleted = Instant.now();
        Poll.until(() -> notified(webhook, "resolved").containsAll(List.of(alerts)));

        assertThat(
                webhook.requests().stream()
                    .flatMap(each -> each.body().findValuesAsText("endsAt").stream()))
            .as("resolved by the deletion, not by expiry")
            .noneMatch(end -> Instant.parse(end).isAfter(deleted));
      } finally {
        alertmanager.destroyForcibly().waitFor();
      }
    }
  }

  private RunningServer serverFor(Process alertmanager) throws IOException {
    return new RunningServer(
        directory, "alertmanager = \"http://skew:p%40ss@" + address(alertmanager) + "/am\"");
  }

  private static JsonNode create(RunningServer server, String scenario, @Nullable String rules)
      throws IOException {
    return server.post(
        "/api/sandboxes",
        new ObjectMapper()
            .createObjectNode()
            .put("scenario", Files.readString(FILES.resolve(scenario)))
            .put("rules", rules)
            .put("speed", 30)
            .toString());
  }

  private static List<String> notified(Webhook webhook, String status) {
    return webhook.requests().stream()
        .map(Webhook.Request::body)
        .filter(body -> body.get("status").asText().equals(status))
        .map(body -> body.at("/groupLabels/alertname").asText())
        .toList();
  }

  private Process start(Webhook webhook) throws IOException {
    Files.writeString(
        directory.resolve("am.yml"),
        """
        route: {receiver: hook, group_by: [alertname], group_wait: 2s, group_interval: 200ms}
        receivers: [{name: hook, webhook_configs: [{url: 'http://%s/'}]}]
        """
            .formatted(webhook.address()));
    Files.writeString(
        directory.resolve("web.yml"), "basic_auth_users: {skew: " + PASSWORD_HASH + "}");
    return new ProcessBuilder(
            PROGRAM,
            "--config.file=am.yml",
            "--web.config.file=web.yml",
            "--storage.path=am",
            "--cluster.listen-address=",
            "--web.listen-address=127.0.0.1:0",
            "--web.route-prefix=/am")
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("am.log").toFile())
        .start();
  }

  private String address(Process alertmanager) throws IOException {
    Path log = directory.resolve("am.log");
    Matcher address = LISTENING.matcher("");
    Poll.until(() -> address.reset(Files.readString(log)).find() || !alertmanager.isAlive());
    assertThat(alertmanager.isAlive()).as(Files.readString(log)).isTrue();
    return address.group(1);
  }
}
