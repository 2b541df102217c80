package dev.skew.runs.parallel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class WorkersTest {

  @Test
  void resultsArriveInOrderAlthoughTasksFinishInReverse() {
    Deque<Runnable> held = new ArrayDeque<>();
    Executor reversing =
        task -> {
          held.push(task);
          if (held.size() == 3) {
            held.forEach(Runnable::run);
          }
        };
    List<Integer> finished = new ArrayList<>();
    List<Integer> delivered = new ArrayList<>();

    new Workers(reversing, 3)
        .forEach(
            List.of(1, 2, 3),
            input -> {
              finished.add(input);
              return 10 * input;
            },
            (input, result) -> delivered.add(result));

    assertThat(finished).containsExactly(3, 2, 1);
    assertThat(delivered).containsExactly(10, 20, 30);
  }

  @Test
  void nothingFurtherStartsOnceTheCallerHasEnough() {
    List<Integer> started = new ArrayList<>();

    new Workers(Runnable::run, 2)
        .forEachWhile(List.of(1, 2, 3, 4, 5), started::add, (input, result) -> input < 2);

    assertThat(started).containsExactly(1, 2, 3);
  }

  @Test
  void aFailureReachesTheCallerAndNothingBeyondTheWindowStarts() {
    AtomicInteger started = new AtomicInteger();
    Supplier<Integer> failing =
        () -> {
          throw new IllegalStateException("task " + started.incrementAndGet());
        };

    assertThatThrownBy(() -> new Workers(Runnable::run, 2).runAll(Collections.nCopies(5, failing)))
        .hasMessage("task 1");
    assertThat(started).hasValue(2);
  }
}
