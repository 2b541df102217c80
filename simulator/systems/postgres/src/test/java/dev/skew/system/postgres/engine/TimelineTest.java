package dev.skew.system.postgres.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.topology.NodeId;
import org.junit.jupiter.api.Test;

/**
 * Which positions belong to a history, as in PostgreSQL's {@code tliOfPointInHistory}. Others need
 * a rewind.
 */
class TimelineTest {

  private final Timeline first = new Timeline(1, null, 0, 0, new NodeId(0, "a"), 0);
  private final Timeline second = new Timeline(2, first, 100, 0, new NodeId(1, "b"), 0);
  private final Timeline third = new Timeline(3, second, 200, 0, new NodeId(0, "a"), 0);

  @Test
  void aStandbyCanFollowOnlyIfItsWalEndsByTheSwitchPoint() {
    assertThat(third.contains(first, 100)).isTrue();
    assertThat(third.contains(first, 101)).isFalse();
    assertThat(third.contains(second, 200)).isTrue();
    assertThat(third.contains(second, 201)).isFalse();
  }

  @Test
  void aHistoryContainsNeitherDescendantsNorSiblings() {
    Timeline sibling = new Timeline(2, first, 100, 0, new NodeId(2, "c"), 0);

    assertThat(first.contains(second, 150)).isFalse();
    assertThat(third.contains(sibling, 150)).isFalse();
  }

  @Test
  void aSwitchPointBelongsToTheNewTimeline() {
    assertThat(third.at(99)).isEqualTo(first);
    assertThat(third.at(100)).isEqualTo(second);
    assertThat(third.at(200)).isEqualTo(third);
  }
}
