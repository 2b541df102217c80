package dev.skew.serve.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.serve.sandbox.SandboxException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class JobActorsTest {

  private static final ActorTestKit KIT = ActorTestKit.create();

  private final JobActors jobs = new JobActors(KIT.system());

  @AfterAll
  static void shutDown() {
    KIT.shutdownTestKit();
  }

  @Test
  void startedJobIsFoundEvenIfItsSetupIsSlow() {
    ServiceKey<Request> key = ServiceKey.create(Request.class, "job 1");
    CountDownLatch ready = new CountDownLatch(1);

    jobs.start(key, slow(ready)).toCompletableFuture().join();

    CompletionStage<String> response = jobs.ask(key, Request::new);
    ready.countDown();
    assertThat(response.toCompletableFuture().join()).isEqualTo("here");
  }

  private record Request(ActorRef<String> replyTo) {}

  private static Behavior<Request> slow(CountDownLatch ready) {
    return Behaviors.setup(
        context -> {
          ready.await();
          return Behaviors.receiveMessage(
              request -> {
                request.replyTo().tell("here");
                return Behaviors.same();
              });
        });
  }

  @Test
  void unknownJobIsNamedInTheError() {
    ServiceKey<Request> key = ServiceKey.create(Request.class, "job 2");

    assertThatThrownBy(() -> jobs.ask(key, Request::new).toCompletableFuture().join())
        .hasCauseInstanceOf(SandboxException.class)
        .hasMessageContaining("unknown job 2");
  }
}
