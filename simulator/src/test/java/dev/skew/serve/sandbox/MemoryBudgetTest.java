package dev.skew.serve.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {

  private final MemoryBudget budget = new MemoryBudget(100, 200);
  private final List<String> unloaded = new ArrayList<>();

  @Test
  void unloadsTheLeastRecentlyUsedIdleSimulation() {
    MemoryBudget.Lease first = running("first", 80);
    running("second", 80).idle();
    first.idle();

    running("third", 80);

    assertThat(unloaded).containsExactly("second");
  }

  @Test
  void stopsALargeSimulationAndNotASmallOneWhenTheServerIsFull() {
    MemoryBudget.Lease large = running("large", 100);
    MemoryBudget.Lease other = running("other", 100);
    running("small", 5);

    assertThat(large.resize(100, false).orElseThrow()).hasMessageContaining("total-memory");
    other.close();
    assertThat(large.resize(100, false)).isEmpty();
    assertThat(unloaded).isEmpty();
  }

  private MemoryBudget.Lease running(String name, long bytes) {
    MemoryBudget.Lease lease = budget.lease(() -> unloaded.add(name));
    assertThat(lease.resize(bytes, false)).isEmpty();
    return lease;
  }
}
