package dev.skew.system.postgres.patroni;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class FailedHandoversTest {

  @Test
  void aWatchSeesOnlyLaterFailuresOfItsOwnRequest() {
    FailedHandovers failed = new FailedHandovers();
    HandoverRequest request = HandoverRequest.switchover("postgres-1");
    failed.add(request, HandoverFailure.DCS_UNAVAILABLE);

    Supplier<Optional<HandoverFailure>> watch = failed.watch(request);
    failed.add(HandoverRequest.failover("postgres-1"), HandoverFailure.ABANDONED);
    failed.add(HandoverRequest.switchover("postgres-2"), HandoverFailure.NOT_WRITTEN);

    assertThat(watch.get()).isEmpty();

    failed.add(request, HandoverFailure.TIMED_OUT);

    assertThat(watch.get()).hasValue(HandoverFailure.TIMED_OUT);
  }
}
