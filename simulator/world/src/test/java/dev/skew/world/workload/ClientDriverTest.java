package dev.skew.world.workload;

import static dev.skew.world.workload.LoadRig.MILLI;
import static dev.skew.world.workload.LoadRig.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.LoadRig.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests a client's arrivals and its handling of responses and timeouts. */
class ClientDriverTest {

  private static final RequestPolicy LONG_TIMEOUT = LoadRig.withTimeout(SECOND);

  @Test
  void openLoopBeginsOperationsAsAPoissonProcess() {
    Arrival arrival = new Arrival.OpenLoop(500, 7);
    LoadRig rig =
        new LoadRig(
            LoadRig.profile(arrival, LoadRig.halfReads(), LONG_TIMEOUT), r -> Reply.ok(MILLI));

    rig.driver().load().start();
    rig.runFor(20 * SECOND);

    int count = rig.invocations.size();
    assertThat(count).isCloseTo(10_000, within(300));
    double sum = 0;
    double squares = 0;
    for (int i = 1; i < count; i++) {
      double gap =
          rig.invocations.get(i).invokedNanos() - rig.invocations.get(i - 1).invokedNanos();
      sum += gap;
      squares += gap * gap;
    }
    double mean = sum / (count - 1);
    double deviation = StrictMath.sqrt(squares / (count - 1) - mean * mean);
    assertThat(deviation / mean).isCloseTo(1.0, within(0.05));
    assertThat(rig.invocations.stream().map(Invocation::session).distinct()).hasSize(7);
  }

  @Test
  void openLoopDoesNotSlowDownWithItsStore() {
    Arrival arrival = new Arrival.OpenLoop(500, 7);
    LoadRig rig =
        new LoadRig(LoadRig.profile(arrival, LoadRig.halfReads(), LONG_TIMEOUT), request -> null);

    rig.driver().load().start();
    rig.runFor(10 * SECOND);

    assertThat(rig.invocations.size()).isCloseTo(5_000, within(250));
    assertThat(rig.maxInFlight).isGreaterThan(400);
  }

  @Test
  void clientSuspendedBeforeItsStartBeginsOnResume() {
    Arrival arrival = new Arrival.OpenLoop(500, 7);
    LoadRig rig =
        new LoadRig(
            LoadRig.profile(arrival, LoadRig.halfReads(), LONG_TIMEOUT), r -> Reply.ok(MILLI));

    rig.driver().load().setSuspended(true);
    rig.driver().load().start();
    rig.runFor(5 * SECOND);
    int whileSuspended = rig.invocations.size();
    rig.driver().load().setSuspended(false);
    rig.runFor(5 * SECOND);

    assertThat(whileSuspended).isZero();
    assertThat(rig.invocations).hasSizeGreaterThan(2_000);
  }

  @Test
  void resumeDoesNotStartAStoppedOrUnstartedClient() {
    Arrival arrival = new Arrival.OpenLoop(500, 7);
    LoadRig rig =
        new LoadRig(
            LoadRig.profile(arrival, LoadRig.halfReads(), LONG_TIMEOUT), r -> Reply.ok(MILLI));

    rig.driver().load().setSuspended(false);
    rig.runFor(5 * SECOND);
    int early = rig.invocations.size();
    rig.driver().load().start();
    rig.driver().load().setSuspended(true);
    rig.driver().load().stop();
    rig.driver().load().setSuspended(false);
    rig.runFor(5 * SECOND);

    assertThat(early).isZero();
    assertThat(rig.invocations).isEmpty();
  }

  @Test
  void loadFactorMultipliesTheRateAndOneRestoresIt() {
    Arrival arrival = new Arrival.OpenLoop(200, 3);
    LoadRig rig =
        new LoadRig(
            LoadRig.profile(arrival, LoadRig.halfReads(), LONG_TIMEOUT), r -> Reply.ok(MILLI));
    rig.driver().load().start();

    rig.driver().load().scaleLoad(5);
    rig.runFor(5 * SECOND);
    int fast = rig.invocations.size();
    rig.driver().load().scaleLoad(1);
    rig.runFor(5 * SECOND);

    assertThat(fast).isCloseTo(5_000, within(250));
    assertThat(rig.invocations.size() - fast).isCloseTo(1_000, within(120));
  }

