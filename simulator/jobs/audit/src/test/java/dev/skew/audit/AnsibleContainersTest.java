package dev.skew.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.monitoring.evidence.Answer;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Monitoring that Ansible runs in containers, with tasks and with a unit of systemd. */
class AnsibleContainersTest {
  private static final String TASKS =
      """
      - template: { src: prometheus.yml.j2, dest: "{{ home }}/prometheus.yml" }
      - template: { src: routing.yml.j2, dest: /srv/routing.yml }
      - template: { src: "{{ item }}.yml.j2", dest: "{{ home }}/rules/{{ item }}.yml" }
        loop: [shop]
      - template: { src: hosts.yml.j2, dest: "{{ home }}/targets/{{ zone }}.yml" }
      - community.docker.docker_container:
          name: prometheus
          image: prom/prometheus
          networks: [{ name: watch }]
          volumes: ["{{ home }}:/etc/prometheus:ro"]
      - docker_container:
          name: alertmanager
          image: prom/alertmanager
          networks: [{ name: "watch" }]
          volumes: ["/srv/routing.yml:/etc/alertmanager/alertmanager.yml"]
      """;
  private static final String UNIT =
      """
      [Service]
      ExecStart=/usr/bin/{{ engine }} run --rm --name machine \\
        --net=host -v /proc:/host/proc:ro \\
        {{ exporter_image }} \\
        --web.listen-address=:9100
      """;
  private static final String PROMETHEUS =
      """
      rule_files: [rules/*.yml]
      alerting: { alertmanagers: [{ static_configs: [{ targets: ["alertmanager:9093"] }] }] }
      scrape_configs:
        - { job_name: node, file_sd_configs: [{ files: [targets/*.yml] }] }
        - { job_name: storefront, static_configs: [{ targets: ["web.test:8080"] }] }
      """;
  private static final Team TEAM =
      new Team(
          Map.of(
              "site.yml",
              "- { hosts: all, roles: [node_exporter, watch] }",
              "roles/watch/defaults/main.yml",
              "home: /srv/watch\nport: 9100\nonly: '{cpu=\"0\"}'\n",
              "roles/watch/tasks/main.yml",
              TASKS,
              "roles/watch/templates/prometheus.yml.j2",
              PROMETHEUS,
              "roles/watch/templates/hosts.yml.j2",
              "- targets: ['{{ host }}:{{ port }}']",
              "roles/watch/templates/shop.yml.j2",
              Team.RULES,
              "roles/watch/templates/routing.yml.j2",
              Team.ROUTING.replace("hunter2", "{{ key }}"),
              "roles/node_exporter/defaults/main.yml",
              "exporter_image: prom/node-exporter:v1.8.0",
              "roles/node_exporter/tasks/main.yml",
              "- template: { src: machine.service.j2, dest: /etc/systemd/system/machine.service }",
              "roles/node_exporter/templates/machine.service.j2",
              UNIT));

  @Test
  void aCorrectDeploymentIsWired() {
    assertThat(TEAM.findings()).isEmpty();
    assertThat(TEAM.wiring().containers()).hasSize(3);
    assertThat(TEAM.path("LoadHigh").scraped().answer()).isEqualTo(Answer.YES);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [rules/*.yml]                 | [rules/*.yaml]                        | warning not-loaded
          {{ zone }}.yml                | {{ zone }}.yaml                       | warning broken-reference
          networks: [{ name: "watch" }] | network_mode: host                    | warning wrong-address
          port: 9100                    | port: 9101                            | warning wrong-address
          address=:9100                 | address=127.0.0.1:9100                | warning wrong-address
          address=:9100                 | address=:9100 --no-collector.loadavg  | warning dropped-metric
          node_load5                    | node_md_disks{state="broken"}         | warning missing-series
          node_load5                    | node_filesystem_files{mountpoint="/rootfs"} | warning missing-series
          node_load5                    | node_cpu_busy{{ only }}               | warning not-exported
          """)
  void aDefectIsFound(String text, String replacement, String finding) {
    assertThat(TEAM.replacing(text, replacement).findings()).contains(finding);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          address=:9100 | address=127.0.0.1:9200
          address=:9100 | address=:{{ elsewhere }}
          address=:9100 | address=:9200 {{ further_flags }}
          --net=host    | {{ further_options }}
          node_load5    | node_md_disks{state=~"fail.*"}
          node_load5    | node_load5{{ only }}
          """)
  void whatMayWorkIsNoDefect(String text, String replacement) {
    assertThat(TEAM.replacing(text, replacement).findings()).isEmpty();
  }

  @Test
  void aVariableWithSeveralValuesDecidesNothing() {
    Team moved = TEAM.replacing("port: 9100", "port: 9101");

    assertThat(moved.adding("host_vars/first.yml", "port: 9102").findings()).isEmpty();
    assertThat(moved.adding("group_vars/all.yml", "port: 9100").findings()).isEmpty();
  }

  @Test
  void aConditionalFlagTurnsNoCollectorOff() {
    String flag = "{% if small %}\n  --no-collector.loadavg \\\n{% endif %}\n  --web.listen";

    assertThat(TEAM.replacing("  --web.listen", flag).findings()).isEmpty();
  }

  @Test
  void aNameWithAPlaceholderIsUnknown() {
    Team team = TEAM.replacing("node_load5", "node_cpu_seconds_total{{ elsewhere }}");

    assertThat(team.findings()).isEmpty();
    assertThat(team.path("LoadHigh").scraped().answer()).isEqualTo(Answer.UNKNOWN);
  }

  @Test
  void theSystemdCollectorNeedsItsSocket() {
    Team team =
        TEAM.replacing("node_load5", "node_systemd_units")
            .replacing("address=:9100", "address=:9100 --collector.systemd");

    assertThat(team.findings()).isEqualTo("warning dropped-metric");
    assertThat(team.replacing("--net=host", "--net=host -v /run/dbus:/var/run/dbus").findings())
        .isEmpty();
  }

  @Test
  void aLoopbackAddressNeedsAPortOnTheHost() {
    Team team =
        TEAM.replacing("networks: [{ name: watch }]", "network_mode: host")
            .replacing("alertmanager:9093", "localhost:9093");

    assertThat(team.findings()).isEqualTo("warning wrong-address");
    assertThat(
            team.replacing("networks: [{ name: \"watch\" }]", "ports: ['127.0.0.1:9093:9093']")
                .findings())
        .isEmpty();
  }

  @Test
  void aHiddenFileIsNotTakenForTargets() {
    Team team = TEAM.without("roles/watch/templates/hosts.yml.j2");

    assertThat(team.adding("roles/targets/.lint.yml", "level: high").findings()).isEmpty();
  }

  @Test
  void aChangeMustNotDropTheRoleOfAScrapedExporter() {
    assertThat(TEAM.replacing("[node_exporter, ", "[").since(TEAM).newDefects())
        .singleElement()
        .satisfies(each -> assertThat(each.message()).contains("the role node_exporter"));
    assertThat(
            TEAM.replacing("[node_exporter, ", "[")
                .adding("roles/watch/meta/main.yml", "dependencies: [{ role: node_exporter }]")
                .since(TEAM)
                .newDefects())
        .isEmpty();
  }
}
