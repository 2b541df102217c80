package dev.skew.rehearse.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComposeFactsIT {
  private static final String HEAD =
      """
      name: shop
      duration: 1m
      topology: { nodes: [{ role: etcd, count: 3 }] }
      """;

  @Test
  void servicesThatShareAComponentTakeItsMachinesInOrder() {
    Scenario scenario =
        TestScenarios.read(
            HEAD
                + """
                compose:
                  project: my_shop
                  services:
                    - { name: kv, simulatedBy: etcd, container: shop_kv }
                    - { name: kv_more, simulatedBy: etcd }
                    - { name: removed }
                """);
    ComposeFacts compose = ComposeFacts.of(scenario);

    assertThat(compose.containers(scenario.topology()))
        .map(each -> each.name() + " " + each.node())
        .containsExactly("shop_kv etcd-0", "my_shop-kv_more-1 etcd-1", "my_shop-kv_more-2 etcd-2");
    assertThat(compose.ownName("etcd")).isEqualTo("kv");
    assertThat(compose.componentOf("kv_more")).isEqualTo("etcd");
  }

  @Test
  void aNameThatTheScenarioGivesToAnotherComponentKeepsThatMeaning() {
    ComposeFacts compose =
        ComposeFacts.of(
            TestScenarios.read(
                HEAD
                    + """
                    compose:
                      project: shop
                      services: [{ name: kv, simulatedBy: etcd }, { name: etcd, simulatedBy: etcd-app }]
                    """));

    assertThat(compose.componentOf("etcd")).isEqualTo("etcd");
    assertThat(compose.ownName("etcd-app")).isEqualTo("etcd-app");
  }

  @Test
  void anAddressWithAPasswordIsRejectedWithoutRepeatingIt() {
    String compose =
        """
        compose:
          project: shop
          services: [{ name: api, addresses: [{ variable: URL, value: "pg://u:hunter2@db", to: db }] }]
        """;

    assertThat(TestScenarios.problems(HEAD + compose))
        .singleElement()
        .asString()
        .contains("without a user, password or path")
        .doesNotContain("hunter2");
  }

  @ParameterizedTest
  @CsvSource({
    "db, true",
    "shop_db:5432, true",
    "postgres://tickets:p@ss@shop_db:5432/tickets?sslmode=disable, true",
    "jdbc:postgresql://db/tickets, true",
    "postgres://db:db@db-old:5432/db, false",
    "db:5433, false",
    "db.example.com, false",
    "'', false"
  })
  void onlyTheHostAndThePortDecideWhereAValueLeads(String typed, boolean isSame) {
    ComposeAddress address = new ComposeAddress("URL", "postgres://shop_db:5432", "postgres");

    assertThat(address.isSameServer(typed, "db")).isEqualTo(isSame);
  }

  @ParameterizedTest
  @CsvSource({
    "db, db-old",
    "postgres://db:5432, postgres://db-old:5432",
    "https://api.pay.example, https://api-old.pay.example"
  })
  void anOutdatedAddressHasAnotherHost(String value, String outdated) {
    assertThat(new ComposeAddress("URL", value, "db").outdated()).isEqualTo(outdated);
  }
}
