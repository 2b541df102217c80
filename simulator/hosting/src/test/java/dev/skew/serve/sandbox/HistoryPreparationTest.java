package dev.skew.serve.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.sandbox.RunProtocol.Command;
import dev.skew.serve.sandbox.SandboxException.Kind;
import dev.skew.testkit.Poll;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HistoryPreparationTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final String SCENARIO =
      """
      name: small
      duration: 1m
      history: 10m
      topology:
        nodes:
          - { role: etcd, count: 1 }
      """;

  private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.load());
  private final TestProbe<SandboxProtocol.Command> entity = kit.createTestProbe();

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private ActorRef<Command> start(Function<RunRequest, SandboxRun> factory) throws Exception {
    RunRequest request = RunRequest.of(ScenarioReader.read("s.yaml", SCENARIO, Model.DEFAULT), 1);
    SandboxState stored =
        SandboxState.NONE.with(
            new SandboxEvent.Created(
                SandboxEntityIT.definition(SCENARIO), Pace.running(1), InheritedHistory.NONE));
    RunSetup setup =
        new RunSetup(
            () -> request,
            (wanted, checkpoints) -> factory.apply(wanted),
            stored,
            entity.ref(),
            new SandboxStatus(),
            run -> {});
    return kit.spawn(
        SandboxRunActor.create(setup, new MemoryBudget(1 << 30, 1 << 30), Clock.systemUTC()));
  }

  @Test
  void aFailureToBuildTheRunIsReportedWithItsReason() throws Exception {
    SandboxException failure = new SandboxException(Kind.BROKEN, "cannot be built");

    ActorRef<Command> actor =
        start(
            request -> {
              throw failure;
            });

    entity.expectMessage(TIMEOUT, new SandboxProtocol.Failed(actor, failure));
  }

  @Test
  void buildingDoesNotBlockTheActorAndARunThatComesTooLateIsClosed() throws Exception {
    CompletableFuture<EventFeed> feed = new CompletableFuture<>();
    CompletableFuture<Void> release = new CompletableFuture<>();
    ActorRef<Command> actor =
        start(
            request -> {
              SandboxRun run =
                  new SandboxRun(
                      request,
                      List.of(),
                      MonitoringSetup.of(List.of()),
                      List.of(),
                      0,
                      checkpoint -> {});
              feed.complete(run.feed());
              release.join();
              return run;
            });

    EventFeed events;
    try {
      events = feed.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      actor.tell(RunProtocol.Stop.STOP);
      kit.createTestProbe().expectTerminated(actor, TIMEOUT);
      assertThat(hasEnded(events)).isFalse();
    } finally {
      release.complete(null);
    }

    Poll.until(() -> hasEnded(events));
  }

  private static boolean hasEnded(EventFeed feed) {
    return feed.after(EventFeed.Position.START, true, Integer.MAX_VALUE).isLast();
  }
}
