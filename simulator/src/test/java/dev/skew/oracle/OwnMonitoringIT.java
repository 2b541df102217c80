package dev.skew.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.BundledText;
import dev.skew.observe.telemetry.Labels;
import dev.skew.serve.cli.connect.Forwarder;
import dev.skew.serve.cli.connect.LoopbackCertificate;
import dev.skew.serve.cli.server.RemoteSandbox;
import dev.skew.serve.http.RunningServer;
import dev.skew.serve.http.Webhook;
import dev.skew.testkit.FreePorts;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real Prometheus and Alertmanager watch two sandboxes at normal speed, for four minutes. They
 * reach the faulty one with its on-call token, and the healthy one through {@code skew connect}.
 */
@Tag("soak")
class OwnMonitoringIT {

  private static final String TOKEN = "0123456789abcdef0123456789abcdef";
  private static final double TWO_INTERVALS_SECONDS = 20;
  private static final Duration WATCHED = Duration.ofMinutes(4);

  private static final String TIMELINE =
      """
      timeline:
        - { at: 40s, fault: chaos node crash --kind power --nodes etcd-1 --duration 45s }
        - { at: 60s, fault: chaos kube restart --object deployment/web }
        - { at: 110s, fault: chaos network partition --nodes etcd-2 --duration 50s }
        - { at: 130s, fault: chaos time jump --by +30s --nodes prober-0 --duration 40s }
      """;

  /** An alert begins to fire, or resolves. */
  private record Change(Labels alert, String status) {}

  @TempDir private Path directory = Path.of("");

  @Test
  void theyStoreTheSameSeriesAndDeliverTheSameAlerts() throws Exception {
    RealTools.require("prometheus", "prometheus-alertmanager");
    try (RunningServer server =
            new RunningServer(directory.resolve("skew"), "http.token = \"" + TOKEN + "\"");
        Webhook webhook = new Webhook()) {
      Sandbox healthy = Sandbox.create(server, "");
      Sandbox faulty = Sandbox.create(server, TIMELINE);
      String address = "127.0.0.1:" + FreePorts.next();
      Process alertmanager = startAlertmanager(address, webhook);
      try (Forwarder forwarder = new Forwarder(healthy.client(), LoopbackCertificate.create());
          RealPrometheus prometheus =
              startPrometheus(faulty, forwarder.scrapeConfiguration(healthy.id()), address)) {
        Poll.until(() -> healthy.isScrapedBy(prometheus) && faulty.isScrapedBy(prometheus));
        healthy.resume();
        faulty.resume();

        Map<Change, Double> delivered = watch(webhook);

        assertThat(healthy.ownChanges()).isEmpty();
        assertSameAlerts(delivered, faulty.ownChanges());
        assertSameSeries(prometheus, healthy);
        assertSameSeries(prometheus, faulty);
      } finally {
        alertmanager.destroyForcibly().waitFor();
      }
    }
  }

  private static void assertSameAlerts(Map<Change, Double> delivered, Map<Change, Double> own) {
    assertThat(own.keySet())
        .map(change -> change.alert().get("alertname"))
        .contains(
            "TargetDown",
            "JustStarted",
            "StartChanged",
            "NoLeader",
            "ClockSkew",
            "NewPod",
            "NewProcess");
    assertThat(delivered.keySet()).containsExactlyInAnyOrderElementsOf(own.keySet());
    own.forEach(
        (change, seconds) ->
            assertThat(delivered.get(change))
                .as("%s", change)
                .isCloseTo(seconds, within(TWO_INTERVALS_SECONDS)));
  }

  private static void assertSameSeries(RealPrometheus prometheus, Sandbox sandbox)
      throws Exception {
    JsonNode real =
        prometheus.instant("{sandbox='" + sandbox.id() + "'}", System.currentTimeMillis());
    List<Labels> stored = real.findValues("metric").stream().map(OwnMonitoringIT::labels).toList();
    List<Labels> own =
        sandbox.query("query", "{job!=''}", "").findValues("metric").stream()
            .map(sandbox::marked)
            .toList();

    assertThat(own)
        .map(each -> each.get("job"))
        .contains("kube-etcd", "kube-state-metrics", "kubelet", "cadvisor", "blackbox");
    assertThat(stored).containsExactlyInAnyOrderElementsOf(own);
  }

