package dev.skew.scenarios;

import static dev.skew.scenarios.AlteredRun.measured;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Expectation.Comparator;
import dev.skew.rehearse.scenario.Measure;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the load makes the replica fall behind the log retention, and that only a clone
 * restores it.
 */
class GitlabIncidentTest {

  private static final String INCIDENT = "gitlab-2017";

  @ParameterizedTest
  @MethodSource("dev.skew.scenarios.AlteredRun#seeds")
  void withoutTheLoadTheReplicaCatchesUp(long seed) {
    AlteredRun incident =
        AlteredRun.of(INCIDENT)
            .without("rebuild")
            .withCommand(31, "chaos workload --name spam --factor 0");

    List<String> unmet =
        incident
            .expecting(
                measured(Measure.REPLICA_LAG_MAX, Comparator.AT_LEAST, 40, 45, 90),
                measured(Measure.REPLICAS_BROKEN, Comparator.EQUAL, 0, 90, 180),
                measured(Measure.REPLICA_LAG_MAX, Comparator.AT_MOST, 1, 95, 180))
            .unmet(seed);

    assertThat(unmet).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("dev.skew.scenarios.AlteredRun#seeds")
  void runningReplicaSurvivesTheLoad(long seed) {
    AlteredRun incident = AlteredRun.of(INCIDENT).without("stands-still", "start-again", "rebuild");

    List<String> unmet =
        incident
            .expecting(
                measured(Measure.REPLICAS_BROKEN, Comparator.EQUAL, 0, 0, 180),
                measured(Measure.REPLICA_LAG_MAX, Comparator.AT_MOST, 1, 0, 180))
            .unmet(seed);

    assertThat(unmet).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("dev.skew.scenarios.AlteredRun#seeds")
  void withoutACloneReplicationStaysBrokenAfterTheLoad(long seed) {
    AlteredRun incident =
        AlteredRun.of(INCIDENT)
            .without("rebuild")
            .withCommand(130, "chaos replication start --thread both --nodes mysql-1");

    List<String> unmet =
        incident
            .expecting(
                measured(Measure.REPLICAS_BROKEN, Comparator.EQUAL, 1, 92, 180),
                measured(Measure.REPLICA_LAG_MAX, Comparator.AT_LEAST, 120, 45, 180))
            .unmet(seed);

    assertThat(unmet).isEmpty();
  }
}
