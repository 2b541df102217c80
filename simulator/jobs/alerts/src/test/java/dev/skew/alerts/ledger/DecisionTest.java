package dev.skew.alerts.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.text.BadFileException;
import java.time.Duration;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;

class DecisionTest {

  private static final String DECISION =
      """
      decision: Last-write-wins for shopping carts
      scenario: carts.yaml
      change:
        store.keyspaces[1].versioning: last-write-wins
        duration: '5m'
      every: 7d
      since: 2026-11-01
      prices: { hourlyRate: 60, minutesPerConflict: 6, revenueLossPerConflict: 2.5, budget: 9000 }
      """;

  private static final String SCENARIO =
      """
      duration: 2m # as long as it takes
      store:
        keyspaces:
          - { name: orders, versioning: hlc }
          - { name: carts, versioning: vector-clock, replicas: 3 }
      """;

  @Test
  void isReadFromItsFile() throws BadFileException {
    Decision decision = Decision.read("carts.yml", DECISION);

    assertThat(decision.scenario()).isEqualTo("carts.yaml");
    assertThat(decision.every()).isEqualTo(Duration.ofDays(7));
    assertThat(decision.after()).isEqualTo(Duration.ofDays(90));
    assertThat(decision.since()).isEqualTo(LocalDate.of(2026, 11, 1));
    assertThat(decision.prices()).isEqualTo(new Prices(60, 6, 2.5, 9000));
  }

  @Test
  void aBuiltInScenarioIsFoundFromTheFolderOfDecisions() throws BadFileException {
    String elsewhere = DECISION.replace("carts.yaml", "../store/carts.yml");

    assertThat(Decision.read("a.yml", DECISION).builtInScenario()).isEqualTo("debt/carts");
    assertThat(Decision.read("a.yml", elsewhere).builtInScenario()).isEqualTo("store/carts");
  }

  @Test
  void changesItsSettingsAndNothingElse() throws BadFileException {
    Decision decision = Decision.read("carts.yml", DECISION);

    assertThat(decision.applyTo("carts.yaml", SCENARIO))
        .isEqualTo(SCENARIO.replace("vector-clock", "last-write-wins").replace("2m #", "'5m' #"));
  }

  @Test
  void rejectsAnOverrideOfAMissingSetting() throws BadFileException {
    Decision decision = Decision.read("carts.yml", DECISION.replace("[1]", "[2]"));

    assertThatThrownBy(() -> decision.applyTo("carts.yaml", SCENARIO))
        .isInstanceOf(BadFileException.class)
        .hasMessageStartingWith("carts.yaml:1:1: store.keyspaces[2].versioning: is changed");
  }

  @Test
  void reportsEveryProblemWithItsPosition() {
    String text =
        """
        decision: Guess
        scenario: carts.yaml
        change: { duration: [1m] }
        every: week
        since: yesterday
        price: 3
        prices: { hourlyRate: -60, minutesPerConflict: 6, budget: 9000 }
        """;

    assertThatThrownBy(() -> Decision.read("guess.yml", text))
        .hasMessageContainingAll(
            "guess.yml:3:21: change.duration: must be a single value, got a list",
            "guess.yml:4:8: every: must be a duration such as 7d, got week",
            "guess.yml:5:8: since: must be a date such as 2026-11-01, got yesterday",
            "guess.yml:6:1: price: unknown key; did you mean prices?",
            "guess.yml:7:23: prices.hourlyRate: must be an amount such as 12.50, got -60",
            "guess.yml:7:9: prices: missing key revenueLossPerConflict: the cost of refunds"
                + " and lost customers per conflict");
  }
}
