package dev.skew.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.monitoring.evidence.Answer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two servers load the same rules, and one of them loses the alerts. */
class EnvironmentsTest {
  private static final String SOUND = Team.PROMETHEUS.replace("rules/*", "../ops/alerts/*");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          prod    | staging | alerting:   | error no-alertmanager | NO
          prod-eu | prod-us | alerting:   | error no-alertmanager | NO
          main    | dev     | alerting:   | error no-alertmanager | NO
          staging | prod    | alerting:   | ''                    | YES
          preprod | main    | alerting:   | ''                    | YES
          east    | west    | alerting:   | ''                    | YES
          prod    | staging | rule_files: | warning not-loaded    | YES
          staging | prod    | rule_files: | ''                    | YES
          """)
  void onlyALesserEnvironmentMayLoseAnAlert(
      String broken, String sound, String missingKey, String defects, Answer isWired) {
    Outcome outcome =
        Team.ON_COMPOSE
            .without("compose.yaml")
            .without("ops/prometheus.yml")
            .adding(broken + "/prometheus.yml", SOUND.replace(missingKey, "#"))
            .adding(sound + "/prometheus.yml", SOUND)
            .outcome();

    assertThat(outcome.defects()).isEqualTo(defects);
    assertThat(outcome.path("WebDown").isWired()).isEqualTo(isWired);
  }
}
