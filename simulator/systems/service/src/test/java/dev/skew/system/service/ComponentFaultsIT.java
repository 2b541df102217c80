package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults of components act through their mechanisms, and show in the logs. */
class ComponentFaultsIT {
  private static final String DEPTH = "sum(queue_messages)";
  private static final String DEAD_LETTERS = "sum(queue_messages_dead_lettered_total)";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pool-leak --service orders --share 100%       | orders-0   | 3  | timed out after 500ms (total=3, active=3, idle=0,
          rate-limit --service payments --to 1/s        | orders-0   | 3  | payments returned 429 Too Many Requests
          certificate --service ingress --expires-in 0s | ingress-0  | 3  | certificate expired
          dns --name mysql --as timeout                 | orders-0   | 35 | lookup mysql: i/o timeout
          dns --name shop.example.com                   | blackbox-0 | 45 | probe failed: lookup shop.example.com: no such host
          fail --service web                            | ingress-0  | 3  | upstream returned 500 Internal Server Error, upstream: web-1
          fail --service mailer                         | emails-0   | 3  | delivery failed: mailer-0 returned 500
          timeout --edge orders:mysql --to 10us         | orders-0   | 3  | request timed out waiting for mysql
          """)
  void aFaultShowsUntilItEnds(String command, String pod, int seconds, String line) {
    try (SmallShop shop = new SmallShop(command + " --duration " + seconds + "s")) {
      assertThat(shop.watch(pod, seconds)).contains(line);

      shop.run("sleep 5");
      assertThat(shop.watch(pod, 10)).doesNotContain(line);
    }
  }

  @Test
  void anIngressLogsTheHealthOfItsBackends() {
    try (SmallShop shop = new SmallShop()) {
      shop.run("chaos node crash --nodes web-0,web-1 --duration 10s");

      assertThat(shop.watch("ingress-0", 25))
          .containsSubsequence("Server web/web-0 is DOWN", "no live upstreams", "web/web-0 is UP");
    }
  }

  @Test
  void aSampledLineStatesItsCount() {
    String sampled =
        SmallShop.SCENARIO.replace(
            "open: { rate: 6/s }", "open: { rate: 600/s, sample: 6/s, fullUpTo: 6/s }");
    try (SmallShop shop = new SmallShop(TestScenarios.read(sampled))) {
      shop.service("certificate --service ingress --expires-in 0s");

      assertThat(shop.watch("ingress-0", 2)).containsPattern("\\(repeated \\d+ times\\)");
    }
  }

  @Test
  void aFlushEmptiesTheCache() {
    try (SmallShop shop = new SmallShop("flush --service cache")) {
      assertThat(shop.value("cache_entries")).isBetween(1.0, 100.0);
    }
  }

  @Test
  void aPoisonMessageBlocksItsQueueUntilItIsSkipped() {
    try (SmallShop shop = new SmallShop("poison --service emails")) {
      assertThat(shop.value(DEPTH)).isGreaterThan(5);

      shop.service("skip --service emails");
      assertThat(shop.run("sleep 1; kubectl logs emails-0")).contains("dead-letter queue");
      assertThat(shop.value(DEPTH)).isLessThan(2);
      assertThat(shop.value(DEAD_LETTERS)).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"crash", "pause"})
  void aQueueThatIsDownDiscardsThePoisonLaterAndKeepsTheRest(String fault) {
    try (SmallShop shop = new SmallShop("poison --service emails --duration 12s")) {
      shop.run("sleep 10; chaos node " + fault + " --nodes emails-0 --duration 5s; sleep 15");

      assertThat(shop.value(DEPTH)).isLessThan(2);
      assertThat(shop.value(DEAD_LETTERS)).isEqualTo(1);
      assertThat(shop.value("queue_messages_acknowledged_total - queue_messages_published_total"))
          .isGreaterThan(fault.equals("crash") ? 10 : -3);
    }
  }

  @Test
  void aSettingOfAllEdgesLeavesProbesAndDeliveriesAlone() {
    try (SmallShop shop = new SmallShop("breaker --state open")) {
      assertThat(shop.run("kubectl set env deploy/web --list"))
          .contains("ORDERS_CIRCUIT_BREAKER=open");
      assertThat(shop.run("kubectl set env deploy/blackbox deploy/emails --list"))
          .doesNotContain("=open");
    }
  }

  @Test
  void aTimeoutBudgetDoesNotWaitForTheConsumerOfAQueue() {
    try (SmallShop shop = new SmallShop("timeout-budget --margin 0%")) {
      assertThat(shop.run("kubectl set env deploy/orders --list")).contains("EMAILS_TIMEOUT=1s");
    }
  }

  @Test
  void theTimelineNamesTheFirstSymptoms() {
    Report report =
        TestScenarios.simulate(
            SmallShop.SCENARIO.replace("duration: 10m", "duration: 20s"),
            TestScenarios.at(5, "chaos service pool-leak --service orders --share 100%"));

    assertThat(TestScenarios.texts(report))
        .containsOnlyOnce(
            "the pool of orders:mysql is exhausted", "first failed run of job export of orders");
  }
}
