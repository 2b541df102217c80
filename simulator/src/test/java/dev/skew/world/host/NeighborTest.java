package dev.skew.world.host;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class NeighborTest {

  @Test
  void aLeakCannotGrowBackwardInTime() {
    Neighbor leak = new Neighbor(new HostFault.MemoryLeak("job", 1, 0), 1, 20, () -> {});

    assertThatThrownBy(() -> leak.grow(10, 100))
        .isInstanceOf(AssertionError.class)
        .hasMessage("a leak grew at 20 ns, then at 10 ns");
  }
}
