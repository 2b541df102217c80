package dev.skew.serve.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.map.trial.RemoteRuns;
import dev.skew.testkit.Poll;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each host stands for a server with one thread. */
@Timeout(120)
class SharedRunsTest {
  private final ActorTestKit kit = ActorTestKit.create();
  private final ExecutorService pool = Executors.newCachedThreadPool();

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
    pool.shutdownNow();
  }

  @Test
  void everyServerWorksAndLargeAnswersArriveIntact() {
    Set<String> busy = ConcurrentHashMap.newKeySet();
    Function<String, RunPlanner> planner =
        server ->
            (job, isOver) ->
                order -> {
                  busy.add(server);

                  return Optional.of(answerTo(order));
                };
    var unused = host(planner.apply("peer"));

    RunPlanner own = planner.apply("owner");

    try (SharedRuns runs = host(own).share("tuning a", own, () -> false)) {
      Poll.until(
          () -> {
            runs.workers(2, OptionalInt.empty())
                .forEach(
                    orders(12),
                    runs::run,
                    (order, answer) -> assertThat(answer.orElseThrow()).isEqualTo(answerTo(order)));
            return busy.size() == 2;
          });
    }
  }

  @Test
  void theTuningAndItsWorkerShareTheThreadsOfTheirServer() {
    AtomicInteger computing = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    RemoteRuns compute =
        order -> {
          most.accumulateAndGet(computing.incrementAndGet(), Math::max);
          LockSupport.parkNanos(5_000_000);
          computing.decrementAndGet();
          return Optional.of(order);
        };
    RunPlanner own = (job, isOver) -> compute;

    try (SharedRuns runs = host(own).share("tuning a", own, () -> false)) {
      runs.workers(3, OptionalInt.empty())
          .forEach(
              orders(12),
              order -> runs.run(order).flatMap(compute::run),
              (order, answer) -> assertThat(answer).isPresent());
    }

    assertThat(most).hasValue(1);
  }

  @Test
  void aFailureLeavesTheRunToTheTuning() {
    RunPlanner failsToPlan =
        (job, isOver) -> {
          throw new IllegalStateException("no plan");
        };
    RunPlanner failsToRun =
        (job, isOver) ->
            order -> {
              throw new IllegalStateException("no run");
            };
    WorkerHost host = host(failsToPlan);

    for (RunPlanner own : List.of(failsToPlan, failsToRun)) {
      try (SharedRuns runs = host.share("tuning a", own, () -> false)) {
        assertThat(runOne(runs)).isEmpty();
      }
    }
  }

  @Test
  void aStoppedTuningEndsItsRunsInsteadOfWaitingForThem() {
    AtomicBoolean hasStarted = new AtomicBoolean();
    RunPlanner endless =
        (job, isOver) ->
            order -> {
              hasStarted.set(true);
              Poll.until(isOver::getAsBoolean);
              return Optional.of(order);
            };

    try (SharedRuns runs = host(endless).share("tuning a", endless, hasStarted::get)) {
      assertThat(runOne(runs)).isEmpty();
    }
  }

  private WorkerHost host(RunPlanner planner) {
    return new WorkerHost(kit.system(), new ComputeThreads(pool, 1), planner);
  }

  private static Optional<byte[]> runOne(SharedRuns runs) {
    return runs.workers(1, OptionalInt.empty()).run(() -> runs.run(new byte[] {1}));
  }

  private static List<byte[]> orders(int count) {
    return IntStream.range(0, count).mapToObj(i -> new byte[] {(byte) i}).toList();
  }

  private static byte[] answerTo(byte[] order) {
    byte[] answer = new byte[300_000];
    new Random(order[0]).nextBytes(answer);
    return answer;
  }
}
