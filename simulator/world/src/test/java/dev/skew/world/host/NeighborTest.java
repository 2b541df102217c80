package dev.skew.world.host;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class NeighborTest {

  @Test
  void aLeakCannotGrowBackwardInTime() {
    HostFault fault = new HostFault.MemoryLeak("job", 1, 0);
    Neighbor leak = new Neighbor(Agent.startedBy(fault), false, 1, 20);
    leak.begin(fault, 20, () -> {});

    assertThatThrownBy(() -> leak.grow(10, 100))
        .isInstanceOf(AssertionError.class)
        .hasMessage("a leak grew at 20 ns, then at 10 ns");
  }
}
