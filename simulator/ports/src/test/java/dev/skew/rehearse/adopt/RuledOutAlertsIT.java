package dev.skew.rehearse.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which alerts without series could still page in production. */
class RuledOutAlertsIT {

  private static final String SYSTEM =
      """
      name: shop
      duration: 3s
      topology:
        nodes: [{ role: service, service: web }, { role: service, service: stock }]
      services:
        graph: [{ name: web }, { name: stock }]
        edges: [{ from: web, to: stock }]
      monitoring:
        jobs: { service: "${service}", node: { scraped: false } }
        services: { stock: { scraped: false } }
        absent_metrics: [shop_requests_total, http_server_request_duration_seconds]
        unaffected_metrics: [shop_limit]
        metrics:
          - { name: stock_busy, signal: worker_busy, services: [stock] }
          - { name: web_busy, signal: worker_busy, services: [web] }
          - { name: web_stock_up, signal: dependency_up, where: { peer: stock } }
      """;

  private static final List<String> RULED_OUT =
      List.of(
          "rate(shop_requests_total[2m]) > 1",
          "rate(http_server_request_duration_seconds_count[2m]) == 0",
          "shop_limit > 5",
          "stock_busy > 5",
          "up{job=\"stock\"} == 0",
          "node_load1 > 5",
          "web_busy / stock_busy > 5",
          "web_busy > 5 or shop_limit > 5");

  private static final List<String> IN_DOUBT =
      List.of(
          "fraud_score > 5",
          "web_busy / shop_limit > 0.9",
          "absent(shop_limit)",
          "stock_busy > 5 or fraud_score > 5",
          "up{job=\"billing\"} == 0");

  private static Adoption adopt(List<String> rules) {
    return Adoption.onSystem(
        Adoptions.groups(rules.toArray(String[]::new)),
        List.of(),
        TestScenarios.read(SYSTEM),
        true);
  }

  @Test
  void anAlertOnWhatProductionLacksHidesNoPage() {
    Adoption adoption = adopt(RULED_OUT);
    RuledOutAlerts ruledOut = new RuledOutAlerts(adoption);

    assertThat(adoption.alerts()).map(ruledOut::contains).containsOnly(true);
    assertThat(adoption.assumed()).isEmpty();
    assertThat(adoption.alerts().get(0).reason(List.of()))
        .isEqualTo("the profile says that nothing exports shop_requests_total");
  }

  @Test
  void anyOtherMissingSeriesLeavesADoubt() {
    Adoption adoption = adopt(IN_DOUBT);
    RuledOutAlerts ruledOut = new RuledOutAlerts(adoption);

    assertThat(adoption.alerts()).map(ruledOut::contains).containsOnly(false);
    assertThat(adoption.alerts()).flatMap(ruledOut::unexplainedMetrics).containsOnly("fraud_score");
  }

  @Test
  void aMetricThatOnlyTheSimulatedUsersHaveLeavesADoubt() {
    String system =
        """
        name: shop
        duration: 3s
        topology: { nodes: [{ role: service, service: web }, { role: client }] }
        services: { graph: [{ name: web }] }
        workloads: [{ name: users, target: services, open: { rate: 2/s } }]
        monitoring: { jobs: { client: { scraped: false } } }
        """;
    Adoption adoption =
        Adoption.onSystem(
            Adoptions.groups("rate(request_timeouts_total[2m]) > 1"),
            List.of(),
            TestScenarios.read(system),
            true);

    assertThat(adoption.alerts()).noneMatch(each -> each.coverage().isTestable());
    assertThat(adoption.alerts()).noneMatch(new RuledOutAlerts(adoption)::contains);
  }

  @Test
  void aGaugeOfADependencyHasItsSeriesBeforeAnyCall() {
    assertThat(adopt(List.of("web_stock_up == 0")).alerts().get(0).coverage().isTestable())
        .isTrue();
  }
}
