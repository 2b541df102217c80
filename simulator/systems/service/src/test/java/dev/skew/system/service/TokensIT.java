package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokensIT {

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          web-0,    +5m,  token of web-0 is not valid before
          web-0,    -5m,  token of web-0 expired at
          orders-0, +5m,  token of web-1 expired at
          web-0,    +20s, ''
          """)
  void aClockThatIsOffByMoreThanTheLeewayInvalidatesTokens(String node, String jump, String line) {
    String scenario =
        SmallShop.SCENARIO.replace("- name: orders\n", "- name: orders\n      tokens: {}\n");
    try (SmallShop shop = new SmallShop(TestScenarios.read(scenario))) {
      shop.run("chaos time jump --nodes " + node + " --by " + jump + "; sleep 3");

      assertThat(shop.logs("orders-0")).contains(line);
      assertThat(shop.logs("web-0").contains("orders-0 returned 401")).isEqualTo(!line.isEmpty());
      assertThat(shop.logs("web-1").contains("401")).isEqualTo(node.equals("orders-0"));
    }
  }
}
