package dev.skew.audit.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.audit.Team;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes that only resemble a regression, each beside one that is a regression. */
class HarmlessChangesTest {
  private static final String SETTINGS = "ops/prometheus.yml";
  private static final String OWN_JOB =
      "  - job_name: storefront\n    static_configs: [{ targets: [\"web:8080\"] }]\n";
  private static final String CODE = "from prometheus_client import Gauge\n";

  /** It scrapes a program of others, and not yet its own application. */
  private static final Team WITH_TUNNEL =
      Team.alertingOn("torrent_listen_port == 0")
          .replacing("job=\"storefront\"", "job=\"machines\"")
          .replacing(
              OWN_JOB, "  - { job_name: vpn, static_configs: [{ targets: ['vpn:2000'] }] }\n")
          .adding("compose.yaml", "  vpn: { image: acme/vpn }\n")
          .adding("app.py", CODE);

  @Test
  void aNewJobTakesNoMetricFromTheOtherJobs() {
    Team now = WITH_TUNNEL.adding(SETTINGS, OWN_JOB);

    assertThat(now.since(WITH_TUNNEL).newFindings())
        .map(each -> each.level().label() + " " + each.check())
        .containsExactlyInAnyOrder("note not-compared", "note not-exported");
  }

  @Test
  void aNewJobDoesNotExcuseAMetricThatLeavesTheCode() {
    Team before = WITH_TUNNEL.adding("app.py", "Gauge('torrent_listen_port', '')\n");

    assertThat(defects(before, WITH_TUNNEL.adding(SETTINGS, OWN_JOB)))
        .containsExactly("regression");
  }

  @Test
  void aNewJobDoesNotExcuseAnExporterThatLosesAMetric() {
    String job = "  - { job_name: %s, static_configs: [{ targets: ['%s'] }] }\n";
    Team before =
        Team.alertingOn("kube_pod_init_container_resource_limits_storage_bytes > 9")
            .adding(
                "compose.yaml",
                "    command: [--config.file=/etc/prometheus/prometheus.yml, --web.enable-remote-write-receiver]\n")
            .adding("compose.yaml", "  state: { image: 'bitnami/kube-state-metrics:2.2.0' }\n")
            .adding(SETTINGS, job.formatted("state", "state:8080"));
    Team now =
        before.replacing("2.2.0", "2.3.0").adding(SETTINGS, job.formatted("new", "host:9100"));

    assertThat(now.findings()).contains("note not-exported");
    assertThat(defects(before, now)).containsExactly("regression");
  }

  @Test
  void aProbeMayListTheTargetsThatADiscoveryFound() {
    String discovery = "http_sd_configs: [{ url: 'http://sites.test/' }]";
    String job =
        """
          - { job_name: sites, metrics_path: /probe, %s,
              relabel_configs: [{ source_labels: [__address__], target_label: __param_target },
                { target_label: __address__, replacement: 'blackbox:9115' }] }
        """
            .formatted(discovery);
    Team before =
        Team.alertingOn("probe_success == 0")
            .adding("compose.yaml", "  blackbox: { image: prom/blackbox-exporter }\n")
            .adding(SETTINGS, job);
    Team listed = before.replacing(discovery, "static_configs: [{ targets: [a.test] }]");

    assertThat(listed.since(before).newFindings()).isEmpty();
    assertThat(defects(before, before.replacing(job, ""))).containsExactly("not-scraped");
  }

  @ParameterizedTest
  @CsvSource({
    "backup-exporter.test:9569, '', false",
    "uptime-exporter.test:9115, '', true",
    "uptime-exporter.test:80, 'params: { module: [http_2xx] },', true",
    "uptime.test:80, '', true"
  })
  void anotherExporterAtTheProbePathSuppliesNoProbes(
      String address, String params, boolean isBlackbox) {
    String job =
        """
          - { job_name: %s, metrics_path: /probe, %s static_configs: [{ targets: [a.test] }],
              relabel_configs: [{ source_labels: [__address__], target_label: __param_target },
                { target_label: __address__, replacement: '%s' }] }
        """;
    String second = job.formatted("second", params, address);
    Team sites =
        Team.alertingOn("probe_success == 0")
            .adding(SETTINGS, job.formatted("sites", "", "blackbox.test:9115"));
    Team before = sites.adding(SETTINGS, second);
    Team now = sites.adding(SETTINGS, second.replace("/probe", "/metrics"));

    assertThat(now.since(before).newDefects().stream().anyMatch(each -> !each.alerts().isEmpty()))
        .isEqualTo(isBlackbox);
  }

  @ParameterizedTest
  @CsvSource({
    "compose.override.example.yaml, alertmanager, true",
    "docker-compose.override.yml.dist, alertmanager, true",
    "compose.override.example.yaml, prometheus, false",
    "other/compose.override.example.yaml, alertmanager, false",
    "compose.override.old.yaml, alertmanager, false"
  })
  void theExampleOfAnOverrideCanMountASecret(String file, String service, boolean isMounted) {
    Team now =
        Team.ON_COMPOSE
            .replacing("routing_key: hunter2", "routing_key_file: /run/secrets/key")
            .adding(
                file, "services:\n  " + service + ":\n    volumes: [/srv/key:/run/secrets/key]\n");

    assertThat(defects(Team.ON_COMPOSE, now))
        .isEqualTo(isMounted ? List.of() : List.of("broken-reference"));
    assertThat(now.audit().findings())
        .filteredOn(each -> each.message().startsWith("only the example of an override"))
        .map(AuditFinding::level)
        .isEqualTo(isMounted ? List.of(Level.NOTE) : List.of());
  }

  @Test
  void aRelativeMountTakesNoServiceOfAnotherProjectFromTheServer() {
    Team now =
        Team.ON_COMPOSE.adding(
            "demo/compose.yaml",
            "services:\n  host: { image: quay.io/prometheus/node-exporter }\n");
    Team before = now.replacing("./ops/prometheus.yml:", "/opt/shop/ops/prometheus.yml:");

    assertThat(defects(before, now)).isEmpty();
    assertThat(defects(before, now.replacing("host:9100", "hots:9100"))).isNotEmpty();
  }

  private static List<String> defects(Team before, Team now) {
    return now.since(before).newDefects().stream().map(AuditFinding::check).toList();
  }
}
