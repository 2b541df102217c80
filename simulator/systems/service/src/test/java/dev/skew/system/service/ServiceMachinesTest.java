package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceMachinesTest {

  @Test
  void nobodyCanLogInToAnExternalService() {
    try (SmallShop shop = new SmallShop()) {
      assertThat(shop.attempt("ssh payments-0 uptime")).contains("Permission denied");
      assertThat(shop.attempt("scp payments-0:/etc/hosts .")).contains("Permission denied");
      assertThat(shop.run("ssh orders-0 ping -c 1 payments-0")).contains("1 received");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "monitoring: { metrics: [micrometer, grpc, haproxy] }"})
  void theFootprintPredictsTheSeries(String profile) {
    Scenario scenario = TestScenarios.read(SmallShop.SCENARIO + profile);
    try (SmallShop shop = new SmallShop(scenario)) {
      shop.run("sleep 15");

      assertThat(new ServiceFootprint().series(scenario, 9))
          .isCloseTo(shop.value("count({job=\"service\"})"), withinPercentage(20));
    }
  }
}
