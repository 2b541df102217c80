package dev.skew.system.postgres.tools;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PatroniApiTest {
  @Test
  void healthChecksFollowTheRole() {
    try (OnCall shell = new OnCall("patroni: { synchronousMode: 'on', synchronousNodeCount: 2 }")) {
      String paths =
          "'' leader replica read-only sync async read-only-sync health liveness readiness failsafe other health?tag_a=b";
      String statuses =
          "for p in " + paths + "; do curl -s -o /dev/null -w '%{http_code} ' HOST:8008/$p; done";

      assertThat(shell.out(statuses.replace("HOST", "postgres-0")))
          .isEqualTo("200 200 503 200 503 503 200 200 200 200 502 503 503 ");
      assertThat(shell.out(statuses.replace("HOST", "postgres-1")))
          .isEqualTo("503 503 200 200 200 503 200 200 200 200 502 503 503 ");
      assertThat(shell.out("curl -s postgres-0:8008/cluster | jq -r '.members[].role'"))
          .isEqualTo("leader\nsync_standby\nsync_standby\n");
      shell.out(
          "patronictl pause --wait; chaos postgres pause-replay --nodes postgres-2; chaos postgres switch-wal; sleep 22");
      assertThat(shell.http("postgres-2:8008/replica?lag=1MB"))
          .startsWith("503")
          .contains("\"paused\": true");
      assertThat(shell.http("postgres-2:8008/replica?lag=1GB")).startsWith("200");
    }
  }

  @Test
  void aRefusedHandoverGets412AndAFailedOne503() {
    try (OnCall shell = new OnCall("")) {
      String request = "postgres-1:8008/failover -d '{\"candidate\": \"%s\"}'";
      assertThat(shell.http(request.formatted("postgres-0")))
          .isEqualTo("412 Failover target and source are the same.");

      shell.out("chaos node crash --nodes etcd-0,etcd-1,etcd-2");

      assertThat(shell.http(request.formatted("postgres-2")))
          .isEqualTo("503 DCS is not accessible");
    }
  }

  @Test
  void requestsChangeTheClusterOrSayWhyNot() {
    try (OnCall shell = new OnCall("")) {
      assertThat(shell.http("-X PATCH postgres-1:8008/config -d '{\"loop_wait\": 5}'"))
          .startsWith("200 {\"ttl\": 30, \"loop_wait\": 5,");
      assertThat(shell.out("patronictl show-config")).contains("loop_wait: 5");
      assertThat(shell.http("-X PATCH postgres-1:8008/config -d '{\"ttl\": \"x\"}'"))
          .startsWith("400 ttl must be");
      assertThat(shell.http("-X PATCH postgres-1:8008/config -d bad")).startsWith("400 <!DOCTYPE");
      assertThat(shell.http("-X POST postgres-1:8008/switchover")).startsWith("411");
      assertThat(shell.http("postgres-1:8008/switchover -d '{\"leader\": \"postgres-2\"}'"))
          .isEqualTo("412 leader name does not match");
      assertThat(shell.http("postgres-1:8008/failover -d '{\"candidate\": \"a b\"}'"))
          .isEqualTo("412 candidate does not exists");
      assertThat(shell.http("-X POST postgres-0:8008/reinitialize"))
          .isEqualTo("503 I am the leader, can not reinitialize");
      assertThat(shell.err("curl -X PUT postgres-0:8008/config -d '{}'", 2))
          .contains("not supported");
      assertThat(shell.http("postgres-1:8008/failover -d '{\"candidate\": \"postgres-2\"}'"))
          .isEqualTo("200 Successfully failed over to \"postgres-2\"");
      assertThat(shell.err("curl -m 0.5 -X POST postgres-1:8008/restart", 28))
          .contains("timed out");
    }
  }
}
