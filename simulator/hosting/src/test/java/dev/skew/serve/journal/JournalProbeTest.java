package dev.skew.serve.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.telemetry.Exporter;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalProbeTest {

  @Test
  void aSlowSizeQueryDoesNotDelayChecks(@TempDir Path data) throws Exception {
    JournalSettings journal = JournalSettings.file(data);
    JournalSchema.prepare(journal);
    Deque<Runnable> work = new ArrayDeque<>();
    JournalProbe probe = new JournalProbe(journal, work::add);
    CompletableFuture<Exporter> metrics = probe.metrics().toCompletableFuture();
    work.remove().run();
    Runnable sizeQuery = work.remove();

    CompletableFuture<JournalProbe.Result> check = probe.check().toCompletableFuture();
    work.remove().run();

    assertThat(check).isCompletedWithValueMatching(JournalProbe.Result::isWritable);
    assertThat(work).isEmpty();
    sizeQuery.run();
    assertThat(metrics).isCompleted();
  }
}
