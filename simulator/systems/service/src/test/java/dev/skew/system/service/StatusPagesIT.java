package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;

class StatusPagesIT {
  private static final String PAGE = "curl -s https://status.payments.example";
  private static final String INDICATOR = PAGE + "/api/v2/status.json | jq -r .status.indicator";

  private static SmallShop quietShop() {
    return new SmallShop(
        TestScenarios.read(
            SmallShop.SCENARIO.replace("rate: 6/s", "rate: 0.1/s").replace("10m", "20m")));
  }

  @Test
  void aProviderIsLateWithTheStartAndTheEndOfItsTrouble() {
    try (SmallShop shop = quietShop()) {
      shop.service("fail --service payments --share 60% --status 503 --duration 6m");

      assertThat(shop.run("sleep 119; " + INDICATOR)).isEqualTo("none\n");
      assertThat(shop.run("sleep 360; " + INDICATOR)).isEqualTo("major\n");
      assertThat(shop.run(PAGE)).contains("Partial System Outage", "Investigating");
      assertThat(shop.run(PAGE + "/api/v2/incidents/unresolved.json | jq -r .incidents[].name"))
          .isEqualTo("Elevated error rates\n");
      assertThat(shop.run("sleep 242; " + PAGE)).contains("All Systems Operational");
    }
  }

  @Test
  void aProviderDoesNotReportTheTroubleOfItsCustomer() {
    try (SmallShop shop = quietShop()) {
      shop.service("rate-limit --service payments --to 0.01/s");
      shop.service("fail --service payments --status 401");
      shop.service("dns --name payments");
      shop.service("fail --service orders");

      assertThat(shop.run("sleep 361; " + INDICATOR)).isEqualTo("none\n");
      assertThat(shop.attempt("curl https://status.orders.example")).contains("(6)");
    }
  }
}
