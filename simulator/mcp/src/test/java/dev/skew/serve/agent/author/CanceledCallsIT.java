package dev.skew.serve.agent.author;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.job.JobContext;
import dev.skew.runs.job.JobObserver;
import dev.skew.runs.job.MemoryLimit;
import dev.skew.runs.job.RunCache;
import dev.skew.runs.parallel.Workers;
import dev.skew.serve.agent.ToolCalls;
import dev.skew.setup.DraftRequest;
import dev.skew.setup.source.Source;
import dev.skew.training.exam.Refusal;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class CanceledCallsIT {
  private final AtomicInteger started = new AtomicInteger();
  private final AtomicInteger finished = new AtomicInteger();

  private static final class Silent implements JobObserver {
    @Override
    public void note(Object message) {}

    @Override
    public void warn(Object message) {}
  }

  @Test
  void aCanceledMapAbandonsItsRunAndStartsNoOther(@TempDir Path repository)
      throws IOException, Refusal {
    AuthorTools tools = toolsFor(withSystem(repository), repository);
    ToolCalls.call(tools, "draft", Map.of());
    started.set(0);
    finished.set(0);
    Map<String, Object> arguments = Map.of("until", "losses", "seconds", 600, "page", 1);

    assertThatThrownBy(() -> ToolCalls.call(tools, "map", arguments, () -> started.get() > 0))
        .hasMessage("The call was canceled.");

    assertThat(started).hasValue(1);
    assertThat(finished).hasValue(0);
  }

  @Test
  void aCanceledDraftAbandonsItsRunAndWritesNothing(@TempDir Path repository) throws IOException {
    AuthorTools tools = toolsFor(withSystem(repository), repository);

    assertThatThrownBy(() -> ToolCalls.call(tools, "draft", Map.of(), () -> started.get() > 0))
        .hasMessage("The call was canceled.");

    assertThat(finished).hasValue(0);
    assertThat(repository.resolve("skew")).doesNotExist();
  }

  @Test
  void aDraftThatIsCanceledAfterItsRunWritesNothing(@TempDir Path repository) throws IOException {
    AuthorTools tools = toolsFor(withSystem(repository), repository);

    assertThatThrownBy(() -> ToolCalls.call(tools, "draft", Map.of(), () -> finished.get() > 0))
        .hasMessage("The call was canceled.");

    assertThat(repository.resolve("skew")).doesNotExist();
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aCanceledAuditDoesNotHoldUpTheNextCall(@TempDir Path repository) throws Exception {
    Path pipe = repository.resolve("rules.yml");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    AuthorTools tools = toolsFor(pipe, repository);
    AtomicInteger checks = new AtomicInteger();
    // The audit waits for the text of its file as long as this end of the pipe is open.
    RandomAccessFile silentWriter = new RandomAccessFile(pipe.toFile(), "rw");
    try {
      assertThatThrownBy(
              () -> ToolCalls.call(tools, "audit", Map.of(), () -> checks.incrementAndGet() > 10))
          .hasMessage("The call was canceled.");

      assertThat(ToolCalls.call(tools, "system_guide", Map.of())).isNotEmpty();
    } finally {
      silentWriter.close();
    }
  }

  @Test
  void anAuditOnItsOwnThreadStillExplainsBadInput(@TempDir Path repository) {
    assertThatThrownBy(() -> ToolCalls.call(toolsFor(repository, repository), "audit", Map.of()))
        .isInstanceOf(Refusal.class)
        .hasMessageContaining("found no rules");
  }

  private static Path withSystem(Path repository) throws IOException {
    Files.writeString(
        repository.resolve("compose.yaml"), "services: { web: { build: ., ports: ['80:80'] } }");
    Files.writeString(
        repository.resolve("rules.yml"),
        "groups: [{name: a, rules: [{alert: Down, expr: up == 0}]}]");
    return repository;
  }

  private AuthorTools toolsFor(Path source, Path repository) {
    SimulationRunner counting =
        (request, listener) -> {
          started.incrementAndGet();
          Report report = new Simulation().run(request, listener);
          finished.incrementAndGet();
          return report;
        };
    DraftRequest inputs =
        new DraftRequest(
            List.of(new Source.Local(source)),
            Optional.empty(),
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.of(repository.resolve("skew")));
    JobContext jobs =
        new JobContext(counting, Workers.CALLER, MemoryLimit.ofHeap(), Instant.EPOCH, new Silent());
    return new AuthorTools(() -> 0, Optional.of(new TeamSystem(inputs, jobs, RunCache.NONE)));
  }
}
