package dev.skew.rehearse.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import org.junit.jupiter.api.Test;

class RecoveryTimeTest {

  private final RecoveryTime time = new RecoveryTime();

  @Test
  void isCountedFromTheEndOfAFault() {
    begin(10);
    end(70);
    recover(75);

    assertThat(time.seconds()).isEqualTo(5);
  }

  @Test
  void isCountedFromTheStartOfAFaultThatNeverEnds() {
    begin(10);
    recover(12);

    assertThat(time.seconds()).isEqualTo(2);
  }

  @Test
  void continuesAfterARelapse() {
    begin(10);
    recover(12);
    time.onRelapse();

    assertThat(time.seconds()).isInfinite();

    recover(40);

    assertThat(time.seconds()).isEqualTo(30);
  }

  @Test
  void isInfiniteUntilRecovery() {
    assertThat(time.seconds()).isZero();

    injectOnce(10);

    assertThat(time.seconds()).isInfinite();
    assertThat(time.unhealthySeconds(40 * SimTime.SECOND)).isEqualTo(30);
  }

  @Test
  void smallFaultDoesNotHideAnEarlierLargeOne() {
    begin(10);
    end(70);
    recover(100);
    injectOnce(200);
    recover(201);

    assertThat(time.seconds()).isEqualTo(30);
  }

  @Test
  void smallFaultDoesNotRestartTheTimer() {
    begin(10);
    end(70);
    injectOnce(95);
    recover(100);

    assertThat(time.seconds()).isEqualTo(30);
  }

  @Test
  void timeDuringAnActiveFaultIsExcluded() {
    begin(10);
    end(70);
    begin(75);
    end(300);
    recover(303);

    assertThat(time.seconds()).isEqualTo(5 + 3);
  }

  @Test
  void recoveryFromOneFaultCountsWhileAnotherIsActive() {
    begin(10);
    time.onChange(20 * SimTime.SECOND, false, true);
    time.onChange(70 * SimTime.SECOND, true, true);
    recover(78);
    end(200);
    recover(201);

    assertThat(time.seconds()).isEqualTo(8);
  }

  /** Starts a lasting fault while no other is active. */
  private void begin(long second) {
    time.onChange(second * SimTime.SECOND, false, false);
  }

  private void end(long second) {
    time.onChange(second * SimTime.SECOND, true, true);
  }

  /** Injects a one-time fault, such as a clock step. */
  private void injectOnce(long second) {
    time.onChange(second * SimTime.SECOND, false, false);
  }

  private void recover(long second) {
    time.onHealthy(second * SimTime.SECOND);
  }
}
