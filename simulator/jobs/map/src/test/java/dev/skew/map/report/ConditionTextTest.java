package dev.skew.map.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.coverage.Harm;
import dev.skew.map.coverage.Maps;
import dev.skew.map.coverage.OpenSetting;
import dev.skew.map.coverage.Variation;
import dev.skew.rehearse.assume.Alternative;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConditionTextTest {
  private static final Failure PAGED = Maps.failure(Maps.OUTAGE, 60);
  private static final Failure SILENT = Maps.failure(Maps.OUTAGE, Maps.NEVER);
  private static final Failure HARMLESS = Maps.failure(Maps.NONE, Maps.NEVER);
  private static final Alternative NO_TIMEOUT = Maps.alternative("a:b.timeout", "3s", "none");
  private static final Alternative UNCOUNTED = Maps.alternative("a.abandoned", "as-499", "never");
  private static final Alternative OPTIONAL = Maps.alternative("a:b.optional", "false", "true");

  private static Variation with(Failure result, Alternative... changes) {
    return new Variation(List.of(changes), result);
  }

  @Test
  void namesOnlyTheChangesThatAFlipNeeds() {
    assertThat(
            ConditionText.of(
                Maps.varied(PAGED, with(SILENT, NO_TIMEOUT), with(SILENT, NO_TIMEOUT, UNCOUNTED))))
        .contains("pages only if a's calls to b time out (3s)");
    assertThat(
            ConditionText.of(
                Maps.varied(PAGED, with(PAGED, NO_TIMEOUT), with(SILENT, NO_TIMEOUT, UNCOUNTED))))
        .contains(
            "pages only if a's calls to b time out (3s) or a counts abandoned requests as 499");
  }

  @Test
  void anAlternativeWithoutHarmOpensAGapToDoubtButNotAPage() {
    assertThat(ConditionText.of(Maps.varied(SILENT, with(HARMLESS, OPTIONAL))))
        .contains("spares users only if a's requests succeed without b");
    assertThat(FaultResult.measured(Maps.varied(PAGED, with(HARMLESS, OPTIONAL))).outcome())
        .isEqualTo(FaultResult.Outcome.PAGES);
  }

  @Test
  void aPageThatComesByChanceIsNotCreditedToASetting() {
    assertThat(Maps.varied(Maps.sometimesPaged(), with(PAGED, NO_TIMEOUT)).isGap()).isTrue();
    assertThat(Maps.varied(Maps.sometimesPaged(), with(HARMLESS, OPTIONAL)).isGap()).isFalse();
    assertThat(Maps.varied(SILENT, with(PAGED, NO_TIMEOUT)).isGap()).isFalse();
  }

  @Test
  void aNeedlessPageSaysWhenItWouldBeNeeded() {
    Failure mild = Maps.failure(new Harm(Harm.Level.LASTING, 0.1, false), 60);

    assertThat(
            ConditionText.remark(Maps.varied(Maps.failure(Maps.NONE, 60), with(mild, NO_TIMEOUT))))
        .isEqualTo("; 10 % fail if a's calls to b never time out");
  }

  @Test
  void asksFirstForTheSettingWithTheMostHarmAndNeverForOneWithoutEffect() {
    Failure mild = Maps.failure(new Harm(Harm.Level.LASTING, 0.1, false), Maps.NEVER);
    FaultResult other =
        new FaultResult(
            Maps.fault("b"),
            FaultResult.Reason.MEASURED,
            Optional.of(Maps.varied(HARMLESS, with(SILENT, NO_TIMEOUT), with(HARMLESS, UNCOUNTED))),
            Optional.empty(),
            false);

    assertThat(OpenSetting.of(Maps.map(Maps.varied(mild, with(HARMLESS, OPTIONAL)), other)))
        .map(OpenSetting::assumed)
        .containsExactly(NO_TIMEOUT.assumed(), OPTIONAL.assumed());
  }
}
