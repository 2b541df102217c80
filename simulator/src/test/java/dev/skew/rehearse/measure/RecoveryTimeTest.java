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
    well(75);

    assertThat(time.seconds()).isEqualTo(5);
  }

  @Test
  void isCountedFromTheBeginningOfAFaultThatNeverEnds() {
    begin(10);
    well(12);

    assertThat(time.seconds()).isEqualTo(2);
  }

  @Test
  void goesOnWhereItWasWellForAWhileOnly() {
    begin(10);
    well(12);
    time.onRelapse();

    assertThat(time.seconds()).isInfinite();

    well(40);

    assertThat(time.seconds()).isEqualTo(30);
  }

  @Test
  void takesForeverUntilAllIsWell() {
    assertThat(time.seconds()).isZero();

    atOnce(10);

    assertThat(time.seconds()).isInfinite();
    assertThat(time.unwellSeconds(40 * SimTime.SECOND)).isEqualTo(30);
  }

  @Test
  void smallFaultHidesNoGreatOneBeforeIt() {
    begin(10);
    end(70);
    well(100);
    atOnce(200);
    well(201);

    assertThat(time.seconds()).isEqualTo(30);
  }

  @Test
  void smallFaultDoesNotBeginTheCountAnew() {
    begin(10);
    end(70);
    atOnce(95);
    well(100);

    assertThat(time.seconds()).isEqualTo(30);
  }

  @Test
  void whatIsNotWellDuringAFaultIsPutDownToIt() {
    begin(10);
    end(70);
    begin(75);
    end(300);
    well(303);

    assertThat(time.seconds()).isEqualTo(5 + 3);
  }

  @Test
  void recoveryFromOneFaultCountsThoughAnotherIsInForce() {
    begin(10);
    time.onChange(20 * SimTime.SECOND, false, true);
    time.onChange(70 * SimTime.SECOND, true, true);
    well(78);
    end(200);
    well(201);

    assertThat(time.seconds()).isEqualTo(8);
  }

  /** One that lasts, where there was none. */
  private void begin(long second) {
    time.onChange(second * SimTime.SECOND, false, false);
  }

  private void end(long second) {
    time.onChange(second * SimTime.SECOND, true, true);
  }

  /** One that has no end, as a clock that is set. */
  private void atOnce(long second) {
    time.onChange(second * SimTime.SECOND, false, false);
  }

  private void well(long second) {
    time.onWell(second * SimTime.SECOND);
  }
}
