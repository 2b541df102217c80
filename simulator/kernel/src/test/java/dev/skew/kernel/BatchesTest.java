package dev.skew.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class BatchesTest {

  @Test
  void everyItemIsInOneBatchAndNoBatchIsEmpty() {
    assertThat(Batches.of(List.of(1, 2, 3), 2)).containsExactly(List.of(1, 2), List.of(3));
    assertThat(Batches.of(List.of(1, 2), 2)).containsExactly(List.of(1, 2));
    assertThat(Batches.of(List.of(), 2)).isEmpty();
  }

  @Test
  void aSizeOfZeroIsRefused() {
    assertThatThrownBy(() -> Batches.of(List.of(), 0)).hasMessage("a batch cannot have 0 items");
  }
}
