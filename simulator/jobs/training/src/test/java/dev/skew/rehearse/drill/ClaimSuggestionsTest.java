package dev.skew.rehearse.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimSuggestionsTest {

  private final ClaimReader reader;

  ClaimSuggestionsTest() throws ScenarioException {
    String scenario = "{name: one, duration: 5s, topology: {nodes: [{role: etcd}]}}";
    reader = ClaimReader.keepingCauses(ScenarioReader.read("one.yaml", scenario));
  }

  @ParameterizedTest
  @CsvSource({
    "bad-deploy, bad-release",
    "BadDeployment, bad-release",
    "broken_rollout, bad-release",
    "regression, bad-release",
    "bad deploy, bad-release",
    "bad-relase, bad-release",
    "wrong-config, bad-setting",
    "env-var, bad-setting",
    "disk full, disk-full",
    "no-disk-space, disk-full",
    "dead-node, crash",
    "high-cpu, cpu-hog",
    "netsplit, partition",
    "partiton, partition",
    "packet-drops, message-loss",
    "time-drift, clock-drift",
    "ntp-off, ntp-stopped",
    "CrashLoopBackOff, faulty-image",
    "ssl-expired, certificate",
    "traffic-spike, overload",
    "slow-dependency, slow-service",
    "slow-queries, slow-query",
    "dns-failure, dns",
    "nothign, nothing"
  })
  void aNearNameIsRefusedWithTheClassThatItMeansFirst(String name, String meant) {
    assertThat(refusal(name + " etcd-0"))
        .containsPattern("\"%s\"; did you mean %s[?, ]".formatted(name, meant))
        .doesNotContain("unknown node");
  }

  @Test
  void aVagueNameGetsEachOfItsMeanings() {
    assertThat(refusal("replica etcd-0")).contains("replica-lag");
    assertThat(refusal("leak etcd-0")).contains("connection-leak or memory");
  }

  @Test
  void aNameThatResemblesNoClassGetsNoSuggestion() {
    assertThat(refusal("gremlins etcd-0")).contains("man claim").doesNotContain("did you mean");
  }

  @Test
  void anUnknownNodeAfterAClassIsStillReportedAsANode() {
    assertThat(refusal("crash disk")).contains("unknown node").doesNotContain("fault class");
  }

  @Test
  void everySynonymLeadsToAClass() {
    NearClasses near = new NearClasses();

    assertThat(BundledText.lines(NearClasses.class, "claim-synonyms.txt"))
        .flatMap(line -> List.of(line.split(" ")))
        .doesNotHaveDuplicates()
        .allMatch(word -> near.isTerm(word.toString()));
  }

  private String refusal(String claim) {
    return String.valueOf(
        assertThrows(DrillInputException.class, () -> reader.read("ann", 0, claim)).getMessage());
  }
}
