package dev.skew.serve.http.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.team.Team;
import dev.skew.testkit.Poll;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated // reads a shared logger
class RunArchiverTest {

  @Test
  void warnsOfAFailureUnlessTheSandboxIsGoneOrTheServerIsStopping() {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "keeper");
    ActorRef<Object> stopped = system.systemActorOf(Behaviors.empty(), "stopped", Props.empty());
    DebriefKeeper debriefs = IdleKeeper.of(system);
    RunArchiver archiver =
        new RunArchiver(
            new Sandboxes(stopped.narrow(), stopped.narrow(), system.scheduler()),
            new Team(stopped.narrow(), stopped.narrow(), system.scheduler()),
            debriefs,
            Runnable::run);
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
    Logger logger = (Logger) LoggerFactory.getLogger(RunArchiver.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    logger.setAdditive(false);
    try {
      archiver.archiveFinished("unknown", () -> false);
      archiver.archiveFinished("atshutdown", () -> true);
      archiver.archiveFinished("unanswered", () -> false);

      Poll.until(() -> !log.list.isEmpty());
      assertThat(log.list)
          .extracting(ILoggingEvent::getFormattedMessage)
          .containsExactly("failed to store the results of sandbox unanswered");
    } finally {
      logger.setAdditive(true);
      logger.detachAppender(log);
    }
  }
}
