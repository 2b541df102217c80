package dev.skew.serve.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlicerTest {

  private long wallNanos;
  private final Slicer slicer = new Slicer(() -> wallNanos);

  @Test
  void cheapStepsGrowUpToTheLimitOfTheMemoryBudget() {
    List<Long> steps = slice(6, 0);

    assertThat(steps)
        .map(nanos -> nanos / SimTime.MILLISECOND)
        .containsExactly(10L, 20L, 40L, 80L, 100L, 100L);
  }

  @Test
  void aSliceEndsAfterFourMillisecondsAndKeepsAStepSizeThatFits() {
    assertThat(slice(100, SimTime.MILLISECOND)).hasSize(4).containsOnly(10 * SimTime.MILLISECOND);
  }

  @Test
  void expensiveStepsShrinkFromSliceToSliceButStillAdvance() {
    List<Long> steps = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      steps.addAll(slice(100, SimTime.SECOND));
    }

    assertThat(steps).hasSize(30).startsWith(10_000_000L, 5_000_000L).endsWith(1L, 1L);
  }

  private List<Long> slice(int remainingSteps, long wallNanosPerStep) {
    List<Long> steps = new ArrayList<>();
    slicer.runSlice(
        () -> steps.size() < remainingSteps,
        stepNanos -> {
          steps.add(stepNanos);
          wallNanos += wallNanosPerStep;
        });
    return steps;
  }
}
