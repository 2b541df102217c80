package dev.skew.scenarios;

import static dev.skew.scenarios.AlteredRun.measured;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Expectation.Comparator;
import dev.skew.rehearse.scenario.Measure;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that a ten-second disruption causes the incident, and that only a pause with gradual
 * readmission ends it.
 */
@Tag("soak")
class DynamodbIncidentIT {

  private static final String INCIDENT = "dynamodb-2015";

  private static final int END = 240;

  @ParameterizedTest
  @MethodSource("dev.skew.scenarios.AlteredRun#seeds")
  void withoutTheDisruptionTheMetadataServiceHandlesTheLoad(long seed) {
    AlteredRun incident = AlteredRun.of(INCIDENT).without("disruption", "pause", "readmit");

    List<String> unmet =
        incident
            .expecting(measured(Measure.REQUEST_SUCCESS, Comparator.AT_LEAST, 0.99, 40, END))
            .unmet(seed);

    assertThat(unmet).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("dev.skew.scenarios.AlteredRun#seeds")
  void outagePersistsAfterTheDisruptionWithoutIntervention(long seed) {
    AlteredRun incident = AlteredRun.of(INCIDENT).without("pause", "readmit");

    List<String> unmet = incident.expecting(brokenFrom(60)).unmet(seed);

    assertThat(unmet).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("dev.skew.scenarios.AlteredRun#seeds")
  void pauseAloneEndsInAThunderingHerd(long seed) {
    AlteredRun incident = AlteredRun.of(INCIDENT).without("readmit");

    List<String> unmet = incident.expecting(brokenFrom(210)).unmet(seed);

    assertThat(unmet).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("dev.skew.scenarios.AlteredRun#seeds")
  void withoutAPauseFewerCustomersAreStillTooMany(long seed) {
    AlteredRun incident = AlteredRun.of(INCIDENT).without("pause");

    List<String> unmet = incident.expecting(brokenFrom(150)).unmet(seed);

    assertThat(unmet).isEmpty();
  }

  private static Expectation brokenFrom(int second) {
    return measured(Measure.REQUEST_SUCCESS, Comparator.AT_MOST, 0.05, second, END);
  }
}
