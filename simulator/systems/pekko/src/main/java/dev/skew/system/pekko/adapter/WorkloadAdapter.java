package dev.skew.system.pekko.adapter;

import dev.skew.system.pekko.api.Facts;
import dev.skew.system.pekko.api.RejectedException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Turns the reads and writes of a workload into the messages of an application. Each process of a
 * node creates one instance with the constructor that has no parameters.
 *
 * <p>A stage that fails with a {@link RejectedException} is a request without any effect. Any other
 * failure leaves the outcome unknown.
 *
 * @param <T> the messages of the guardian
 */
public interface WorkloadAdapter<T> {

  /** Called once, directly after the actor system has been created. */
  default void start(ActorSystem<T> system, Facts facts) {}

  /** Completes with the value of a key, or with an empty result if the key was never written. */
  CompletionStage<Optional<String>> read(ActorSystem<T> system, String key);

  /** Completes when the application has acknowledged that the key now has this value. */
  CompletionStage<?> write(ActorSystem<T> system, String key, String value);
}
