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
 * Checks that the feedback loop outlasts the invalid value, and ends only when all traffic stops.
 */
@Tag("soak")
class FacebookIncidentIT {

  private static final String INCIDENT = "facebook-2010";

  private static final int END = 230;

  @ParameterizedTest
  @MethodSource("dev.skew.scenarios.AlteredRun#seeds")
  void withoutTheInvalidValueTheCachesProtectTheDatabase(long seed) {
    AlteredRun incident =
        AlteredRun.of(INCIDENT).without("invalid-value", "site-off", "let-users-back");

    List<String> unmet =
        incident
            .expecting(measured(Measure.REQUEST_SUCCESS, Comparator.AT_LEAST, 0.99, 10, END))
            .unmet(seed);

    assertThat(unmet).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("dev.skew.scenarios.AlteredRun#seeds")
  void outagePersistsAfterTheValueIsFixed(long seed) {
    AlteredRun incident = AlteredRun.of(INCIDENT).without("site-off", "let-users-back");

    List<String> unmet = incident.expecting(brokenFrom(60)).unmet(seed);

    assertThat(unmet).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("dev.skew.scenarios.AlteredRun#seeds")
  void fewerUsersAreStillTooManyWhileTheSiteIsOn(long seed) {
    AlteredRun incident = AlteredRun.of(INCIDENT).without("site-off");

    List<String> unmet = incident.expecting(brokenFrom(180)).unmet(seed);

    assertThat(unmet).isEmpty();
  }

  private static Expectation brokenFrom(int second) {
    return measured(Measure.REQUEST_SUCCESS, Comparator.AT_MOST, 0.05, second, END);
  }
}