  @Test
  void aTinyLoadFactorLetsAClosedLoopWait() {
    Arrival arrival = new Arrival.ClosedLoop(1, 5 * MILLI, 5 * MILLI);
    LoadRig rig =
        new LoadRig(
            LoadRig.profile(arrival, LoadRig.halfReads(), LONG_TIMEOUT), r -> Reply.ok(MILLI));
    rig.driver().load().start();
    rig.runFor(SECOND);
    int before = rig.invocations.size();

    rig.driver().load().scaleLoad(1e-20);
    rig.runFor(SECOND);

    assertThat(before).isPositive();
    assertThat(rig.invocations.size() - before).isLessThanOrEqualTo(1); // which was already due
  }

  @Test
  void anExtremeTimeoutFactorLetsARequestWait() {
    Arrival arrival = new Arrival.ClosedLoop(1, 5 * MILLI, 0);
    LoadRig rig =
        new LoadRig(LoadRig.profile(arrival, LoadRig.halfReads(), LONG_TIMEOUT), request -> null);

    rig.driver().scaleTimeouts(1e12);
    rig.driver().load().start();
    rig.runFor(10 * SECOND);

    assertThat(rig.invocations).hasSize(1);
  }

  @Test
  void closedLoopHasAtMostOneOperationInFlightPerSession() {
    Arrival arrival = new Arrival.ClosedLoop(8, 5 * MILLI, 0);
    LoadRig rig =
        new LoadRig(
            LoadRig.profile(arrival, LoadRig.halfReads(), LONG_TIMEOUT),
            request -> request.id() % 10 == 0 ? null : Reply.ok(request.id() % 7 * MILLI));

    rig.driver().load().start();
    rig.runFor(30 * SECOND);

    assertThat(rig.maxInFlight).isEqualTo(8);
    assertThat(rig.invocations.size()).isGreaterThan(1_000);
  }

  @Test
  void closedLoopKeepsItsPace() {
    Arrival arrival = new Arrival.ClosedLoop(1, 0, 100 * MILLI);
    LoadRig rig =
        new LoadRig(
            LoadRig.profile(arrival, LoadRig.halfReads(), LONG_TIMEOUT), r -> Reply.ok(MILLI));

    rig.driver().load().start();
    rig.runFor(10 * SECOND);

    assertThat(rig.invocations.size()).isBetween(99, 101);
  }

  @Test
  void stoppedClientOnlyFinishesOperationsInFlight() {
    Arrival arrival = new Arrival.OpenLoop(1_000, 3);
    LoadRig rig =
        new LoadRig(
            LoadRig.profile(arrival, LoadRig.halfReads(), LONG_TIMEOUT),
            r -> Reply.ok(200 * MILLI));
    rig.driver().load().start();
    rig.runFor(SECOND);

    rig.driver().load().stop();
    int started = rig.invocations.size();
    rig.runFor(5 * SECOND);

    assertThat(rig.invocations).hasSize(started);
    assertThat(rig.completions).hasSize(started);
  }

  @Test
  void timeoutIsUnknownAndALateResponseIsRecordedSeparately() {
    Arrival arrival = new Arrival.ClosedLoop(1, 0, 0);
    RequestPolicy shortTimeout = LoadRig.withTimeout(50 * MILLI);
    LoadRig rig =
        new LoadRig(
            LoadRig.profile(arrival, LoadRig.halfReads(), shortTimeout),
            request -> request.id() == 1 ? Reply.ok(80 * MILLI) : null);

    rig.driver().load().start();
    rig.runFor(120 * MILLI);

    LoadRig.Entry first = rig.completions.get(0);
    assertThat(first.completion().outcome()).isEqualTo(Outcome.UNKNOWN);
    assertThat(first.completion().atNanos()).isEqualTo(50 * MILLI);
    assertThat(first.completion().error()).isEqualTo(Completion.TIMED_OUT);
    assertThat(rig.late).hasSize(1);
    assertThat(rig.late.get(0).invocation()).isSameAs(first.invocation());
    assertThat(rig.late.get(0).completion().atNanos()).isEqualTo(80 * MILLI);
  }

