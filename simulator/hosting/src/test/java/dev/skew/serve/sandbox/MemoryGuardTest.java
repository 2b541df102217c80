package dev.skew.serve.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.serve.sandbox.MemoryGuard.Phase;
import org.junit.jupiter.api.Test;

class MemoryGuardTest {

  private final MemoryBudget budget = new MemoryBudget(100, 150);
  private final MemoryGuard guard = new MemoryGuard(budget.lease(() -> {}), 0);

  @Test
  void checksAreDueAtOnceAndThenAtAnInterval() {
    assertThat(guard.isCheckDue(0)).isTrue();

    assertThat(guard.checkSize(100, Phase.LIVE, 0)).isEmpty();

    assertThat(guard.isCheckDue(MemoryBudget.CHECK_INTERVAL_NANOS - 1)).isFalse();
    assertThat(guard.isCheckDue(MemoryBudget.CHECK_INTERVAL_NANOS)).isTrue();
  }

  @Test
  void aLimitStaysUntilItIsCleared() {
    assertThat(guard.checkSize(101, Phase.LIVE, 0)).isPresent();
    assertThat(guard.limit().orElseThrow()).hasMessageContaining("sandbox-memory");

    guard.clearLimit();

    assertThat(guard.limit()).isEmpty();
  }

  @Test
  void aRecoveryHasAnAllowanceAndAnEndedRunHasNoLimit() {
    assertThat(guard.checkSize(1_000, Phase.ENDED, 0)).isEmpty();
    assertThat(guard.checkSize(125, Phase.RECOVERING, 0)).isEmpty();
    assertThat(guard.checkSize(126, Phase.RECOVERING, 0)).isPresent();
  }

  @Test
  void aFullServerAbandonsARecoveryButOnlyStopsALiveRun() {
    assertThat(budget.leaseForReplay().resize(80, true)).isEmpty();

    assertThatThrownBy(() -> guard.checkSize(90, Phase.RECOVERING, 0))
        .hasMessageContaining("total-memory");
    assertThat(guard.checkSize(90, Phase.LIVE, 0).orElseThrow())
        .hasMessageContaining("total-memory");
  }
}
