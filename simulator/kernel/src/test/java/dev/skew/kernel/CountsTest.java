package dev.skew.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CountsTest {
  private static final int DRAWS = 20_000;

  private final RandomSource random = new Seed(1).random();

  private static void assertMoments(IntSupplier draw, double mean, double variance) {
    int[] counts = IntStream.generate(draw).limit(DRAWS).toArray();
    assertThat(IntStream.of(counts).average().orElseThrow())
        .isCloseTo(mean, within(4 * Math.sqrt(variance / DRAWS)));
    assertThat(IntStream.of(counts).mapToDouble(n -> (n - mean) * (n - mean)).sum() / DRAWS)
        .isCloseTo(variance, withinPercentage(15));
  }

  @ParameterizedTest
  @CsvSource({"1, 0.3", "100, 0.0005", "100, 0.1", "100, 0.95", "10000, 0.5"})
  void binomialHasItsMeanAndVariance(int trials, double probability) {
    assertMoments(
        () -> Counts.binomial(random, trials, probability),
        trials * probability,
        trials * probability * (1 - probability));
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.1, 5, 29, 1_000})
  void poissonHasItsMeanAndVariance(double mean) {
    assertMoments(() -> Counts.poisson(random, mean), mean, mean);
  }

  @Test
  void certainOutcomesAreExact() {
    assertThat(Counts.binomial(random, 500, 0)).isZero();
    assertThat(Counts.binomial(random, 500, 1)).isEqualTo(500);
    assertThat(Counts.poisson(random, 0)).isZero();
  }
}
