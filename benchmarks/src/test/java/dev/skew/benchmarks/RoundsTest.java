package dev.skew.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RoundsTest {

  @Test
  void eachFigureOfACellIsTheMedianOfItsRounds() {
    assertThat(
            median(
                "median 9 ms, p99 1,200 ms", "median 10 ms, p99 80 ms", "median 8 ms, p99 900 ms"))
        .isEqualTo("median 9 ms, p99 900 ms");
    assertThat(median("0.25x", "1.10x", "0.90x")).isEqualTo("0.90x");
  }

  @Test
  void aFailureInOneRoundIsShown() {
    assertThat(median("identical", "DIVERGED", "identical")).isEqualTo("identical / DIVERGED");
  }

  private static String median(String... texts) {
    List<Table> rounds = new ArrayList<>();
    for (String text : texts) {
      Table table = new Table();
      table.putText("row", "column", "%s", text);
      rounds.add(table);
    }
    return Rounds.median(rounds).text("row", "column");
  }
}
