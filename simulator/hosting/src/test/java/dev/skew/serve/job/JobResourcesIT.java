package dev.skew.serve.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.typesafe.config.ConfigFactory;
import dev.skew.runs.job.RunCache;
import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalSettings;
import dev.skew.serve.sandbox.MemoryBudget;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class JobResourcesIT {
  @Test
  void workThatOutlivesTheServerNeitherWritesNorFails(@TempDir Path directory) {
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "stopping",
            ConfigFactory.parseMap(Map.of("skew.journal.folder", directory.toString()))
                .withFallback(ConfigFactory.load()));
    Jobs jobs = new Jobs(system, new Database(JournalSettings.file(directory)));
    MemoryBudget budget = MemoryBudget.of(system.settings().config().getConfig("skew.limits"));
    RunCache cache = new JobResources(system, jobs, budget).openCache();
    cache.write("early", new byte[] {1});

    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
    cache.write("late", new byte[] {2});

    assertThat(cache.read("early")).isPresent();
    assertThat(cache.read("late")).isEmpty();
    assertThatCode(() -> jobs.schedule(Duration.ofSeconds(1), () -> {})).doesNotThrowAnyException();
  }
}