  /** The Unix time at which the webhook first received each change. */
  private static Map<Change, Double> watch(Webhook webhook) {
    Map<Change, Double> delivered = new LinkedHashMap<>();
    Instant end = Instant.now().plus(WATCHED);
    Poll.until(
        () -> {
          for (Webhook.Request request : webhook.requests()) {
            for (JsonNode alert : request.body().get("alerts")) {
              Change change = new Change(labels(alert.get("labels")), alert.get("status").asText());
              delivered.putIfAbsent(change, System.currentTimeMillis() / 1e3);
            }
          }
          return Instant.now().isAfter(end);
        });
    return delivered;
  }

  private RealPrometheus startPrometheus(
      Sandbox sandbox, String otherConfiguration, String alertmanager) throws IOException {
    Files.writeString(
        directory.resolve("skew-" + sandbox.id() + ".token"), sandbox.client().token());
    Files.writeString(directory.resolve("rules.yml"), resource("watched-rules.yml"));
    String jobs =
        sandbox.client().text("/scrape/config") + otherConfiguration.replace("scrape_configs:", "");
    String alerting =
        """
        rule_files: [rules.yml]
        alerting: { alertmanagers: [{ static_configs: [{ targets: ['%s'] }] }] }
        """
            .formatted(alertmanager);
    return RealPrometheus.start(jobs + alerting, directory);
  }

  private Process startAlertmanager(String address, Webhook webhook) throws IOException {
    Files.writeString(
        directory.resolve("alertmanager.yml"),
        """
        route: { receiver: pager, group_by: ['...'], group_wait: 0s, group_interval: 200ms }
        receivers: [{ name: pager, webhook_configs: [{ url: 'http://%s/' }] }]
        """
            .formatted(webhook.address()));
    return new ProcessBuilder(
            "prometheus-alertmanager",
            "--config.file=alertmanager.yml",
            "--storage.path=alertmanager",
            "--cluster.listen-address=",
            "--web.listen-address=" + address)
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("alertmanager.log").toFile())
        .start();
  }

  private static String resource(String name) {
    return BundledText.read(OwnMonitoringIT.class, name);
  }

  private static Labels labels(JsonNode object) {
    Map<String, String> labels = new TreeMap<>();
    object.properties().forEach(each -> labels.put(each.getKey(), each.getValue().asText()));
    return Labels.of(labels);
  }

  /** A sandbox that starts paused, with a client in the on-call role. */
  private record Sandbox(String id, RemoteSandbox client) {

    static Sandbox create(RunningServer server, String timeline) {
      RemoteSandbox admin = new RemoteSandbox(server.uri("/"), TOKEN, "", divergence -> {});
      String scenario = resource("watched-system.yaml") + timeline;
      JsonNode created =
          admin.post(
              "/api/sandboxes",
              Map.of("scenario", scenario, "rules", resource("watched-rules.yml"), "speed", 0));
      String id = created.get("id").asText();
      return new Sandbox(id, admin.forSandbox(id).withToken(created.at("/tokens/onCall").asText()));
    }

    boolean isScrapedBy(RealPrometheus prometheus) throws IOException, InterruptedException {
      String query = "up{sandbox='" + id + "'} == 1";
      return !prometheus.instant(query, System.currentTimeMillis()).at("/data/result").isEmpty();
    }

    void resume() {
      client.withToken(TOKEN).post("/clock", Map.of("speed", 1));
    }

    /** The changes in the sandbox's own evaluation, with their Unix times on the wall clock. */
    Map<Change, Double> ownChanges() {
      long end = Instant.now().getEpochSecond();
      String range = "&step=0.1&start=%d&end=%d".formatted(end - 2 * WATCHED.toSeconds(), end);
      Map<Change, Double> changes = new LinkedHashMap<>();
      for (JsonNode series : query("query_range", "ALERTS{alertstate='firing'}", range)) {
        Labels alert = marked(series.get("metric")).without(List.of(Labels.NAME, "alertstate"));
        JsonNode points = series.get("values");
        changes.put(new Change(alert, "firing"), points.get(0).get(0).asDouble());
        changes.put(new Change(alert, "resolved"), points.get(points.size() - 1).get(0).asDouble());
      }
      return changes;
    }

    JsonNode query(String route, String expression, String parameters) {
      String query = "?query=" + RemoteSandbox.segment(expression) + parameters;
      return client.get("/prometheus/api/v1/" + route + query).at("/data/result");
    }

    Labels marked(JsonNode series) {
      return labels(series).with("sandbox", id);
    }
  }
}
