package dev.skew.map.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.coverage.Maps;
import org.junit.jupiter.api.Test;

class MapTextTest {
  @Test
  void damageThatNotifiesNobodyIsNotCalledHarmless() {
    Failure loss = Maps.otherDamage("no alert is sent", /* stopsWork= */ false, Maps.NEVER);
    FaultResult result = FaultResult.measured(loss);
    FaultResult harmless = FaultResult.measured(Maps.failure(Maps.NONE, Maps.NEVER));

    assertThat(result.outcome()).isEqualTo(FaultResult.Outcome.HARMLESS);
    assertThat(MapText.outcome(result)).isEqualTo("unnoticed");
    assertThat(MapText.reason(result)).isEqualTo("no alert is sent; nothing in 10m");
    assertThat(MapText.tally(Maps.map(loss, harmless)))
        .isEqualTo("2 planned faults: 1 unnoticed, 1 harmless.");
  }
}
