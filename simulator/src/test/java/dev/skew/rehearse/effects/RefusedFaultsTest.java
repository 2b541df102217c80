package dev.skew.rehearse.effects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.Seed;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.spi.Choices;
import dev.skew.world.topology.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A fault that could change nothing is an error of its scenario. */
class RefusedFaultsTest {

  private static final String SYSTEM =
      """
      name: mixed
      duration: 1m
      topology:
        nodes:
          - { role: service, service: web, count: 4 }
          - { role: service, service: ledger }
          - { role: service, service: payments }
          - { role: service, service: login }
          - { role: store, count: 3 }
          - { role: client }
      services:
        graph:
          - { name: web }
          - { name: ledger, stateful: true, cpuShare: 0% }
          - { name: payments, external: {} }
          - { name: login, external: {}, tokens: {} }
        edges: [{ from: web, to: ledger }, { from: web, to: payments }, { from: web, to: login }]
      clocks: { byNode: { web-0: { ntp: { enabled: false } } } }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          node disk --fault full --nodes service:web | web-0 has no disk
          node disk --fault slow --nodes ledger-0    | --fault slow requires a latency
          node slow --factor 20 --nodes payments-0   | payments-0 is external
          node slow --factor 20 --nodes ledger-0     | the work of ledger-0 takes no CPU time
          host io-hog --nodes payments-0             | payments-0 is external
          time jump --by +5m --nodes payments-0      | payments-0 is external
          time jump --by +5m --nodes client-0        | nothing in this scenario reads its clock
          time ntp --state wrong --nodes web-1       | --state wrong requires an error
          time ntp --state off --nodes web-0         | web-0 has no time daemon
          scrape linger                              | has no node that runs pods
          """)
  void aFaultWithoutEffectIsAnErrorExceptInFrozenModels(String command, String reason) {
    assertThatThrownBy(() -> read(SYSTEM, command, Model.DEFAULT))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(reason);
    assertThatCode(() -> read(SYSTEM, command, Model.V6)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node disk --fault full --nodes all",
        "node disk --fault full --nodes web-0,ledger-0",
        "host io-hog --nodes role:service",
        "time jump --by +5m --nodes login-0",
        "time ntp --state sync --nodes payments-0"
      })
  void oneAffectedNodeIsEnoughAndARepairNeedsNone(String command) {
    assertThatCode(() -> read(SYSTEM, command, Model.DEFAULT)).doesNotThrowAnyException();
  }

  @Test
  void theClockOfAClientMattersIfItStampsWrites() {
    String stamping = SYSTEM + "store: { clientTimestamps: true }\n";

    assertThatCode(() -> read(stamping, "time jump --by +5m --nodes client-0", Model.DEFAULT))
        .doesNotThrowAnyException();
  }

  @Test
  void aRandomSelectionFindsTheAffectedNodeWithEverySeed()
      throws ScenarioException, FaultSyntaxException {
    Names names = Names.of(ScenarioReader.read("mixed", SYSTEM));
    FaultCommand command =
        FaultGrammar.parse("chaos node disk --fault full --nodes 1/role:service")
            .steps()
            .get(0)
            .command();

    for (int seed = 1; seed <= 20; seed++) {
      assertThat(new Choices(names, new Seed(seed).random()).of(command))
          .map(NodeId::name)
          .containsExactly("ledger-0");
    }
  }

  private static Scenario read(String system, String command, Model model)
      throws ScenarioException {
    String timeline = "timeline: [{ at: 1s, fault: \"chaos %s\" }]\n".formatted(command);
    return ScenarioReader.read("mixed", system + timeline, model);
  }
}
