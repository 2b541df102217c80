package dev.skew.serve.sandbox;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.serve.sandbox.SandboxException.Kind;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SandboxesTest {

  private final ActorTestKit kit = ActorTestKit.create();

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void queryIsRepeatedOnlyWhileHistoryIsComputed() {
    TestProbe<ShardingEnvelope<SandboxProtocol.Command>> region = kit.createTestProbe();
    Sandboxes sandboxes = new Sandboxes(region.ref(), kit.system().ignoreRef(), kit.scheduler());

    CompletableFuture<Long> reply =
        sandboxes.query("abcdefghij", SandboxRun::nowNanos).toCompletableFuture();
    for (String reason :
        List.of(HistoryPreparation.NOT_READY, HistoryPreparation.NOT_READY, "short of memory")) {
      var query =
          (SandboxProtocol.Query<?>) region.receiveMessage(Duration.ofSeconds(30)).message();
      new SandboxException(Kind.UNAVAILABLE, reason).sendTo(query.replyTo());
    }

    assertThatThrownBy(reply::join).hasRootCauseMessage("short of memory");
  }
}
