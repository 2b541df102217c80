package dev.skew.serve.incident;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.skew.incidents.analysis.Work;
import dev.skew.incidents.document.Documents;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.serve.incident.IncidentStore.Analysis;
import dev.skew.serve.job.Jobs;
import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalException;
import dev.skew.serve.journal.JournalSchema;
import dev.skew.serve.journal.JournalSettings;
import dev.skew.serve.journal.JournalUnavailableException;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.MemoryBudget;
import dev.skew.testkit.Poll;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class AnalysisQueueIT {

  private static final AnalysisKind KIND = AnalysisKind.REPLAY;
  private static final String INTERRUPTED =
      "the server stopped during the simulation; run it again";

  private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.load());
  private final CompletableFuture<Object> result = new CompletableFuture<>();
  private final Work<?> waiting = new Work<>(1, runner -> result.join());
  private IncidentStore store;
  private AnalysisQueue queue;

  @BeforeEach
  void start(@TempDir Path directory) throws JournalException {
    JournalSettings journal = JournalSettings.file(directory);
    JournalSchema.prepare(journal);
    store = new IncidentStore(new Database(journal), Clock.systemUTC());
    queue = newServer();
  }

  @AfterEach
  void stop() {
    result.complete(0);
    kit.shutdownTestKit();
    // A write in progress outlives the actor system, and would recreate the deleted journal.
    Poll.until(() -> !isWriting());
  }

  private boolean isWriting() {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(thread -> thread.getKey().getName().startsWith(kit.system().name()))
        .flatMap(thread -> Stream.of(thread.getValue()))
        .anyMatch(frame -> frame.getClassName().startsWith(AnalysisQueue.class.getName()));
  }

  @Test
  void anAnalysisOfAnEarlierProcessOrReleaseHasFailed() {
    queue.submit("a", 1, KIND, waiting);
    store.start("b", KIND, "2c1f0b6e-0000-4000-8000-000000000000", 1);

    assertThat(queue.find("a", KIND).map(Analysis::state)).contains(IncidentStore.RUNNING);
    assertThat(newServer().find("a", KIND).map(Analysis::body)).contains(INTERRUPTED);
    assertThat(queue.find("b", KIND).map(Analysis::body)).contains(INTERRUPTED);
  }

  @Test
  void aShutdownStoresTheFailure() {
    queue.submit("a", 1, KIND, waiting);

    CoordinatedShutdown.get(kit.system()).runAll(CoordinatedShutdown.unknownReason());

    assertThat(awaitEnd("a").body()).isEqualTo(INTERRUPTED);
  }

  @Test
  void aShutdownDuringTheWriteOfTheResultKeepsTheResult() {
    CompletableFuture<Boolean> writing = new CompletableFuture<>();
    // The store reads the clock just before it writes. This holds up the first write of a result.
    InstantSource clock =
        () -> {
          boolean isResult =
              StackWalker.getInstance()
                  .walk(
                      frames ->
                          frames.anyMatch(frame -> frame.getMethodName().equals("storeResult")));
          if (isResult && writing.complete(true)) {
            result.join();
          }
          return Instant.EPOCH;
        };
    store = new IncidentStore(store.database(), clock.withZone(ZoneOffset.UTC));
    newServer().submit("a", 1, KIND, new Work<>(1, runner -> 7));
    writing.join();

    CoordinatedShutdown.get(kit.system()).runAll(CoordinatedShutdown.unknownReason());

    assertThat(awaitEnd("a").body()).isEqualTo("7");
  }

  @Test
  void aStartThatCommitsButReportsAnOutageFailsTheAnalysis() {
    // FAIL reports an error without undoing the insert.
    store
        .database()
        .update(
            "CREATE TRIGGER outage AFTER INSERT ON incident_analysis"
                + " BEGIN SELECT RAISE(FAIL, 'connection lost'); END");

    assertThatThrownBy(() -> queue.submit("a", 1, KIND, waiting))
        .isInstanceOf(JournalUnavailableException.class);

    Analysis analysis = awaitEnd("a");
    assertThat(analysis.state()).isEqualTo(IncidentStore.FAILED);
    assertThat(analysis.body()).isEqualTo("the journal is unavailable; try again later");
  }

  @Test
  void aFullQueueRejectsAnAnalysisUntilOthersEnd() {
    for (int i = 0; i < 16; i++) {
      queue.submit("a" + i, 1, KIND, waiting);
    }
    assertThatThrownBy(() -> queue.submit("b", 1, KIND, waiting))
        .hasMessage("16 incident analyses are running or queued; try again later");

    result.complete(7);
    awaitEnd("a15");
    queue.submit("b", 1, KIND, waiting);

    assertThat(awaitEnd("b").body()).isEqualTo("7");
  }

  @Test
  void anErrorFailsTheAnalysis() {
    Work<?> overflowing =
        new Work<>(
            1,
            runner -> {
              throw new StackOverflowError();
            });

    queue.submit("a", 1, KIND, overflowing);

    assertThat(awaitEnd("a").body()).startsWith("internal error; see the server log");
  }

  @Test
  void aFitOfAnEarlierRevisionIsNotStored() {
    Thread test = Thread.currentThread();
    Incidents incidents =
        new Incidents(
            new Jobs(kit.system(), store.database()),
            store.database(),
            runner(),
            ConfigFactory.parseString("incidents = 1, incident-time = 1m"),
            text -> {
              if (!Thread.currentThread().equals(test)) {
                result.join();
              }
              return TestScenarios.read(text);
            },
            any -> Optional.empty());
    var files =
        List.of(
            IncidentUploadsTest.sheet("a.csv", 0, 20), IncidentUploadsTest.sheet("b.csv", 20, 900));
    String id =
        incidents
            .create(
                Documents.read(JsonText.of(Map.of("metricsFiles", files)), IncidentSource.class))
            .id();

    incidents.fit(id, 1);
    incidents.answer(id, Map.of("affected", "orders"));
    result.complete(0);

    Poll.until(() -> !incidents.status(id, AnalysisKind.FIT).contains(IncidentStore.RUNNING));
    assertThat(incidents.status(id, AnalysisKind.FIT)).contains("changed during the fit");
    assertThat(store.revision(id)).contains(2);
  }

  private BudgetedRunner runner() {
    return new BudgetedRunner(
        MemoryBudget.of(kit.system().settings().config().getConfig("skew.limits")));
  }

  private AnalysisQueue newServer() {
    return new AnalysisQueue(
        new Jobs(kit.system(), store.database()), store, runner(), Duration.ofMinutes(1));
  }

  private Analysis awaitEnd(String incident) {
    while (true) {
      Analysis analysis = store.analysis(incident, KIND).orElseThrow();
      if (!analysis.state().equals(IncidentStore.RUNNING)) {
        return analysis;
      }
      LockSupport.parkNanos(10_000_000);
    }
  }
}
