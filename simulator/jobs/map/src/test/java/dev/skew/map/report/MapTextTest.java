package dev.skew.map.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.coverage.Harm;
import dev.skew.map.coverage.Maps;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class MapTextTest {
  @Test
  void damageThatNotifiesNobodyIsNotCalledHarmless() {
    Failure loss = Maps.otherDamage("no alert is sent", /* stopsWork= */ false, Maps.NEVER);
    FaultResult result = FaultResult.measured(loss);
    FaultResult harmless = FaultResult.measured(Maps.failure(Maps.NONE, Maps.NEVER));

    assertThat(result.outcome()).isEqualTo(FaultResult.Outcome.UNNOTICED);
    assertThat(MapText.outcome(result)).isEqualTo("unnoticed");
    assertThat(MapText.reason(result)).isEqualTo("no alert is sent; nothing in 10m");
    assertThat(MapText.tally(Maps.map(loss, harmless)))
        .isEqualTo("2 planned faults: 1 unnoticed, 1 harmless.");
  }

  @Test
  void aBriefAlertIsToldFromOneThatTheRoutingDrops() {
    assertThat(MapText.response(silent(new Failure.Firings(1, true))))
        .isEqualTo("Down fires in 1 of 2 runs, but ends before its notification is due");
    assertThat(MapText.response(silent(new Failure.Firings(2, false))))
        .isEqualTo("Down fires, but notifies nobody");
  }

  private static Failure silent(Failure.Firings firings) {
    Failure.Alert alert =
        new Failure.Alert(
            "Down", Failure.Response.SILENT, 60_000, true, OptionalLong.empty(), false, firings);
    return Failure.observed(
        Maps.fault("a"),
        new Failure.Impact(Maps.OUTAGE, false, 600_000, 600_000),
        new Failure.Alerting(2, 0, List.of(alert), 0));
  }

  @Test
  void anExtrapolatedShareIsCalledAnEstimate() {
    assertThat(MapText.estimates(List.of(simulated(0.05, 120_000)))).contains("--exhaustive");
    assertThat(MapText.estimates(List.of(simulated(0.05, 600_000), simulated(1, 120_000))))
        .isEmpty();
  }

  private static Failure simulated(double share, long millis) {
    return Failure.observed(
        Maps.fault("a"),
        new Failure.Impact(new Harm(Harm.Level.LASTING, share, false), false, 600_000, millis),
        new Failure.Alerting(1, 0, List.of(), 0));
  }
}
