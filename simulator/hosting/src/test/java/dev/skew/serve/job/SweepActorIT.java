package dev.skew.serve.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.skew.rehearse.simulation.Criterion.Judgement;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.Report.Scope;
import dev.skew.runs.result.SeedOutcome;
import dev.skew.serve.job.JobStore.Query;
import dev.skew.serve.job.JobStore.Resource;
import dev.skew.serve.job.JobStore.Row;
import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalSchema;
import dev.skew.serve.journal.JournalSettings;
import dev.skew.serve.journal.PostgresServer;
import dev.skew.serve.sandbox.MonitoringFiles;
import dev.skew.serve.sandbox.MonitoringNotes;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class SweepActorIT {
  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString(
                  """
              pekko.actor.serialization-bindings."dev.skew.serve.sandbox.PeerMessage" = jackson-cbor
              pekko.actor.testkit.typed.timefactor = 10
              """)
              .withFallback(ConfigFactory.load()));

  private static final Query RUNS = new Query(Resource.RUNS, false, 0, 100);

  private final TestProbe<SweepWorker.Command> worker = KIT.createTestProbe();
  private final TestProbe<JobReply> client = KIT.createTestProbe();

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void aWorkerThatOffersItselfTwiceLosesNoSeed() {
    ActorRef<JobCommand> sweep = spawn(1, 2);

    sweep.tell(new SweepCoordinator.Idle(worker.ref()));
    sweep.tell(new SweepCoordinator.Idle(worker.ref()));
    runSeed();
    runSeed();

    assertThat(runs(sweep)).isEqualTo(new JobReply(true, "1\n2\n"));
  }

  @Test
  void theSeedOfALostWorkerGoesToAnIdleOne() {
    ActorRef<JobCommand> sweep = spawn(1, 1);
    TestProbe<SweepWorker.Command> lost = KIT.createTestProbe();
    sweep.tell(new SweepCoordinator.Idle(lost.ref()));
    sweep.tell(new SweepCoordinator.Idle(worker.ref()));

    lost.stop();
    runSeed();

    assertThat(runs(sweep)).isEqualTo(new JobReply(true, "1\n"));
  }

  @Test
  void aCanceledSweepHasASummaryOnceItIsOverButNoVerdict() {
    ActorRef<JobCommand> sweep = spawn(1, 2);
    sweep.tell(new SweepCoordinator.Idle(worker.ref()));

    sweep.tell(new JobCommand.Cancel(client.ref()));
    assertThat(client.receiveMessage().body()).doesNotContain("summary");
    runSeed();
    sweep.tell(new JobCommand.Read(Query.of(Resource.STATUS), client.ref()));

    assertThat(client.receiveMessage().body())
        .contains("\"interrupted\":true", "\"metIn\":0", "\"verdict\":null");
  }

  @Test
  void anInternalErrorEndsTheSweepWithoutAVerdict() {
    ActorRef<JobCommand> sweep = spawn(1, 2);
    sweep.tell(new SweepCoordinator.Idle(worker.ref()));

    sweep.tell(new SweepCoordinator.Failed(worker.ref(), null));

    sweep.tell(new JobCommand.Read(Query.of(Resource.STATUS), client.ref()));
    assertThat(client.receiveMessage().body())
        .contains("\"over\":true", "seed 1 stopped with an internal error", "\"verdict\":null");
  }

  @Test
  void aWorkerOutlivesARunThatThrows() {
    // In the shared actor system, this worker would take the seeds of the other tests.
    ActorTestKit kit = ActorTestKit.create(KIT.system().settings().config());
    try {
      ActorRef<SweepWorker.Command> real = kit.spawn(SweepWorker.create());
      TestProbe<JobCommand> sweep = kit.createTestProbe();

      for (long seed = 1; seed <= 2; seed++) {
        real.tell(new SweepWorker.Work(new Workload("empty", "", 1), 1, seed, sweep.ref()));

        sweep.expectMessage(new SweepCoordinator.Failed(real, null));
      }
    } finally {
      kit.shutdownTestKit();
    }
  }

  @Test
  void theLargestSeedDoesNotOverflow() {
    ActorRef<JobCommand> sweep = spawn(Long.MAX_VALUE, Long.MAX_VALUE);

    sweep.tell(new SweepCoordinator.Idle(worker.ref()));
    runSeed();

    assertThat(runs(sweep)).isEqualTo(new JobReply(true, Long.MAX_VALUE + "\n"));
  }

  @Test
  void requestsAndRepliesCanBeSentToOtherServers() {
    for (Object message :
        List.of(
            new JobCommand.Read(new Query(Resource.RUNS, true, 3, 4), client.ref()),
            new JobReply(true, "{}"),
            new SweepCoordinator.Done(worker.ref(), passed(1)),
            new SweepCoordinator.Failed(worker.ref(), null),
            new SweepWorker.Work(
                new Workload("a", "b", 1, MonitoringFiles.NONE, "c", 5L), 1, 2, spawn(1, 1)))) {
      assertThat(KIT.serializationTestKit().verifySerialization(message, false)).isEqualTo(message);
    }
  }

  @Test
  void aResultIsStoredAfterADatabaseOutage(@TempDir Path directory) throws Exception {
    try (PostgresServer database = PostgresServer.startIn(directory)) {
      JournalSettings journal =
          JournalSettings.postgres(
              database.url("postgres"), PostgresServer.USER, PostgresServer.PASSWORD);
      JournalSchema.prepare(journal);
      Jobs jobs = new Jobs(KIT.system(), new Database(journal));
      Sweeps sweeps = new Sweeps(KIT.system(), jobs, 0);
      CompletableFuture<List<Row>> result = new CompletableFuture<>();
      jobs.start("sweep a", result, SweepCoordinator.create(order(1, 1), result::complete))
          .toCompletableFuture()
          .join()
          .tell(new SweepCoordinator.Idle(worker.ref()));

      database.crash();
      assertThat(outcome(sweeps.progress("a"))).contains("\"over\":false");
      SweepSpec spec =
          new SweepSpec("b", List.of(new Workload("b", "", 1)), 1, 1, null, MonitoringNotes.NONE);
      assertThat(outcome(sweeps.start(spec))).startsWith("the job was not started");
      runSeed();
      assertThat(outcome(sweeps.progress("a")))
          .isEqualTo("the journal is unavailable; try again later");
      database.start();

      assertThat(outcome(sweeps.progress("a"))).contains("\"over\":true");
      Sweeps restarted = new Sweeps(KIT.system(), new Jobs(KIT.system(), new Database(journal)), 0);
      assertThat(outcome(restarted.runs("a", false, 0, 100))).isEqualTo("1\n");
    }
  }

  private static String outcome(CompletionStage<?> call) {
    try {
      return String.valueOf(call.toCompletableFuture().join());
    } catch (CompletionException e) {
      return String.valueOf(Objects.requireNonNull(e.getCause()).getMessage());
    }
  }

  private static SweepSpec order(long first, long last) {
    return new SweepSpec(
        "a", List.of(new Workload("a", "", 1)), first, last, null, MonitoringNotes.NONE);
  }

  private static ActorRef<JobCommand> spawn(long first, long last) {
    return KIT.spawn(SweepCoordinator.create(order(first, last), rows -> {}));
  }

  private void runSeed() {
    SweepWorker.Work work = worker.expectMessageClass(SweepWorker.Work.class);
    work.replyTo().tell(new SweepCoordinator.Done(worker.ref(), passed(work.seed())));
  }

  /** A run that misses its {@code some-seed} expectation. */
  private static SeedRun passed(long seed) {
    SeedOutcome outcome =
        new SeedOutcome(
            seed,
            Report.Verdict.PASSED,
            List.of(new ExpectationResult("a split brain", false, "was 0", Scope.SOME_SEED)),
            List.of(),
            List.of(new SeedOutcome.JudgedCriterion("recovery", "Recovery", Judgement.MET)),
            List.of(),
            List.of(),
            List.of("no history"));
    return new SeedRun(outcome, seed + "\n", null);
  }

  private JobReply runs(ActorRef<JobCommand> sweep) {
    sweep.tell(new JobCommand.Read(RUNS, client.ref()));
    return client.receiveMessage();
  }
}
