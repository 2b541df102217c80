package dev.skew.rehearse.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.simulation.CheckResult.Status;
import org.junit.jupiter.api.Test;

class CheckResultTest {

  @Test
  void aComparisonOfNothingDoesNotHold() {
    assertThat(CheckResult.of(true, 3, "was 0").status()).isEqualTo(Status.HOLDS);
    assertThat(CheckResult.of(true, 0, "was 0").status()).isEqualTo(Status.INCONCLUSIVE);
    assertThat(CheckResult.of(false, 0, "was 1").status()).isEqualTo(Status.FAILS);
  }

  @Test
  void aResultThatHoldsCannotBeBuiltWithoutEvidence() {
    assertThatThrownBy(() -> new CheckResult(Status.HOLDS, 0, "was 0", ""))
        .hasMessageContaining("after 0 observations");
    assertThatThrownBy(() -> CheckResult.of(true, 1, " ")).hasMessageContaining("must say why");
  }

  @Test
  void anUndecidedResultNeedsARemedy() {
    assertThat(CheckResult.inconclusive("no reads", "add some").describe())
        .isEqualTo("no reads; add some");
    assertThatThrownBy(() -> CheckResult.inconclusive("no reads", ""))
        .hasMessageContaining("remedy");
  }
}
