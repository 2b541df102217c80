package example.nodes;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.apache.pekko.stream.javadsl.Tcp;
import scala.concurrent.Await;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/** Small applications that report what they see in their log. */
public final class Guardians {

  private static final ServiceKey<String> WORKERS = ServiceKey.create(String.class, "workers");

  private Guardians() {}

  /** Each node has a worker that stops after 20 s, and watches the workers of all nodes. */
  static Behavior<Receptionist.Listing> watchers() {
    return Behaviors.setup(
        context -> {
          ActorRef<String> worker =
              context.spawn(worker(), "worker", DispatcherSelector.fromConfig("own-dispatcher"));
          context.getSystem().receptionist().tell(Receptionist.register(WORKERS, worker));
          context
              .getSystem()
              .receptionist()
              .tell(Receptionist.subscribe(WORKERS, context.getSelf()));
          return Behaviors.receive(Receptionist.Listing.class)
              .onAnyMessage(
                  listing -> {
                    listing.getServiceInstances(WORKERS).forEach(context::watch);
                    return Behaviors.same();
                  })
              .onSignal(
                  Terminated.class,
                  signal -> {
                    context.getLog().info("terminated: {}", signal.ref().path().address());
                    return Behaviors.same();
                  })
              .build();
        });
  }

  private static Behavior<String> worker() {
    return Behaviors.withTimers(
        timers -> {
          timers.startSingleTimer("stop", Duration.ofSeconds(20));
          return Behaviors.receiveMessage(stop -> Behaviors.stopped());
        });
  }

  /** Logs the wall clock every 10 s, by way of Scala's and the JDK's common threads. */
  static Behavior<String> clock() {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerAtFixedRate("tick", Duration.ofSeconds(10));
          return Behaviors.receive(
              (context, message) -> {
                if (message.equals("tick")) {
                  CompletableFuture<Instant> now = new CompletableFuture<>();
                  ExecutionContext.global().execute(() -> now.completeAsync(Instant::now).isDone());
                  context.pipeToSelf(now, (time, failure) -> "now: " + time);
                } else {
                  context.getLog().info(message);
                }
                return Behaviors.same();
              });
        });
  }

  /** Blocks after 5 s, and hides the failure. */
  static Behavior<String> awaiting() {
    return Behaviors.withTimers(
        timers -> {
          timers.startSingleTimer("wait", Duration.ofSeconds(5));
          return Behaviors.receiveMessage(
              message -> {
                try {
                  Await.result(
                      scala.concurrent.Promise.apply().future(), FiniteDuration.fromNanos(1));
                } catch (RuntimeException hidden) {
                  return Behaviors.same();
                }
                return Behaviors.stopped();
              });
        });
  }

  /** Opens a port, as Pekko HTTP and Pekko Management do. */
  @SuppressWarnings("FutureReturnValueIgnored")
  static Behavior<Void> listening() {
    return Behaviors.setup(
        context -> {
          Tcp.get(context.getSystem())
              .bind("localhost", 0)
              .runForeach(connection -> {}, context.getSystem());
          return Behaviors.empty();
        });
  }

  static Behavior<Void> broken() {
    return Behaviors.setup(
        context -> {
          throw new IllegalStateException("no license key");
        });
  }

  static String noBehavior() {
    return "no behavior";
  }
}
