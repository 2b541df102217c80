package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.world.fault.grammar.FaultGrammar;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Releases and variables have their stated defects, leave a trail, and can be withdrawn. */
class RolloutFaultsIT {
  @Test
  void aDefectIsLimitedToItsCanaryAndItsEndpoint() {
    try (SmallShop shop =
        new SmallShop(
            "release --service web --version v9.0.0 --fail 100% --endpoint 'POST /checkout' --canary 1")) {
      assertThat(shop.value("count(app_build_info{version=\"v9.0.0\"})")).isEqualTo(1);
      assertThat(shop.logs("web-0"))
          .contains("started version v9.0.0", "unhandled exception in POST /checkout")
          .doesNotContain("exception in GET /products");
      assertThat(shop.logs("web-1")).doesNotContain("v9.0.0", "exception");

      shop.run("kubectl rollout undo deploy/web && sleep 2");
      assertThat(shop.watch("web-0", 5)).doesNotContain("exception");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "release --service web --version v9.0.0 --fail 100% --status 423, 423",
    "fail --service web --status 503, 503"
  })
  void failedRequestsHaveTheStatedStatus(String command, String status) {
    try (SmallShop shop = new SmallShop(command)) {
      shop.run("sleep 45");
      String requests = "sum(rate(nginx_ingress_controller_requests{%s}[30s]))";

      assertThat(
              shop.value(
                  requests.formatted("status=\"" + status + "\"")
                      + " / "
                      + requests.formatted("status!=\"\"")))
          .isEqualTo(1);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "fail --service web --status 200, from 400 to 599",
    "fail --service web --status 404 --as invalid, either --as invalid or --status",
    "release --service web --version v9.0.0 --status 404, --status requires --fail"
  })
  void aStatusNeedsAFailure(String command, String message) {
    assertThatThrownBy(() -> FaultGrammar.parse("chaos service " + command))
        .hasMessageContaining(message);
  }

  @Test
  void aMemoryLeakEndsInTheOomKiller() {
    try (SmallShop shop =
        new SmallShop("release --service orders --version v9.0.0 --leak-memory 1GiB")) {
      assertThat(shop.run("sleep 20; kubectl describe pod orders-0")).contains("OOMKilled");
    }
  }

  @Test
  void repeatedCallsMultiplyTheLoadOnOneDependency() {
    try (SmallShop shop =
        new SmallShop("release --service orders --version v9.0.0 --calls 10 --dependency emails")) {
      shop.run("sleep 30");

      assertThat(shop.value("rate(queue_messages_published_total[30s])")).isBetween(20.0, 40.0);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "address, mysql, connection to mysql failed: connection refused",
    "credential, mysql, query to mysql failed: ERROR 1045: Access denied for user 'app'@'orders-0'",
    "route, mysql, query to mysql failed: ERROR 1049: Unknown database 'app_old'",
    "credential, payments, payments returned 401 Unauthorized",
    "route, payments, payments returned 404 Not Found"
  })
  void aWrongSettingFailsCallsUntilItsVariableIsRemoved(String wrong, String callee, String line) {
    try (SmallShop shop =
        new SmallShop(
            "configure --service orders --set URL=old:1 --wrong %s --dependency %s"
                .formatted(wrong, callee))) {
      assertThat(shop.watch("orders-0", 3)).contains(line);
      assertThat(shop.run("kubectl set env deploy/orders --list")).contains("URL=old:1");

      shop.run("kubectl set env deploy/orders URL- && sleep 2");
      assertThat(shop.watch("orders-0", 3)).doesNotContain(line);
    }
  }

  @Test
  void aRejectedLoginCountsAsAResponse() {
    try (SmallShop shop =
        new SmallShop(
            "configure --service orders --set KEY=old --wrong credential --dependency mysql")) {
      shop.run("sleep 40");

      assertThat(
              shop.value(
                  "rate(messages_received_total{service=\"orders\",destination=\"mysql\"}[30s]) / rate(messages_sent_total[30s])"))
          .isBetween(0.95, 1.05);
      assertThat(shop.value("sum(mysql_global_status_aborted_connects)")).isGreaterThan(40);
    }
  }

