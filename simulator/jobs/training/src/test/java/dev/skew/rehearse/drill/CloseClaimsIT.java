package dev.skew.rehearse.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Claims that fit the evidence, but differ from the answer of a course drill. */
class CloseClaimsIT {

  private static final String SYSTEM =
      """
      name: drill
      duration: 1m
      topology:
        nodes:
          - { role: service, service: web, count: 2 }
          - { role: kubernetes, count: 2 }
          - { role: postgres, count: 2 }
          - { role: client }
      services:
        graph: [{ name: web }, { name: cart }]
        edges: [{ from: web, to: cart, pool: { size: 4, wait: 1s } }]
      kubernetes: { objects: [{ kind: Deployment, metadata: { name: cart } }] }
      workloads: [{ name: users, target: services, open: { rate: 1/s } }]
      drill: { level: 1 }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          4 | postgres idle-transaction | long-transaction postgres                              | bronze
          4 | postgres idle-transaction | long-transaction postgres; long-transaction postgres-0 | gold
          4 | postgres idle-transaction | long-transaction postgres-1                            | fail
          4 | postgres idle-transaction | long-transaction postgres,web                          | fail
          4 | postgres idle-transaction | slow-query postgres                                    | fail
          5 | postgres idle-transaction | long-transaction postgres                              | gold
          5 | postgres idle-transaction | slow-query postgres                                    | fail
          5 | node crash --kind kill --nodes postgres-0 | crash postgres                         | gold
          5 | node crash --kind kill --nodes postgres-1 | crash postgres                         | bronze
          3 | postgres idle-transaction | long-transaction postgres                              | fail
          4 | service release --service web --version v9.0.0 --slow 60 | faulty-image web        | gold
          4 | service release --service web --version v9.0.0 --slow 60 | faulty-image cart       | fail
          3 | service release --service web --version v9.0.0 --slow 60 | faulty-image web        | fail
          4 | service configure --service web --set CART_TIMEOUT=1ms   | faulty-image web        | fail
          4 | service release --service web --version v9.0.0 --leak-connections 5% | connection-leak web | bronze
          4 | kube break --object deployment/cart --with memory-request | resource-quota cart    | bronze
          4 | kube break --object deployment/cart --with wrong-image    | faulty-image cart      | fail
          """)
  void aClaimThatFitsIsNotWrong(int model, String fault, String claims, String medal)
      throws Exception {
    assertThat(detection(model, fault, claims).medal().label()).isEqualTo(medal);
  }

  @Test
  void aClaimForAGroupIsToldThatGoldNeedsTheNode() throws Exception {
    String fault = "postgres idle-transaction";
    ClaimReader reader = new ClaimReader(scenario(4, fault));

    assertThat(reader.receipt(reader.read("ann", 0, "slow-query postgres")))
        .contains("This names all 2 nodes");
    assertThat(detection(4, fault, "long-transaction postgres").evidence())
        .endsWith("the complete diagnosis was \"claim long-transaction postgres-0\"");
  }

  @Test
  void aClaimNamesTheNodesOfAGroupInAFrozenModel() throws Exception {
    String fault = "postgres idle-transaction";

    assertThat(new ClaimReader(scenario(3, fault)).read("ann", 0, "slow-query postgres").line())
        .isEqualTo("claim slow-query postgres-0,postgres-1");
    assertThat(new ClaimReader(scenario(4, fault)).read("ann", 0, "slow-query postgres").line())
        .isEqualTo("claim slow-query postgres");
  }

  private static Scenario scenario(int model, String fault) throws Exception {
    return ScenarioReader.read(
        "drill.yaml",
        "model: %d\n%stimeline: [{ at: 10s, fault: chaos %s }]".formatted(model, SYSTEM, fault));
  }

  private static Grade detection(int model, String fault, String claims) throws Exception {
    Scenario scenario = scenario(model, fault);
    String script = "12s claim " + claims.replace("; ", "\n12s claim ");
    return PlayedDrill.of(
            new RunRequest(scenario, 1, List.of(), OptionalLong.of(15 * SimTime.SECOND)),
            DrillScript.read("script", script, scenario),
            AlertingConfig.of(List.of()),
            RunListener.NONE)
        .score()
        .faults()
        .get(0)
        .detection();
  }
}
