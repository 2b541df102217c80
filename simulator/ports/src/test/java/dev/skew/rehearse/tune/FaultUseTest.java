package dev.skew.rehearse.tune;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FaultUseTest {
  private final FaultUse use = new FaultUse(List.of(), "status", true, "app-errors", 1_000);

  @Test
  void theJavaApiReturnsWhatItWasGiven() {
    assertThat(use)
        .extracting(
            FaultUse::choice, FaultUse::isAlways, FaultUse::blindSpotOf, FaultUse::buildUpMillis)
        .containsExactly("status", true, "app-errors", 1_000L);
  }

  @Test
  void anEmptyStringOfTheJavaApiIsAnAbsentName() {
    FaultUse plain = new FaultUse(List.of(), "", false, "", 0);

    assertThat(plain).isEqualTo(FaultUse.of(List.of(), 0));
    assertThat(plain.choice()).isEmpty();
    assertThat(plain.blindSpotOf()).isEmpty();
  }

  @Test
  void aComponentHasItsOwnChoiceGroupAndNoSettingsOfBuiltInPlans() {
    assertThat(use.onComponent("-web", 500))
        .isEqualTo(new FaultUse(List.of(), "status-web", false, "", 1_500));
  }
}
