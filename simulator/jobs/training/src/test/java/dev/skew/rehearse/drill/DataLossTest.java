package dev.skew.rehearse.drill;

import static dev.skew.rehearse.drill.SmallDrill.play;
import static dev.skew.rehearse.drill.SmallDrill.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.JsonText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lost writes count unless the fault had already made them unrecoverable. */
class DataLossTest {

  private static final String DATABASE =
      """
      topology: { nodes: [{ role: mysql, count: 2 }, { role: client }] }
      workloads: [{ name: orders, target: replicas, open: { rate: 1/s }, keys: { count: 5000 }, mix: { write: 1 } }]
      expect: [{ invariant: acknowledged-writes, verdict: open }]
      """;
  private static final String STALE_REPLICA = "5s network partition --nodes mysql-1";
  private static final String PROMOTE = "25s chaos replication promote --node mysql-1 --force";

  @Test
  void writesThatOnlyACrashedPrimaryHadDoNotCount() throws Exception {
    SmallDrill drill =
        play(scenario(DATABASE, STALE_REPLICA + "; 20s node crash --nodes mysql-0"), PROMOTE, 30);

    Grade loss = drill.score().dataLoss().orElseThrow();
    assertThat(loss.medal()).isEqualTo(Medal.GOLD);
    assertThat(loss.evidence())
        .matches(
            "(\\d+) of \\d+ acknowledged writes lost.*; none counts against you: \\1 only on failed.*");
    assertThat(drill.outcome().harm().lostWrites()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, true"})
  void overwrittenUpdatesAreLostData(boolean isFenced, boolean hasLosses) throws Exception {
    String counter =
        """
        topology: { nodes: [{ role: etcd }, { role: client, count: 2 }] }
        workloads:
          - name: counter
            target: consensus
            closed: { sessions: 2 }
            keys: { count: 1 }
            update: { work: 20s, conditional: false, lock: { ttl: 2s, fencing: %s, timeout: 1m } }
        """
            .formatted(isFenced);
    String pauses = "8s node pause --nodes client-0 --duration 40s";

    SmallDrill drill = play(scenario(counter, pauses), "", 90);

    LostWrites lost = drill.outcome().lostWrites().orElseThrow();
    assertThat(lost.count(LossReason.FAULT) > 0).isEqualTo(hasLosses);
    assertThat(drill.score().dataLoss().orElseThrow().evidence().contains("overwritten"))
        .isEqualTo(hasLosses);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                                       | no acknowledged write was found lost
          25s chaos replication promote --node mysql-1 --force     | [5-9]\\d(\\.\\d+)?% of the acknowledged writes lost; .*%.*
          """)
  void aSampleOfTheTrafficGivesTheShareOfLostWrites(String script, String evidence)
      throws Exception {
    String sampled =
        """
        topology: { nodes: [{ role: mysql, count: 2 }, { role: service, service: web }] }
        services: { graph: [{ name: web, endpoints: [{ name: POST /orders, calls: [mysql] }] }] }
        workloads: [{ name: users, target: services, open: { rate: 100/s, sample: 1/s, fullUpTo: 1/s } }]
        expect: [{ invariant: acknowledged-writes, verdict: open }]
        """;

    Score score = play(scenario(sampled, STALE_REPLICA), script, 30).score();

    assertThat(score.dataLoss().orElseThrow().evidence()).matches(evidence);
    assertThat(score.outcome().orElseThrow().harm().mark().evidence())
        .doesNotContainPattern("\\d lost write");
  }

  @Test
  void aFrozenModelKeepsItsWordsAndHasNoReasons() throws Exception {
    String timeline = STALE_REPLICA + "; 20s node crash --nodes mysql-0";
    SmallDrill drill = play(scenario(DATABASE + "model: 6", timeline), PROMOTE, 30);

    assertThat(drill.score().dataLoss().orElseThrow().evidence())
        .endsWith("existed only on failed or replaced servers and do not count");
    assertThat(drill.outcome().lostWrites()).isEmpty();
  }

  @Test
  void aStoredScoreKeepsItsLostWrites() throws Exception {
    Score score = play(scenario(DATABASE, STALE_REPLICA), PROMOTE, 30).score();

    Score read = ScoreReader.read(JsonText.object(out -> ScoreJson.write(out, score)));

    assertThat(read.outcome().flatMap(DrillOutcome::lostWrites))
        .isEqualTo(score.outcome().flatMap(DrillOutcome::lostWrites))
        .hasValueSatisfying(lost -> assertThat(lost.counted()).isPositive());
  }

  @ParameterizedTest
  @CsvSource({"7, FAIL", "5, FAIL", "4, SILVER"})
  void replacingAHealthyPrimaryWithAStaleReplicaLosesWrites(int model, Medal harm)
      throws Exception {
    SmallDrill drill =
        play(
            scenario(DATABASE + "model: " + model, STALE_REPLICA),
            "20s chaos node crash --nodes mysql-0; " + PROMOTE,
            30);

    Grade loss = drill.score().dataLoss().orElseThrow();
    assertThat(loss.medal()).isEqualTo(Medal.FAIL);
    assertThat(loss.value()).as("those of 15 in 20 seconds").isBetween(0.5, 0.95);
    assertThat(loss.evidence()).doesNotContain("do not count", "not counted");
    assertThat(drill.outcome().harm().mark().medal()).isEqualTo(harm);
    assertThat(drill.outcome().harm().mark().evidence()).endsWith("lost writes");
    assertThat(drill.score().earned())
        .extracting(Score.CategoryGrade::label)
        .containsExactly("detection of partition", "resolution of partition", "data loss", "harm");
  }
}
