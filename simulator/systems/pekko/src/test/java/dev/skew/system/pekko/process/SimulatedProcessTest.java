package dev.skew.system.pekko.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SimulatedProcessTest {

  private final FakeHost host = new FakeHost();
  private final SimulatedProcess process = processWith(1);
  private final List<String> ran = new ArrayList<>();

  private SimulatedProcess processWith(long seed) {
    return new SimulatedProcess(host, getClass().getClassLoader(), new Seed(seed));
  }

  private void step(Runnable input) {
    process.step(input, () -> {});
  }

  @Test
  void theSeedDecidesTheOrderOfReadyTasks() {
    assertThat(orderWith(1)).hasSize(10).isEqualTo(orderWith(1)).isNotEqualTo(orderWith(2));
  }

  private List<Integer> orderWith(long seed) {
    SimulatedProcess own = processWith(seed);
    List<Integer> order = new ArrayList<>();
    own.step(() -> IntStream.range(0, 10).forEach(i -> own.execute(() -> order.add(i))), () -> {});
    return order;
  }

  @Test
  void timersFireInOrderUnlessTheyAreCanceled() {
    step(
        () -> {
          process.scheduleAfter(30, () -> ran.add("late"));
          process.scheduleAfter(20, () -> ran.add("first"));
          process.scheduleAfter(20, () -> ran.add("second"));
          process.scheduleAfter(10, () -> ran.add("canceled")).cancel();
        });

    host.nowNanos = 20;
    process.onWakeUp();
    step(() -> {});

    assertThat(ran).containsExactly("first", "second");
    assertThat(host.wakeUps).containsExactly(20L, 30L);
  }

  @Test
  void aWaitingTaskRunsWhatItHasCausedBeforeOlderTasks() {
    step(
        () -> {
          process.scheduleAfter(0, () -> process.execute(() -> ran.add("older")));
          process.scheduleAfter(
              0,
              () -> {
                process.execute(() -> process.execute(() -> ran.add("answer")));
                assertThat(process.runUntil(() -> ran.contains("answer"))).isTrue();
                ran.add("resumed");
              });
        });

    assertThat(ran).containsExactly("answer", "resumed", "older");
  }

  @Test
  void aWaitThatNoTaskEndsIsGivenUp() {
    step(() -> ran.add("ended: " + process.runUntil(() -> false)));

    assertThat(ran).containsExactly("ended: false");
  }

  @Test
  void aTaskThatAlwaysCausesAnotherStopsTheRun() {
    assertThatThrownBy(() -> step(this::spin)).hasMessageContaining("2,000,000 tasks in a row");
  }

  @Test
  void suchATaskAlsoEndsAWait() {
    Runnable waiting =
        () -> {
          spin();
          process.runUntil(() -> false);
        };

    assertThatThrownBy(() -> step(waiting)).hasMessageContaining("2,000,000 tasks in a row");
  }

  @Test
  void aStackOverflowEndsTheProcess() {
    step(
        () -> {
          throw new StackOverflowError();
        });

    assertThat(process.hasExited()).isTrue();
  }

  private void spin() {
    process.execute(this::spin);
  }

  @Test
  void aHazardStopsTheRunEvenIfTheCodeCatchesIt() {
    assertThatThrownBy(() -> step(() -> process.stop(Hazard.BLOCKING.at("Thread.sleep"))))
        .hasMessageContaining("blocks its thread (Thread.sleep)");
  }

  @Test
  void aTaskFromAnotherThreadStopsTheNextStep() {
    assertThatThrownBy(() -> CompletableFuture.runAsync(() -> process.execute(() -> {})).join())
        .hasCauseInstanceOf(NodeCodeException.class);

    assertThatThrownBy(() -> step(() -> {})).hasMessageContaining("uses another thread");
  }

  @Test
  void anUncaughtExceptionIsLoggedAsInAThreadPool() {
    step(
        () -> {
          process.execute(() -> ran.add("other"));
          throw new IllegalStateException("broken");
        });

    assertThat(ran).containsExactly("other");
    assertThat(host.lines).singleElement().asString().contains("ERROR", "broken");
  }
}
