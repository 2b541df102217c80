package dev.skew.system.postgres.tools;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PatronictlIT {
  @Test
  void printsEachFormatAndRejectsBadInput() {
    try (OnCall shell = new OnCall("")) {
      assertThat(shell.out("patronictl -c /etc/patroni/config.yml topology"))
          .isEqualTo(
              """
              + Cluster: main ------------+---------+---------+----+-----------+
              | Member       | Host       | Role    | State   | TL | Lag in MB |
              +--------------+------------+---------+---------+----+-----------+
              | postgres-0   | postgres-0 | Leader  | running |  1 |           |
              | + postgres-1 | postgres-1 | Replica | running |  1 |         0 |
              | + postgres-2 | postgres-2 | Replica | running |  1 |         0 |
              +--------------+------------+---------+---------+----+-----------+
              """);
      assertThat(shell.out("patronictl list -f json"))
          .contains("\"State\": \"running\", \"TL\": 1}, {\"Cluster\": \"main\"");
      assertThat(shell.out("patronictl list -f yaml"))
          .startsWith("- Cluster: main\n  Host: postgres-0\n");
      assertThat(shell.out("patronictl list -ef tsv")).contains("\tTags\nmain\tpostgres-0\t");
      assertThat(shell.out("patronictl list other")).doesNotContain("postgres-0");
      assertThat(shell.out("patronictl dsn -r replica")).isEqualTo("host=postgres-1 port=5432\n");
      assertThat(shell.out("patronictl version main postgres-2"))
          .contains("\n\npostgres-2: Patroni 3.0.3 PostgreSQL 15");
      assertThat(shell.err("patronictl -c other.yml list", 1)).contains("other.yml not existing");
      assertThat(shell.err("patronictl restart", 2)).contains("Missing argument 'CLUSTER_NAME'");
      assertThat(shell.err("patronictl dsn -r boss", 2)).contains("'boss' is not one of");
      assertThat(shell.err("patronictl remove main", 2)).contains("not supported");
      assertThat(shell.err("patronictl switchover", 1)).contains("Aborted!", "pass --force");
      assertThat(shell.err("patronictl switchover --force --scheduled 2030-01-01", 1))
          .contains("not supported");
      assertThat(shell.err("patronictl failover --force", 1))
          .contains("only to a specific candidate");
      assertThat(shell.err("patronictl reinit main postgres-0 --force", 1))
          .contains("No replica among");
    }
  }

  @Test
  void switchesOverWithPipedAnswersAndReinitializes() {
    try (OnCall shell = new OnCall("")) {
      assertThat(shell.err("printf '\\n\\n\\nn\\n' | patronictl switchover", 1))
          .contains("Aborting switchover");
      assertThat(shell.out("printf '\\npostgres-1\\nnow\\ny\\n' | patronictl switchover"))
          .contains("Successfully switched over to \"postgres-1\"");
      assertThat(shell.out("sleep 15; patronictl history -f json"))
          .contains("\"New Leader\": \"postgres-1\"");
      assertThat(shell.out("patronictl reinit main postgres-2 --force --wait"))
          .endsWith("Reinitialize is completed on: postgres-2\n");
    }
  }

  @Test
  void editsTheConfigurationAndRestartsOnlyWhatIsPending() {
    try (OnCall shell = new OnCall("")) {
      assertThat(shell.out("patronictl restart main postgres-1 --force --pending"))
          .contains("conditions are not satisfied");
      assertThat(shell.err("patronictl edit-config --force -s retry=1", 1))
          .contains("retry is not simulated");
      assertThat(shell.err("patronictl edit-config --force -p archive_command=a,ttl=5", 1))
          .contains("not supported");
      assertThat(shell.err("patronictl edit-config --force -s postgresql=null", 1))
          .contains("not supported");
      assertThat(shell.out("patronictl edit-config --force -s ttl=30")).isEqualTo("Not changed\n");
      assertThat(shell.out("echo 'ttl: 40' | patronictl edit-config --apply -"))
          .endsWith("-ttl: 30\n+ttl: 40\nUse --force option to apply changes\n");
      assertThat(shell.out("patronictl edit-config --force -p max_connections=200"))
          .contains("+    max_connections: 200\n");
      assertThat(shell.out("sleep 12; patronictl list")).contains("Pending restart");
      assertThat(shell.out("patronictl restart main postgres-1 --force --pending"))
          .endsWith("Success: restart on member postgres-1\n");
      assertThat(shell.out("patronictl pause --wait; patronictl list"))
          .endsWith(" Maintenance mode: on\n");
      assertThat(shell.out("patronictl resume; patronictl show-config")).doesNotContain("pause");
    }
  }

  @Test
  void withoutAQuorumItListsAStaleLeaderAndCannotWrite() {
    try (OnCall shell = new OnCall("")) {
      shell.out("chaos node crash --kind kill --nodes etcd-1,etcd-2; sleep 40");

      assertThat(shell.http("postgres-0:8008/primary"))
          .startsWith("503")
          .contains("\"role\": \"replica\"");
      assertThat(shell.out("patronictl list"))
          .contains("| postgres-0 | postgres-0 | Leader  | running |");
      assertThat(shell.err("patronictl edit-config --force -s ttl=40", 1))
          .contains("Config modification aborted");
      shell.out("chaos node crash --kind kill --nodes etcd-0");
      assertThat(shell.err("patronictl list", 1)).contains("stops waiting after 60 s");
    }
  }

  @Test
  void withoutPatroniNothingAnswers() {
    try (OnCall shell = new OnCall("patroni: { enabled: false }")) {
      assertThat(shell.err("patronictl list", 1)).contains("does not run Patroni");
      assertThat(shell.err("curl postgres-0:8008", 7)).contains("Connection refused");
    }
  }
}
