package dev.skew.audit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SilencesTest {
  private static final String RULE = "      - alert: WebDown\n";
  private static final Team TEAM =
      Team.ON_COMPOSE
          .replacing("job_name: storefront", "job_name: web")
          .replacing("node_load5", "queue{job=\"storefront\"}");

  @Test
  void alertsWithOneCauseShareAFinding() {
    assertThat(TEAM.audit().findings())
        .singleElement()
        .extracting(each -> each.alerts().toString())
        .isEqualTo("[WebDown, LoadHigh]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "      # skew ignore not-scraped: ships in May\n      # More text.\n" + RULE,
        "      - alert: WebDown # skew ignore not-scraped: ships in May\n"
      })
  void aCommentSilencesOnlyItsAlert(String commented) {
    Audit audit = TEAM.replacing(RULE, commented).audit();

    assertThat(audit.findings())
        .singleElement()
        .extracting(each -> each.alerts().toString())
        .isEqualTo("[LoadHigh]");
    assertThat(audit.silenced())
        .singleElement()
        .extracting(each -> each.reason().text())
        .isEqualTo("ships in May");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      skew ignore-file not-scraped: ships in May | ''
      skew ignore-file not-loaded: ships in May  | error not-scraped
      skew ignore-file not-scrapped: ships in May | error not-scraped, note invalid-ignore
      skew ignore-file not-scraped               | error not-scraped, note invalid-ignore
      """)
  void aCommentNeedsTheCheckAndAReason(String comment, String expected) {
    assertThat(TEAM.adding("ops/alerts/shop.yml", "# " + comment).findings()).isEqualTo(expected);
  }
}
