package dev.skew.rehearse.incident.fit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SizeSearchTest {

  private final SizeSearch search = new SizeSearch();

  @Test
  void scalesByALimitedStepAndThenBisects() {
    assertThat(search.next("100ms", 10)).contains("300ms");
    assertThat(search.next("300ms", 0.9)).contains("173ms");
    assertThat(search.next("173ms", 1)).isEmpty();
  }

  @Test
  void aShareStopsAtAllRequests() {
    assertThat(search.next("60%", 2)).contains("100%");
    assertThat(search.next("100%", 2)).isEmpty();
  }
}
