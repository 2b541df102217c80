package dev.skew.kernel.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ListingTest {
  @Test
  void countsTheItemsBeyondTheLimit() {
    assertThat(Listing.of(List.of("a", "b"), 2)).isEqualTo("a, b");
    assertThat(Listing.of(List.of("a", "b", "c"), 2)).isEqualTo("a, b and 1 more");
  }
}
