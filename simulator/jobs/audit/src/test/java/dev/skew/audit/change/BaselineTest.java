package dev.skew.audit.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.audit.finding.Stage;
import dev.skew.monitoring.evidence.Origin;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BaselineTest {
  private static final CheckInfo CHECK = CheckInfo.of("not-loaded", List.of(Stage.LOAD), "");
  private static final WorkTree BEFORE = new WorkTree(Path.of("before").toAbsolutePath());
  private static final WorkTree NOW = new WorkTree(Path.of("now").toAbsolutePath());

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.yml | WARNING | same  | false
          b.yml | WARNING | same  | false
          a.yml | WARNING | other | false
          b.yml | WARNING | other | true
          a.yml | NOTE    | same  | false
          a.yml | ERROR   | same  | true
          """)
  void aFindingIsKnownByItsFileOrMessageUnlessItBecomesWeightier(
      String file, Level level, String message, boolean isNew) {
    AuditFinding now = CHECK.at(Origin.stated("now/" + file, 9), level, message, "");

    assertThat(compare(warning("before/a.yml", "same"), now).isNew(now)).isEqualTo(isNew);
  }

  @Test
  void onlyTheAlertsThatAMovedFindingGainsAreNew() {
    AuditFinding now = warning("now/b.yml", "other", "Old", "Added");

    assertThat(compare(warning("before/a.yml", "same", "Old"), now).newAlertsOf(now))
        .map(AlertName::name)
        .containsExactly("Added");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          b.yml | same  | a.yml | same
          a.yml | other | b.yml | same
          b.yml | other | a.yml | other
          """)
  void anEarlierFindingExcusesOnlyItsClosestMatch(
      String farFile, String farMessage, String closeFile, String closeMessage) {
    AuditFinding far = warning("now/" + farFile, farMessage, "Down");
    AuditFinding close = warning("now/" + closeFile, closeMessage, "Down");
    Baseline baseline = compare(warning("before/a.yml", "same", "Down"), far, close);

    assertThat(List.of(far, close)).filteredOn(baseline::isNew).containsExactly(far);
  }

  @ParameterizedTest
  @ValueSource(strings = {"elsewhere/a.yml", "no\0path"})
  void aNameOutsideTheRepositoryIsKept(String name) {
    assertThat(NOW.pathOf(name)).isEqualTo(name);
  }

  private static AuditFinding warning(String file, String message, String... alerts) {
    Origin place = Origin.stated(file, 1);
    return CHECK
        .warning(place, message, "")
        .affecting(Stream.of(alerts).map(each -> new AlertName(each, place)).toList());
  }

  private static Baseline compare(AuditFinding before, AuditFinding... now) {
    return new Baseline(
        new Baseline.Commit("main", "abc", new Baseline.Coverage(0, 0, 0, List.of())),
        new Baseline.State(List.of(before), BEFORE),
        new Baseline.State(List.of(now), NOW));
  }
}
