package dev.skew.rehearse.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.measure.HealthSampler;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.RetentionSettings;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RetentionIT {

  private static final String MYSQL =
      """
      name: retention
      duration: 30s
      topology:
        nodes: [{ role: mysql, count: 3 }, { role: client }]
      workloads:
        - name: load
          target: replicas
          open: { rate: 400/s, sessions: 4 }
          keys: { count: 2 }
          mix: { one: 1, write: 3 }
      """;

  /** The new primary lacks all but the first second's writes, and gets no others. */
  private static final String LOSS =
      """
          stop: 20s
      timeline:
        - { at: 1s, fault: chaos network partition --nodes mysql-1 }
        - { at: 22s, fault: chaos replication promote --node mysql-1 --force }
      expect:
        - { measure: acknowledged-writes-lost, comparator: at-most, value: 1000 }
      """;

  @Test
  void modelOneKeepsTheReleasedLimits() throws ScenarioException {
    int all = RetentionSettings.UNLIMITED;

    assertThat(request("model: 1").scenario().machinery().retention())
        .isEqualTo(new RetentionSettings(1 << 20, all, all, all));
    assertThat(request("").scenario().machinery().retention()).isEqualTo(RetentionSettings.DEFAULT);
  }

  @Test
  void binaryLogsAndCommitTimesStayBounded() throws ScenarioException {
    assertThat(clusterBytes("retention: { replicatedTransactions: 100 }")).isLessThan(400_000);
    assertThat(clusterBytes("model: 1")).isGreaterThan(1_500_000);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "timeline: [{ at: 5s, for: 12s, fault: chaos node crash --nodes mysql-2 }]",
        "timeline: [{ at: 9s, fault: chaos replication rebuild --nodes mysql-2 }]",
        "timeline: [{ at: 9s, fault: chaos replication promote --node mysql-1 }]",
        "replication: { retention: 8s, fileSize: 64KiB }"
      })
  void evictingReplicatedTransactionsChangesNoResult(String extra) throws ScenarioException {
    assertThat(run(extra + "\nretention: { replicatedTransactions: 100 }")).isEqualTo(run(extra));
  }

  @ParameterizedTest
  @ValueSource(strings = {"acknowledgedWrites", "writeDigests"})
  void droppedHistoryDoesNotMakeALossAcceptable(String setting) throws ScenarioException {
    Report whole = run(LOSS);
    Report limited = run(LOSS + "retention: { " + setting + ": 100 }");

    assertThat(whole.measures().get("acknowledged-writes-lost"))
        .matches(lost -> lost.longValue() > 5_000);
    assertThat(limited.expectations().get(0).met()).isFalse();
    assertThat(limited.expectations().get(0).detail()).startsWith("between");
    assertThat(limited.measures()).containsKey("acknowledged-writes-beyond-retention");
    assertThat(limited.criteria().get(0).judgement()).isNotEqualTo(Criterion.Judgement.MET);
  }

  @Test
  void readsOfDroppedWritesAreNeitherViolationsNorProof() throws ScenarioException {
    Report report =
        run(
            """
            retention: { writeDigests: 100 }
            timeline: [{ at: 1s, fault: chaos replication stop --nodes mysql-1 }]
            expect: [{ measure: phantom-writes, comparator: equal, value: 0 }]
            """);

    assertThat(report.measures())
        .containsEntry("phantom-writes-violations", 0L)
        .containsKeys("phantom-writes-beyond-retention", "read-your-writes-beyond-retention");
    assertThat(report.expectations().get(0).undecided()).isTrue();
  }

  @Test
  void anApproximateQuantileDecidesAThresholdOutsideItsRange() throws ScenarioException {
    Report report =
        run(
            """
            retention: { quantileSamples: 100 }
            expect: [{ measure: write-p99, comparator: at-most, value: 1s }]
            """);

    assertThat(report.expectations().get(0).met()).isTrue();
  }

  @Test
  void vitalSignsStoreOnlyChangesAndReturnEverySecond() throws ScenarioException {
    List<HealthSampler> signs = new ArrayList<>();

    new Simulation()
        .run(
            request(
                "timeline: [{ at: 4500ms, for: 10s, fault: chaos node crash --nodes mysql-2 }]"),
            new RunListener() {
              @Override
              public List<Onlooker> onlookers(Cluster cluster) {
                signs.add(HealthSampler.of(cluster));
                return List.copyOf(signs);
              }
            });

    List<HealthSampler.Sample> seconds = signs.get(0).samples();
    assertThat(seconds).hasSize(26);
    assertThat(seconds.get(5).atNanos()).isEqualTo(10 * SimTime.SECOND);
    assertThat(seconds.get(5).excluded()).containsExactly("mysql-2");
    assertThat(seconds.get(25).excluded()).isEmpty();
    assertThat(signs.get(0).estimatedBytes()).isLessThan(1_000);
  }

  private static long clusterBytes(String extra) throws ScenarioException {
    List<Cluster> seen = new ArrayList<>();
    RunListener listener =
        new RunListener() {
          @Override
          public List<Onlooker> onlookers(Cluster cluster) {
            seen.add(cluster);
            return List.of();
          }
        };
    try (Run run = Run.begin(request(extra), listener)) {
      run.advanceTo(run.endNanos());
      return seen.get(0).estimatedBytes();
    }
  }

  private static Report run(String extra) throws ScenarioException {
    return new Simulation().run(request(extra), RunListener.NONE);
  }

  private static RunRequest request(String extra) throws ScenarioException {
    return RunRequest.of(ScenarioReader.read("retention.yaml", MYSQL + extra), 1);
  }
}
