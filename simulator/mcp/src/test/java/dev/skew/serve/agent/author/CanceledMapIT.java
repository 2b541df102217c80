package dev.skew.serve.agent.author;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.job.JobContext;
import dev.skew.runs.job.JobObserver;
import dev.skew.runs.job.MemoryLimit;
import dev.skew.runs.job.RunCache;
import dev.skew.runs.parallel.Workers;
import dev.skew.setup.DraftRequest;
import dev.skew.setup.source.Source;
import dev.skew.training.exam.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CanceledMapIT {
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
    Files.writeString(
        repository.resolve("compose.yaml"), "services: { web: { build: ., ports: ['80:80'] } }");
    Files.writeString(
        repository.resolve("rules.yml"),
        "groups: [{name: a, rules: [{alert: Down, expr: up == 0}]}]");
    AuthorTools tools = new AuthorTools(() -> 0, Optional.of(systemIn(repository)));
    tools.call("draft", JsonText.parse("{}"));
    started.set(0);
    finished.set(0);
    JsonNode arguments = JsonText.parse("{\"until\": \"losses\", \"seconds\": 600, \"page\": 1}");

    assertThatThrownBy(() -> tools.call("map", arguments, () -> started.get() > 0))
        .hasMessage("The call was canceled.");

    assertThat(started).hasValue(1);
    assertThat(finished).hasValue(0);
  }

  private TeamSystem systemIn(Path repository) {
    SimulationRunner counting =
        (request, listener) -> {
          started.incrementAndGet();
          Report report = new Simulation().run(request, listener);
          finished.incrementAndGet();
          return report;
        };
    DraftRequest inputs =
        new DraftRequest(
            List.of(new Source.Local(repository)),
            Optional.empty(),
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.of(repository.resolve("skew")));
    JobContext jobs =
        new JobContext(counting, Workers.CALLER, MemoryLimit.ofHeap(), Instant.EPOCH, new Silent());
    return new TeamSystem(inputs, jobs, RunCache.NONE);
  }
}
