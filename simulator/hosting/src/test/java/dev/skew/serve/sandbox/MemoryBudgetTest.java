package dev.skew.serve.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.exposition.MetricsPage;
import dev.skew.observe.exposition.TextFormat;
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

  @Test
  void exportsItsUseAndCountsReplaysOnlyAsMemory() {
    running("evicted", 80).idle();
    MemoryBudget.Lease paused = running("paused", 70);
    running("running", 60);
    assertThat(budget.leaseForReplay().resize(90, true)).isPresent();
    paused.idle();

    assertThat(MetricsPage.of(budget, TextFormat.PROMETHEUS).lines())
        .contains(
            "skew_sandboxes_loaded{state=\"running\"} 1",
            "skew_sandboxes_loaded{state=\"idle\"} 1",
            "skew_memory_estimated_bytes{state=\"running\"} 150",
            "skew_memory_estimated_bytes{state=\"idle\"} 70",
            "skew_memory_budget_bytes{budget=\"total\"} 200",
            "skew_memory_budget_exceeded_total{budget=\"sandbox\"} 0",
            "skew_memory_budget_exceeded_total{budget=\"total\"} 1",
            "skew_sandbox_evictions_total 1");
  }

  private MemoryBudget.Lease running(String name, long bytes) {
    MemoryBudget.Lease lease = budget.lease(() -> unloaded.add(name));
    assertThat(lease.resize(bytes, false)).isEmpty();
    return lease;
  }
}
