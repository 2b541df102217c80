package dev.skew.history.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.history.episode.Question;
import dev.skew.judge.rule.ValueUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TextChartTest {

  @Test
  void aSpikeOfOneStepIsDrawnAboveItsFiring() {
    List<@Nullable Double> values = new ArrayList<>(Collections.nCopies(360, 0.0));
    values.set(63, 120.0);

    List<String> lines = TextChart.lines(example(values, 60.0));

    assertThat(lines.get(0)).isEqualTo("120 |          *");
    assertThat(lines.get(3)).startsWith(" 60 |..........*...");
    assertThat(lines.get(7)).startsWith("    +----------^---");
  }

  @Test
  void aConstantStateHasNoThreshold() {
    assertThat(String.join("\n", TextChart.lines(example(List.of(1.0), null))))
        .contains("1 |****")
        .doesNotContain("threshold");
  }

  @Test
  void withoutValuesNothingIsDrawn() {
    assertThat(TextChart.lines(example(List.of(), 1.0))).isEmpty();
  }

  private static Question.Example example(
      List<@Nullable Double> values, @Nullable Double threshold) {
    return new Question.Example(
        "x", ValueUnit.NONE, "{}", 63_000, 64_000, 0, 1000, values, threshold, List.of());
  }
}
