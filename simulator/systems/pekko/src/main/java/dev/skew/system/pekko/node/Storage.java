package dev.skew.system.pekko.node;

import dev.skew.system.pekko.process.SimulatedProcess;
import dev.skew.system.pekko.process.StoredData.Serialized;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.util.Try;

/** The way of a plugin to stored data: the team's serializers, and the time of a round trip. */
final class Storage {

  private final SimulatedProcess process = SimulatedProcess.current();
  private final long latencyNanos = PekkoProgram.current().spec().databaseLatencyNanos();
  private final Serialization serialization;

  /** When the last request reaches the store, which takes them in order. */
  private long lastArrivalNanos;

  Storage(ActorSystem system) {
    this.serialization = SerializationExtension.get(system);
  }

  /**
   * Runs a request halfway through its round trip, so a process can end after a write has taken
   * effect and before it learns that.
   */
  <T> Future<T> request(Supplier<T> work) {
    Promise<T> answer = Promise.apply();
    lastArrivalNanos = Math.max(lastArrivalNanos, process.monotonicNanos() + oneWayNanos());
    process.scheduleAt(
        lastArrivalNanos,
        () -> {
          Try<T> result = Try.apply(work::get);
          process.scheduleAfter(oneWayNanos(), () -> answer.complete(result));
        });
    return answer.future();
  }

  /** A request without a result. */
  @SuppressWarnings("NullAway") // Pekko's plugins complete such a future with null
  Future<Void> perform(Runnable work) {
    return request(
        () -> {
          work.run();
          return null;
        });
  }

  /** Between a quarter and three quarters of the mean round trip. */
  private long oneWayNanos() {
    return 1 + latencyNanos / 4 + process.random().nextLong(1 + latencyNanos / 2);
  }

  Serialized serialize(Object value) {
    Serializer serializer = serialization.findSerializerFor(value);
    return new Serialized(
        serializer.identifier(),
        Serializers.manifestFor(serializer, value),
        serialization.serialize(value).get());
  }

  Object deserialize(Serialized stored) {
    return serialization
        .deserialize(stored.bytes(), stored.serializerId(), stored.manifest())
        .get();
  }
}
