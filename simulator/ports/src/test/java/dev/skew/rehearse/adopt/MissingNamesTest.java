package dev.skew.rehearse.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;
import org.junit.jupiter.api.Test;

class MissingNamesTest {
  private static boolean mayMatchOrders(String regex) {
    return MissingNames.mayMatch(
        LabelMatcher.of(LabelMatcher.Kind.MATCH, "pod", regex), List.of("orders"));
  }

  @Test
  void onlyTheLiteralStartOfAPatternMustFitAGeneratedName() {
    assertThat(List.of("orders-[a-z]+", "ord.*", ".*-api", "x?orders.*", "web.*|orders.*"))
        .allMatch(MissingNamesTest::mayMatchOrders);
  }

  @Test
  void aPatternWithAnotherStartCannotMatch() {
    assertThat(List.of("billing-.*", "order-.*")).noneMatch(MissingNamesTest::mayMatchOrders);
  }
}
