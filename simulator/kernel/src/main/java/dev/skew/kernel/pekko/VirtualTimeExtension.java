package dev.skew.kernel.pekko;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.kernel.Trace;
import java.time.Duration;
import java.util.Objects;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Gives each JUnit test an actor system in virtual time, where the same seed always produces the
 * same run. Register it in a field:
 *
 * <pre>{@code
 * @RegisterExtension
 * final VirtualTimeExtension time = VirtualTimeExtension.withSeed(42);
 * }</pre>
 *
 * <p>An unhandled actor failure fails the test, reporting the virtual time and the actor.
 */
public final class VirtualTimeExtension
    implements BeforeEachCallback, AfterEachCallback, TestExecutionExceptionHandler {

  private final Seed seed;
  private @Nullable TestState state;

  /** The state of one test. */
  private record TestState(EventQueue queue, Trace trace, VirtualActorSystem system) {}

  /** Attached to a test failure, with the details needed to reproduce it. */
  private static final class ReproductionInfo extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ReproductionInfo(String message) {
      super(message, null, false, false);
    }
  }

  private VirtualTimeExtension(Seed seed) {
    this.seed = seed;
  }

  /** An extension whose tests all begin with this seed. */
  public static VirtualTimeExtension withSeed(long seed) {
    return new VirtualTimeExtension(new Seed(seed));
  }

  // ---- methods for tests

  /** Spawns an actor under {@code /user}; it starts when the system next runs. */
  public <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
    return state().system().spawn(behavior, name);
  }

  /** Spawns an actor that records its messages. */
  public <T> VirtualProbe<T> probe(String name) {
    return VirtualProbe.start(state().system(), name);
  }

  /** Advances virtual time, running all due events in order. */
  public void runFor(Duration duration) {
    TestState current = state();
    current.system().runUntil(Math.addExact(current.queue().nowNanos(), duration.toNanos()));
  }

  /** Runs all ready tasks without advancing time. */
  public void runReady() {
    state().system().runReady();
  }

  /** Virtual time since the test began. */
  public Duration now() {
    return Duration.ofNanos(state().queue().nowNanos());
  }

  /** Returns an independent random stream for each purpose, derived from the seed. */
  public RandomSource random(String purpose) {
    return seed.fork("test", purpose).random();
  }

  /** Returns the hash of all messages and timers so far, as sixteen hexadecimal digits. */
  public String traceHash() {
    return state().trace().hash();
  }

  /** Returns the underlying actor system, for settings and extensions. */
  public ActorSystem<Void> system() {
    return state().system().system();
  }

  // ---- JUnit callbacks

  @Override
  public void beforeEach(ExtensionContext context) {
    EventQueue queue = new EventQueue();
    Trace trace = new Trace(queue);
    VirtualActorSystem.Options options =
        VirtualActorSystem.Options.named("test").withSeed(seed).tracingMessages();
    state = new TestState(queue, trace, VirtualActorSystem.create(queue, trace, options));
  }

  @Override
  public void afterEach(ExtensionContext context) {
    TestState current = state;
    state = null;
    if (current != null) {
      current.system().close();
    }
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable thrown)
      throws Throwable {
    thrown.addSuppressed(new ReproductionInfo("seed " + seed.value() + ", virtual time " + now()));
    throw thrown;
  }

  private TestState state() {
    return Objects.requireNonNull(state, "virtual time is available only inside a test");
  }
}
