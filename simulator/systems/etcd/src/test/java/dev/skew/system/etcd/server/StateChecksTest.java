package dev.skew.system.etcd.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class StateChecksTest {
  private final RevisionHistory history = new RevisionHistory();

  @Test
  void revisionsNeverGoBack() {
    history.add(new Change(5, "k", null, null), 0, 0);

    assertThatThrownBy(() -> history.add(new Change(4, "k", null, null), 0, 0))
        .isInstanceOf(AssertionError.class)
        .hasMessage("revision 4 follows revision 5 and the compaction at 0");
  }

  @Test
  void compactionNeverGoesBack() {
    history.compact(5, 9);

    assertThatThrownBy(() -> history.compact(4, 9))
        .isInstanceOf(AssertionError.class)
        .hasMessage("compaction at 4 is outside [5, 9]");
  }
}