  @Test
  void aVariableCanReturnOnlyToAnEarlierValue() {
    try (SmallShop shop =
        new SmallShop(
            "configure --service orders --set DB=db:1",
            "configure --service orders --set DB=db:2 --wrong address")) {
      assertThat(shop.attempt("kubectl set env deploy/orders DB=db:3")).startsWith("error: ");

      shop.run("kubectl set env deploy/orders DB=db:1 && sleep 2");
      assertThat(shop.run("kubectl set env deploy/orders --list")).contains("DB=db:1");
      assertThat(shop.watch("orders-0", 3)).doesNotContain("refused");
    }
  }

  @Test
  void aLaterValueReplacesADefectiveOne() {
    try (SmallShop shop =
        new SmallShop(
            "configure --service orders --set DB=old --wrong address",
            "configure --service orders --set DB=new")) {
      shop.run("sleep 2");

      assertThat(shop.watch("orders-0", 3)).doesNotContain("refused");
    }
  }

  @Test
  void undoWithdrawsTheLatestChangeAndARollbackAll() {
    try (SmallShop shop =
        new SmallShop(
            "release --service web --version v9.0.0",
            "configure --service web --set ORDERS_TIMEOUT=1ms",
            "release --service web --version v9.1.0 --fail 50%")) {
      assertThat(shop.run("kubectl rollout history deploy/web"))
          .containsPattern(
              "2 +image \\S+:v9.0.0 .*\n3 +env ORDERS_TIMEOUT .*\n4 +image \\S+:v9.1.0 .*\n");
      assertThat(shop.run("kubectl rollout history deploy/web --revision 3"))
          .contains("ORDERS_TIMEOUT:\t1ms");

      shop.run("kubectl rollout undo deploy/web");
      assertThat(shop.run("kubectl describe deploy web"))
          .contains(":v9.0.0")
          .containsPattern("ORDERS_TIMEOUT: +1ms\n");

      shop.service("rollback --service web");
      assertThat(shop.run("kubectl describe deploy web")).containsPattern("ORDERS_TIMEOUT: +3s\n");
      assertThat(shop.run("kubectl rollout history deploy/web"))
          .contains("\n6 ")
          .doesNotContain("\n7 ");
    }
  }

  @Test
  void onlySettingsRaiseTheConfigurationRevision() {
    try (SmallShop shop =
        new SmallShop(
            "fail --service orders --share 1%",
            "release --service orders --version v9.0.0 --slow 2",
            "pool-leak --service orders --share 1%",
            "configure --service web --set FLAG=on --canary 1",
            "timeout --edge web:orders --to 2s")) {
      assertThat(shop.value("sum(app_config_revision{app=\"web\"})")).isEqualTo(3);
      assertThat(shop.value("sum(app_config_revision{app!=\"web\"})")).isZero();
      assertThat(shop.logs("web-1"))
          .contains("configuration reloaded, revision 1: ORDERS_TIMEOUT changed");
    }
  }

  @Test
  void aPoolIsASetting() {
    try (SmallShop shop = new SmallShop("pool --edge web:mysql --size 7")) {
      assertThat(shop.run("kubectl set env deploy/web --list")).contains("MYSQL_POOL_SIZE=7");
      shop.run("kubectl set env deploy/web POOL_SIZE-");
      assertThat(shop.run("kubectl set env deploy/web --list")).doesNotContain("POOL");

      shop.run("kubectl set env deploy/orders POOL_SIZE=9 POOL_WAIT=1s");
      assertThat(shop.value("max(db_client_connection_max)")).isEqualTo(9);
      shop.run("kubectl set env deploy/orders POOL_SIZE-");
      assertThat(shop.run("kubectl set env deploy/orders --list"))
          .contains("MYSQL_POOL_SIZE=3", "MYSQL_POOL_WAIT=1s");
    }
  }

  @Test
  void aFrozenModelLogsNoRelease() {
    String frozen = SmallShop.SCENARIO.replace("duration: 10m", "duration: 10m\nmodel: 2");
    try (SmallShop shop = new SmallShop(TestScenarios.read(frozen))) {
      shop.service("release --service orders --version v9.0.0 --fail 100%");

      assertThat(shop.watch("orders-0", 12))
          .contains("job export failed")
          .doesNotContain("exception");
      assertThat(shop.logs("orders-0") + shop.logs("web-0"))
          .doesNotContain("v9.0.0", "returned 500");
    }
  }
}
