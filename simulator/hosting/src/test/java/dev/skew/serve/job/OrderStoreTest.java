package dev.skew.serve.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalException;
import dev.skew.serve.journal.JournalSchema;
import dev.skew.serve.journal.JournalSettings;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OrderStoreTest {
  @Test
  void oneServerTakesOverAnUnfinishedJobThatHasAnOrderAndNoObstacle(@TempDir Path directory)
      throws JournalException {
    JournalSettings journal = JournalSettings.file(directory);
    JournalSchema.prepare(journal);
    JobStore jobs = new JobStore(new Database(journal), Clock.systemUTC());
    OrderStore orders = new OrderStore(jobs.database());
    jobs.create("of a release", "lost");
    for (String job : List.of("running", "finished", "with history")) {
      jobs.create(job, "lost");
      orders.putOrder(job, "{}");
    }
    jobs.finish("finished", List.of(JobStore.Row.of(JobStore.Resource.STATUS, "done")));
    orders.putObstacle("with history", "its history is never stored");
    OrderStore.Unfinished running = new OrderStore.Unfinished("running", "lost", 0);

    assertThat(orders.resumable()).containsExactly(running);
    assertThat(orders.takeOver(running, "first")).isTrue();
    assertThat(orders.takeOver(running, "second")).isFalse();
    assertThat(orders.resumable())
        .containsExactly(new OrderStore.Unfinished("running", "first", 1));
    assertThat(
            jobs.find("finished", JobStore.Query.of(JobStore.Resource.STATUS)).orElseThrow().body())
        .contains("done");
  }
}
