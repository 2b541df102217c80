package dev.skew.clustertest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SearchProgressTest {

  @Test
  void eachStateIsPrintedOnce() {
    List<String> lines = new ArrayList<>();
    SearchProgress progress = new SearchProgress(20, lines::add);

    progress.report(0, /* hasFailed= */ false);
    progress.report(8, /* hasFailed= */ false);
    progress.report(8, /* hasFailed= */ false);
    progress.report(9, /* hasFailed= */ true);
    progress.report(9, /* hasFailed= */ true);

    assertThat(lines)
        .satisfiesExactly(
            first -> assertThat(first).contains("8 of 20 runs"),
            second -> assertThat(second).contains("shrinking"));
  }
}
