package dev.skew.world.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The search on a hot key stays cheap and correct. */
class KeyLinearizerTest {

  private static final int ROUNDS = 200;

  private final KeyLinearizer key =
      new KeyLinearizer(CheckOptions.DEFAULT_BUDGET, List.of(KeyLinearizer.ABSENT));

  @Test
  void concurrentWritesDuringAHangingReadDoNotMultiplyConfigurations() {
    key.beginRead();

    for (int round = 0; round < ROUNDS; round++) {
      writeConcurrently(round, 2);
    }

    assertThat(key.isBudgetExceeded()).isFalse();
    assertThat(key.configurationCount()).isLessThanOrEqualTo(4);
  }

  @Test
  void hangingReadMayReturnAnyValueWrittenMeanwhile() {
    long hanging = key.beginRead();

    for (int round = 0; round < ROUNDS; round++) {
      writeConcurrently(round, 2);
    }

    assertThat(key.completeRead(hanging, "w7.1")).isTrue();
    assertThat(key.completeRead(key.beginRead(), "w7.1")).isFalse();
  }

  @Test
  void hangingReadCannotReturnAValueOverwrittenBeforeItStarted() {
    key.beginRead();
    writeConcurrently(0, 2);
    writeConcurrently(1, 1);
    long late = key.beginRead();

    for (int round = 2; round < ROUNDS; round++) {
      writeConcurrently(round, 2);
    }

    assertThat(key.completeRead(late, "w0.0")).isFalse();
  }

  @Test
  void unreadIndeterminateWritesAddNoConfigurations() {
    for (int round = 0; round < ROUNDS; round++) {
      key.abandonWrite(key.beginWrite(null, "lost " + round));
      writeConcurrently(round, 1);
    }

    assertThat(key.isBudgetExceeded()).isFalse();
    assertThat(key.configurationCount()).isEqualTo(1);
    assertThat(key.completeRead(key.beginRead(), "lost 3")).isTrue();
  }

  /** Two concurrent conditional writes expect an absent key, and each follows another delete. */
  @Test
  void conditionalWritesCanFollowDifferentOccurrencesOfOneValue() {
    NoisyRegister register = new NoisyRegister(6868804158405294649L, NoisyRegister.Fault.NONE);

    register.run(400);

    assertThat(register.violations()).isEmpty();
  }

  private void writeConcurrently(int round, int count) {
    List<OpenWrite> writes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      writes.add(key.beginWrite(null, "w" + round + "." + i));
    }
    for (OpenWrite write : writes) {
      assertThat(key.completeWrite(write)).isTrue();
    }
  }
}
