package dev.skew.rehearse.drill;

import static dev.skew.rehearse.drill.SmallDrill.COURSE;
import static dev.skew.rehearse.drill.SmallDrill.SHOP;
import static dev.skew.rehearse.drill.SmallDrill.play;
import static dev.skew.rehearse.drill.SmallDrill.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Scenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In a course, the cause in its place earns gold, and a less exact claim bronze. */
class AnswerKeyTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3 | network partition --nodes etcd-0 --cause switch          | partition etcd-0        | GOLD
          3 | network partition --nodes etcd-0 --cause switch          | partition etcd-1,etcd-2 | FAIL
          3 | network partition --nodes etcd-0,etcd-1 --cause switch   | partition etcd-2        | GOLD
          3 | network partition --nodes etcd-0,etcd-1 --cause switch   | partition etcd-0,etcd-1 | FAIL
          2 | network partition --nodes etcd-0 --cause switch          | partition etcd-0        | GOLD
          2 | network partition --nodes etcd-0 --cause switch          | partition etcd-1        | GOLD
          3 | network partition --nodes etcd-0,etcd-1 --cause firewall | firewall etcd-0,etcd-1  | GOLD
          3 | etcd runaway-writer --rate 1KiB                          | etcd-quota              | GOLD
          3 | etcd runaway-writer --rate 1KiB                          | etcd-quota etcd-2       | GOLD
          """)
  void theKindOfFaultDecidesWhichNodesAClaimMustName(
      int members, String fault, String claim, Medal medal) throws Exception {
    assertThat(
            detection(
                "topology: { nodes: [{ role: etcd, count: " + members + " }] }", fault, claim))
        .isEqualTo(medal);
  }

  /** Later models refuse these claims. */
  @ParameterizedTest
  @CsvSource({"pause etcd, BRONZE", "pause, FAIL"})
  void inModelFiveAScriptMayNameTheGroupOfAFaultyNode(String claim, Medal medal) throws Exception {
    String system = "model: 5\ntopology: { nodes: [{ role: etcd, count: 3 }] }";

    assertThat(detection(system, "node pause --nodes etcd-0", claim)).isEqualTo(medal);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          4 | release --service orders --version v9.0.0 --fail 100% | bad-release orders  | GOLD
          4 | release --service orders --version v9.0.0 --fail 100% | faulty-image orders | GOLD
          3 | release --service orders --version v9.0.0 --fail 100% | faulty-image orders | FAIL
          4 | release --service orders --version v9.0.0 --fail 100% | slow-service orders | BRONZE
          4 | fail --service orders                                 | failing-service     | BRONZE
          4 | dns --name orders                                     | dns search          | FAIL
          3 | dns --name orders                                     | dns search          | GOLD
          """)
  void aFaultOfAServiceNeedsItsCauseAndItsName(int model, String fault, String claim, Medal medal)
      throws Exception {
    assertThat(detection(SHOP + "model: " + model, "service " + fault, claim)).isEqualTo(medal);
  }

  @ParameterizedTest
  @ValueSource(strings = {"store-0", "store-1", "store"})
  void mixedVersionsMayBeClaimedForEitherVersionOrForAll(String nodes) throws Exception {
    String stores = "topology: { nodes: [{ role: store, count: 2 }] }";

    assertThat(detection(stores, "deploy --version mixed --ratio 50:50", "mixed-versions " + nodes))
        .isEqualTo(Medal.GOLD);
  }

  private static Medal detection(String system, String fault, String claim) throws Exception {
    Score score = play(scenario(COURSE + system, "3s " + fault), "4s claim " + claim, 5).score();
    return score.faults().get(0).detection().medal();
  }

  @Test
  void mixedVersionsMayNotBeClaimedForAnotherSystem() throws Exception {
    String systems = "topology: { nodes: [{ role: store, count: 2 }, { role: etcd }] }";

    assertThat(detection(systems, "deploy --version mixed --ratio 50:50", "mixed-versions etcd-0"))
        .isEqualTo(Medal.FAIL);
  }

  @ParameterizedTest
  @CsvSource({"5, true", "4, false"})
  void anExamIsScoredLikeACourseFromModelFiveOn(int model, boolean isCourse) {
    Scenario exam = scenario(SHOP + "drill: { exam: true }\nmodel: " + model, "");

    assertThat(ScoringPolicy.of(exam))
        .isEqualTo(isCourse ? ScoringPolicy.COURSE : ScoringPolicy.MISTAKE);
  }
}
