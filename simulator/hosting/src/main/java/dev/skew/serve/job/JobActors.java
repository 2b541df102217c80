package dev.skew.serve.job;

import dev.skew.serve.sandbox.SandboxException;
import dev.skew.serve.sandbox.SandboxException.Kind;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.Receptionist.Listing;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/**
 * Spawns and finds the actors of background jobs. A job runs on the server that received it and
 * stops with that server. Any server can find it by its key.
 */
record JobActors(ActorSystem<?> system) {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Starts a job and completes once this server can find it. Other servers may take longer. */
  <T> CompletionStage<ActorRef<T>> start(ServiceKey<T> key, Behavior<T> behavior) {
    String name = key.id().replace(' ', '-');
    ActorRef<T> job = system.systemActorOf(behavior, name, Props.empty());
    system.receptionist().tell(Receptionist.register(key, job));
    CompletableFuture<ActorRef<T>> found = new CompletableFuture<>();
    system.systemActorOf(awaitListing(key, found), name + "-lookout", Props.empty());
    return found;
  }

  /** Stops once the job is listed. In a cluster, listings lag behind registrations. */
  private <T> Behavior<Listing> awaitListing(
      ServiceKey<T> key, CompletableFuture<ActorRef<T>> found) {
    return Behaviors.setup(
        context -> {
          system.receptionist().tell(Receptionist.subscribe(key, context.getSelf()));
          return Behaviors.receiveMessage(
              listing -> {
                Set<ActorRef<T>> jobs = listing.getServiceInstances(key);
                if (jobs.isEmpty()) {
                  return Behaviors.same();
                }
                found.complete(jobs.iterator().next());
                return Behaviors.stopped();
              });
        });
  }

  /** Sends a request to a job; fails with {@link Kind#UNKNOWN} if there is none. */
  <T, R> CompletionStage<R> ask(ServiceKey<T> key, Function<ActorRef<R>, T> request) {
    return AskPattern.<Receptionist.Command, Listing>ask(
            system.receptionist(),
            replyTo -> Receptionist.find(key, replyTo),
            TIMEOUT,
            system.scheduler())
        .thenCompose(
            listing -> {
              Set<ActorRef<T>> found = listing.getServiceInstances(key);
              if (found.isEmpty()) {
                throw new SandboxException(Kind.UNKNOWN, "unknown " + key.id());
              }
              return AskPattern.ask(
                  found.iterator().next(), request::apply, TIMEOUT, system.scheduler());
            });
  }
}
