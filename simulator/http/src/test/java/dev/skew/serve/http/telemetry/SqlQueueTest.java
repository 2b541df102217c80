package dev.skew.serve.http.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class SqlQueueTest {

  private final Deque<Runnable> started = new ArrayDeque<>();
  private final SqlQueue queue = new SqlQueue(started::add);

  @Test
  void aQueryWaitsOnlyForThoseOfItsSandbox() {
    CompletionStage<String> failing =
        queue.submit(
            "a",
            () -> {
              throw new IllegalStateException("failed");
            });
    CompletionStage<String> waiting = queue.submit("a", () -> "second");
    CompletionStage<String> other = queue.submit("b", () -> "other");
    assertThat(started).hasSize(2);

    started.removeLast().run();
    assertThat(other).isCompletedWithValue("other");
    assertThat(waiting).isNotDone();

    started.remove().run();
    started.remove().run();
    assertThat(failing).isCompletedExceptionally();
    assertThat(waiting).isCompletedWithValue("second");
  }

  @Test
  void aFullQueueRejectsQueriesUntilOneEnds() {
    for (int i = 0; i < SqlQueue.MAX_PENDING; i++) {
      assertThat(queue.submit("a", () -> 1)).isNotDone();
    }

    assertThatThrownBy(() -> queue.submit("a", () -> 1))
        .hasMessage("the sandbox has 16 unfinished SQL queries; wait for their results");
    started.remove().run();
    assertThat(queue.submit("a", () -> 1)).isNotDone();
  }
}