  @Test
  void observersSeeEachRetryBeforeCompletion() {
    RequestPolicy retrying = new RequestPolicy(50 * MILLI, 2, 10 * MILLI, 10, 0);
    Arrival arrival = new Arrival.ClosedLoop(1, 0, 0);
    LoadRig rig =
        new LoadRig(LoadRig.profile(arrival, LoadRig.halfReads(), retrying), request -> null);

    rig.driver().load().start();
    rig.runFor(170 * MILLI);

    assertThat(rig.retries).containsExactly("retry 1 of 0 at 60 ms", "retry 2 of 0 at 130 ms");
    assertThat(rig.completions).isEmpty();
  }

  @Test
  void refusalAfterAnUnansweredAttemptStaysUnknown() {
    Arrival arrival = new Arrival.ClosedLoop(1, 0, SECOND);
    RequestPolicy retrying = new RequestPolicy(50 * MILLI, 1, MILLI, 10, 0);
    LoadRig rig =
        new LoadRig(
            LoadRig.profile(arrival, LoadRig.halfReads(), retrying),
            request -> request.id() == 1 ? null : new Reply(MILLI, Outcome.FAILED, List.of()));

    rig.driver().load().start();
    rig.runFor(2 * SECOND);

    assertThat(rig.completions).isNotEmpty();
    assertThat(rig.completions.get(0).completion().outcome()).isEqualTo(Outcome.UNKNOWN);
  }

  @Test
  void everyWriteHasAUniqueValue() {
    Arrival arrival = new Arrival.OpenLoop(1_000, 3);
    LoadRig rig =
        new LoadRig(
            LoadRig.profile(arrival, LoadRig.halfReads(), LONG_TIMEOUT), r -> Reply.ok(MILLI));

    rig.driver().load().start();
    rig.runFor(10 * SECOND);

    Set<String> values = new HashSet<>();
    int writes = 0;
    for (Invocation invocation : rig.invocations) {
      if (invocation.operation() instanceof Operation.Put put) {
        writes++;
        values.add(put.value());
      }
    }
    assertThat(writes).isGreaterThan(4_000);
    assertThat(values).hasSize(writes);
  }

  @Test
  void retriedWriteKeepsItsOriginalContext() {
    Arrival arrival = new Arrival.OpenLoop(500, 1);
    OperationMix writes = LoadRig.readsAndWrites(Consistency.QUORUM, 0);
    RequestPolicy retrying = new RequestPolicy(100 * MILLI, 1, MILLI, 10, 0);
    Map<String, List<String>> contexts = new HashMap<>();
    LoadRig rig =
        new LoadRig(
            LoadRig.profile(arrival, writes, retrying),
            request -> {
              String value = ((Operation.Put) request.operation()).value();
              List<String> sentContexts = contexts.computeIfAbsent(value, v -> new ArrayList<>());
              sentContexts.add(request.context());
              boolean isLost = sentContexts.size() == 1 && request.id() % 3 == 0;
              String seen = "after-" + request.id();
              return isLost ? null : new Reply(MILLI, Outcome.OK, List.of(), seen);
            });

    rig.driver().load().start();
    rig.runFor(SECOND);

    List<List<String>> twice = contexts.values().stream().filter(c -> c.size() == 2).toList();
    assertThat(twice).hasSizeGreaterThan(50);
    assertThat(twice)
        .allSatisfy(sentContexts -> assertThat(sentContexts.get(1)).isEqualTo(sentContexts.get(0)));
  }
}
