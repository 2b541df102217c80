package dev.skew.serve.sweep;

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

class JobsTest {

  private static final ActorTestKit KIT = ActorTestKit.create();

  private final Jobs jobs = new Jobs(KIT.system());

  @AfterAll
  static void end() {
    KIT.shutdownTestKit();
  }

  @Test
  void whatHasBegunIsFoundHoweverLongItTakesToGetReady() {
    ServiceKey<Question> key = ServiceKey.create(Question.class, "job 1");
    CountDownLatch ready = new CountDownLatch(1);

    jobs.begin(key, slow(ready)).toCompletableFuture().join();

    CompletionStage<String> asked = jobs.ask(key, Question::new);
    ready.countDown();
    assertThat(asked.toCompletableFuture().join()).isEqualTo("here");
  }

  private record Question(ActorRef<String> asker) {}

  private static Behavior<Question> slow(CountDownLatch ready) {
    return Behaviors.setup(
        context -> {
          ready.await();
          return Behaviors.receiveMessage(
              question -> {
                question.asker().tell("here");
                return Behaviors.same();
              });
        });
  }

  @Test
  void whatNobodyBeganIsCalledByItsName() {
    ServiceKey<Question> key = ServiceKey.create(Question.class, "job 2");

    assertThatThrownBy(() -> jobs.ask(key, Question::new).toCompletableFuture().join())
        .hasCauseInstanceOf(SandboxException.class)
        .hasMessageContaining("unknown job 2");
  }
}
