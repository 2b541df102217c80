package dev.skew.rehearse.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Models 1 and 2 judge each second by its own operations. */
class DegradationMeterTest {

  private static final long MILLI = 1_000_000L;
  private static final NodeId CLIENT = new NodeId(9, "client-0");

  private final DegradationMeter meter =
      new DegradationMeter(NodeId::index, false, DegradationMeter::degradedSeconds);

  @Test
  void secondsWithOnlyTimelySuccessesAreHealthy() {
    request(0, 100, 150, Outcome.OK);
    request(0, 1_900, 2_100, Outcome.OK);

    assertThat(meter.activeSeconds()).isEqualTo(3);
    assertThat(meter.degradedSeconds()).isZero();
    assertThat(meter.failedSeconds()).isZero();
  }

  @Test
  void secondFailsWhenNoRequestSucceeds() {
    request(0, 100, 150, Outcome.FAILED);
    request(0, 300, 900, Outcome.UNKNOWN);
    request(0, 1_100, 1_150, Outcome.OK);

    assertThat(meter.failedSeconds()).isEqualTo(1);
    assertThat(meter.degradedSeconds()).isZero();
  }

  @Test
  void secondDegradesWhenMoreThanTheBudgetFails() {
    for (int i = 0; i < 98; i++) {
      request(0, 100, 150, Outcome.OK);
    }
    request(0, 100, 150, Outcome.FAILED);
    assertThat(meter.degradedSeconds()).isZero();

    request(0, 100, 150, Outcome.FAILED);
    assertThat(meter.degradedSeconds()).isEqualTo(1);
    assertThat(meter.failedSeconds()).isZero();
  }

  @Test
  void slowResponseDegradesEverySecondInFlight() {
    request(0, 500, 2_700, Outcome.OK);

    assertThat(meter.degradedSeconds()).isEqualTo(3);
    assertThat(meter.failedSeconds()).isZero();
  }

  @Test
  void blockedClientDoesNotHideAnOutage() {
    request(0, 1_200, 6_200, Outcome.UNKNOWN);

    assertThat(meter.failedSeconds()).isEqualTo(6);
  }

  @Test
  void healthyTargetDoesNotMaskAFailedOne() {
    request(0, 100, 150, Outcome.OK);
    request(1, 100, 150, Outcome.FAILED);

    assertThat(meter.failedSeconds()).isEqualTo(1);
    assertThat(meter.degradedSeconds()).isZero();
  }

  @Test
  void secondsBeforeTheSpanAreNotCounted() {
    meter.begin(10_000 * MILLI);

    request(0, 8_000, 11_500, Outcome.FAILED);

    assertThat(meter.failedSeconds()).isEqualTo(2);
    assertThat(meter.activeSeconds()).isEqualTo(2);
  }

  private void request(int target, long fromMillis, long toMillis, Outcome outcome) {
    Invocation invocation =
        new Invocation(
            0,
            CLIENT,
            0,
            0,
            new NodeId(target, "node-" + target),
            new Operation.Put("key", "value"),
            false,
            fromMillis * MILLI);
    meter.onInvoked(invocation);
    meter.onCompleted(invocation, new Completion(toMillis * MILLI, outcome, List.of(), 0, ""));
  }
}
