package dev.skew.world.fault.spi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.fault.Fault;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class FaultPhrasesTest {

  @ParameterizedTest
  @MethodSource("dev.skew.world.fault.spi.FaultDefinitionsTest#systems")
  void everyCommandWithFlagsHasAPhrase(FaultProvider system) throws NoSuchMethodException {
    for (FaultType<?> type : system.faults()) {
      Verb<?> verb = type.verb();
      boolean hasSummary = verb.type().getMethod("summary").getDeclaringClass() != Fault.class;

      assertThat(type.hasPhrase() || hasSummary || verb.bindings().isEmpty())
          .withFailMessage("%s needs a phrase.", verb.call())
          .isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kube break --object deployment/orders --with stale-secret | rotate a secret of deployment/orders without restarting its pods
          time ntp --state sync --nodes store-1 | step the clock to the time of its NTP server (on store-1)
          store get --key carts%3Abob --node store-1 | read the key carts:bob at consistency one (on store-1)
          store get --key a%0Ab --node store-1 | read the key a%0Ab at consistency one (on store-1)
          service release --service web --version v2.0.0 | release v2.0.0 of web
          service release --service web --version v2.0.0 --fail 5% | release v2.0.0 of web, which fails 5% of the requests
          network partition --nodes 40% --peers leader/role:etcd | cut the network links to the etcd leader (on 40% of the nodes)
          replication read-only --off --nodes mysql-0 | make the server writable (on mysql-0)
          network loss --probability 5% --correlation 25% --nodes a | drop 5% of the packets (correlation 25%) (on a)
          """)
  void aCommandReadsAsASentenceAndLosesNoFlag(String command, String words) {
    assertThat(FaultGrammar.inWords("chaos " + command)).isEqualTo(words);
  }

  @Test
  void theSelectedNodesReplaceTheSelector() {
    assertThat(FaultGrammar.inWords("chaos time jump --by +5m --nodes 20%", List.of("a", "b")))
        .isEqualTo("step the clock by +5m (on a, b)");
  }
}
