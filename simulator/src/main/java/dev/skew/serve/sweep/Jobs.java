package dev.skew.serve.sweep;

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
 * What takes longer than one request. It lives on the server that was asked for it, ends with it,
 * and is found from every server by a key, whose id is what people call it, as {@code sweep
 * 1f6a03c9}.
 */
record Jobs(ActorSystem<?> system) {

  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** Begins; done as soon as this server finds it. Others of a cluster may need a moment more. */
  <T> CompletionStage<ActorRef<T>> begin(ServiceKey<T> key, Behavior<T> behavior) {
    String name = key.id().replace(' ', '-');
    ActorRef<T> job = system.systemActorOf(behavior, name, Props.empty());
    system.receptionist().tell(Receptionist.register(key, job));
    CompletableFuture<ActorRef<T>> found = new CompletableFuture<>();
    system.systemActorOf(lookout(key, found), name + "-lookout", Props.empty());
    return found;
  }

  /** Ends when somebody is found. In a cluster, a listing lags behind what was registered. */
  private <T> Behavior<Listing> lookout(ServiceKey<T> key, CompletableFuture<ActorRef<T>> found) {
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

  /** Asks a job; fails with {@link Kind#UNKNOWN} where there is none. */
  <T, R> CompletionStage<R> ask(ServiceKey<T> key, Function<ActorRef<R>, T> question) {
    return AskPattern.<Receptionist.Command, Listing>ask(
            system.receptionist(),
            replyTo -> Receptionist.find(key, replyTo),
            PATIENCE,
            system.scheduler())
        .thenCompose(
            listing -> {
              Set<ActorRef<T>> found = listing.getServiceInstances(key);
              if (found.isEmpty()) {
                throw new SandboxException(Kind.UNKNOWN, "unknown " + key.id());
              }
              return AskPattern.ask(
                  found.iterator().next(), question::apply, PATIENCE, system.scheduler());
            });
  }
}
