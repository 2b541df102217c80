package dev.skew.serve.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.input.ScenarioFile;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class JobMemoryTest {

  private static final long MIB = 1 << 20;

  private final MemoryBudget budget = new MemoryBudget(10 * MIB, 15 * MIB);

  @Test
  void oneHistoryMayBeAsLargeAsASandbox() {
    try (HistoryMemory memory = new HistoryMemory(budget)) {
      memory.limit().require(10 * MIB, "up");

      assertThatThrownBy(() -> memory.limit().require(11 * MIB, "up"))
          .hasMessageContainingAll("10 MiB", "skew.limits.sandbox-memory");
    }
  }

  @Test
  void historiesShareTheTotalUntilTheirJobsEnd() {
    try (HistoryMemory first = new HistoryMemory(budget);
        HistoryMemory second = new HistoryMemory(budget)) {
      first.limit().require(8 * MIB, "up");

      assertThatThrownBy(() -> second.limit().require(9 * MIB, "up"))
          .hasMessageContaining("skew.limits.total-memory");
    }
    try (HistoryMemory third = new HistoryMemory(budget)) {
      third.limit().require(9 * MIB, "up");
    }
  }

  @Test
  void aRunExcludesOthersOnlyIfTheBudgetHasNoRoomForIt() {
    assertThat(runsAlone(new MemoryBudget(100 * MIB, 100 * MIB))).isFalse();
    assertThat(runsAlone(new MemoryBudget(1_000, 1_000))).isTrue();
  }

  private static boolean runsAlone(MemoryBudget budget) {
    String text = "{name: one, duration: 1s, topology: {nodes: [{role: etcd}]}}";
    AtomicReference<ParallelRunner> runner = new AtomicReference<>();
    AtomicBoolean isAlone = new AtomicBoolean();
    SimulationRunner observed =
        (request, listener) -> {
          isAlone.set(Thread.holdsLock(runner.get()));
          return new Simulation().run(request, listener);
        };
    ParallelRunner parallel = new ParallelRunner(observed, budget);
    runner.set(parallel);
    parallel.run(RunRequest.of(ScenarioFile.parse("one", text, null), 1), RunListener.NONE);
    return isAlone.get();
  }
}
