package dev.skew.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.format.AuditDocument;
import dev.skew.runs.document.TerminalWriter;
import org.junit.jupiter.api.Test;

class FindingPlacesTest {
  private static final String RULES = "ops/alerts/shop.yml";

  @Test
  void aKnownDefectIsShownAtTheAlertThatItGains() {
    Team before = Team.ON_COMPOSE.replacing("job=\"storefront\"", "job=\"old\"");
    Audit audit =
        before
            .adding(RULES, "      - { alert: Added, expr: 'up{job=\"old\"} < 1' }\n")
            .since(before);

    assertThat(audit.newDefects()).singleElement().matches(each -> each.alerts().size() == 2);
    assertThat(TerminalWriter.text(AuditDocument.of(audit, false)).lines())
        .anyMatch(line -> line.startsWith(RULES + ":12: "));
  }

  @Test
  void aDefectOfARecordingRuleIsShownThereAndCanBeSilencedAtTheAlert() {
    Team team =
        Team.ON_COMPOSE
            .replacing("node_load5", "job:errors:rate")
            .adding(
                RULES,
                "      - { record: 'job:errors:rate', expr: 'rate(requests_total{code=\"5..\"}[5m])' }\n");
    AuditFinding defect = team.audit().defects().get(0);

    assertThat(defect.place().line()).isEqualTo(12);
    assertThat(
            team.replacing("LoadHigh", "LoadHigh # skew ignore " + defect.check() + ": known")
                .audit()
                .defects())
        .isEmpty();
  }
}
