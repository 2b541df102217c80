package dev.skew.system.pekko.management;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.shell.Terminal;
import org.junit.jupiter.api.Test;

class ManagementApiIT {

  private static final String CLUSTER =
      """
      topology:
        nodes:
          - { role: pekko, count: 3 }
      pekko:
        settings:
          pekko.cluster.downing-provider-class: ""
        nodes:
          pekko-2: { pekko.cluster.roles: [billing] }
      """;

  private static final String CURL = "curl -s -w ' %{http_code}' ";
  private static final String MEMBERS = "pekko-0:7626/cluster/members";
  private static final String LAST = MEMBERS + "/app@pekko-2:17355";

  @Test
  void aNodeListsItsMembersAndRejectsBadRequests() {
    try (Terminal shell = new Terminal(CLUSTER)) {
      assertThat(
              query(shell, "pekko-1", ".selfNode, .leader, .oldestPerRole.billing, .unreachable"))
          .isEqualToIgnoringWhitespace(
              "pekko://app@pekko-1:17355 pekko://app@pekko-0:17355 pekko://app@pekko-2:17355 []");
      assertThat(shell.text(CURL + MEMBERS + "/pekko%3A%2F%2Fapp@pekko-2:17355"))
          .startsWith("{\"node\":\"pekko://app@pekko-2:17355\",\"nodeUid\":\"")
          .endsWith("\"roles\":[\"billing\",\"dc-default\"],\"status\":\"Up\"} 200");
      assertThat(shell.text(CURL + "-X DELETE " + MEMBERS + "/pekko-2"))
          .isEqualTo("{\"message\":\"Member [pekko-2] not found\"} 404");
      assertThat(shell.text(CURL + MEMBERS + "/%zz")).endsWith(" 404");
      assertThat(shell.text(CURL + "-X PUT -d operation=Join " + LAST))
          .isEqualTo("{\"message\":\"Operation not supported\"} 400");
      assertThat(shell.text(CURL + "-X PUT " + LAST)).endsWith("'operation' 400");
      assertThat(shell.text(CURL + "-d operation=Down " + LAST)).endsWith(" 405");
      assertThat(shell.text(CURL + "pekko-0:7626/nothing")).endsWith(" 404");
      assertThat(shell.text("curl pekko-0:7626/cluster/shards")).contains("not supported");
      assertThat(shell.text("chaos pekko down --nodes pekko-1 --via pekko-9"))
          .contains("pekko-9", "pekko-0, pekko-1, pekko-2");
      assertThat(shell.text("ssh pekko-0 sudo ss -ltnp")).contains(":7626", ":17355", "java");

      shell.type("sleep 5");
      assertThat(query(shell, "pekko-0", ".members[].status")).isEqualTo("Up\nUp\nUp\n");
    }
  }

  @Test
  void aDeadMemberStaysUntilItIsDowned() {
    try (Terminal shell = new Terminal(CLUSTER)) {
      shell.type("chaos node crash --kind kill --nodes pekko-2; sleep 40");
      assertThat(query(shell, "pekko-0", ".unreachable[] | .node, .observedBy[]"))
          .isEqualToIgnoringWhitespace(
              "pekko://app@pekko-2:17355 pekko://app@pekko-0:17355 pekko://app@pekko-1:17355");
      assertThat(shell.type("curl pekko-2:7626/alive").exitCode()).isEqualTo(7);
      assertThat(shell.text("chaos pekko down --nodes pekko-2")).contains("is down or paused");

      assertThat(shell.text(CURL + "-X PUT -d operation=down " + LAST))
          .isEqualTo("{\"message\":\"Downing pekko://app@pekko-2:17355\"} 200");

      shell.type("sleep 10");
      assertThat(query(shell, "pekko-1", "(.members | length), .unreachable")).isEqualTo("2\n[]\n");
      assertThat(shell.text("chaos pekko down --nodes pekko-2 --via pekko-1"))
          .contains("pekko-1 has no member pekko-2");
    }
  }

  @Test
  void aLeavingLeaderHandsOverItsSingleton() {
    try (Terminal shell = new Terminal(CLUSTER)) {
      shell.type("chaos pekko leave --nodes leader; sleep 15");

      assertThat(query(shell, "pekko-1", ".oldest")).doesNotContain("pekko-0").contains("pekko-");
      assertThat(shell.text("ssh pekko-0 journalctl -u pekko")).contains("Exiting completed");
      assertThat(shell.text(CURL + "-X DELETE pekko-1:7626/cluster/members/app@pekko-2:17355"))
          .isEqualTo("{\"message\":\"Leaving pekko://app@pekko-2:17355\"} 200");
    }
  }

  @Test
  void aNodeThatCannotJoinIsAliveButNotReady() {
    try (Terminal shell = new Terminal(CLUSTER)) {
      shell.type("chaos node crash --kind kill --nodes pekko-2");
      shell.type("chaos network partition --nodes pekko-2");
      shell.type("ssh pekko-2 sudo systemctl start pekko; sleep 10");

      assertThat(shell.text(CURL + "pekko-2:7626/alive")).isEqualTo("OK 200");
      assertThat(shell.text(CURL + "pekko-2:7626/ready")).startsWith("Not Healthy").endsWith("500");
      assertThat(query(shell, "pekko-2", ".members, .leader")).isEqualTo("[]\nnull\n");
      assertThat(shell.text(CURL + "pekko-0:7626/ready")).isEqualTo("OK 200");
    }
  }

  @Test
  void theSettingsOfATeamDecideWhichRoutesAnswer() {
    String cluster =
        """
        topology:
          nodes:
            - { role: pekko, count: 3 }
        pekko:
          nodes:
            pekko-0:
              pekko.management.http.route-providers-read-only: true
              pekko.management.health-checks.readiness-checks.database: com.example.DatabaseCheck
        """;
    try (Terminal shell = new Terminal(cluster)) {
      assertThat(shell.text(CURL + "-X PUT -d operation=Down " + LAST)).endsWith(" 405");
      assertThat(shell.text("curl pekko-0:7626/ready")).contains("not supported");
      assertThat(shell.text(CURL + "pekko-1:7626/ready")).isEqualTo("OK 200");

      shell.type("sleep 5");
      assertThat(query(shell, "pekko-0", ".members[].status")).isEqualTo("Up\nUp\nUp\n");
    }
  }

  private static String query(Terminal shell, String node, String filter) {
    return shell.text("curl -s %s:7626/cluster/members | jq -r '%s'".formatted(node, filter));
  }
}
