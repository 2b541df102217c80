package dev.skew.kernel.pekko;

import static dev.skew.kernel.Checks.check;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.skew.kernel.EventQueue;
import dev.skew.kernel.EventTarget;
import dev.skew.kernel.Seed;
import dev.skew.kernel.Trace;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorContext;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.LocalActorRef;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.internal.adapter.ActorRefFactoryAdapter;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.event.Logging;
import org.jspecify.annotations.Nullable;
import scala.runtime.BoxedUnit;

/**
 * A Pekko Typed actor system in virtual time, without threads. It runs only inside its run methods,
 * on the calling thread, which then becomes its owner.
 *
 * <p>An unhandled failure ends the run: that and every later run method throws {@link
 * RunFailedException}.
 */
public final class VirtualActorSystem implements AutoCloseable {

  private static final String TYPED_EXTENSIONS =
      "org.apache.pekko.actor.typed.internal.adapter.ActorSystemAdapter$LoadTypedExtensions";

  private static final Config SETTINGS = settings();

  private final EventQueue queue;
  private final VirtualExecutor executor;
  private final ThreadRandom threadRandom;
  private final ActorSystem<Void> system;
  private final ActorContext guardian;
  private boolean halted;

  private VirtualActorSystem(EventQueue queue, Trace trace, Options options) {
    this.queue = queue;
    long actorSeed = options.seed().fork("actors", options.name()).value();
    this.threadRandom = new ThreadRandom(actorSeed);
    this.executor =
        new VirtualExecutor(
            queue,
            trace,
            options.tracesMessages(),
            new RestartDelays(
                options.seed().fork("restarts", options.name()).random(), threadRandom));
    AtomicReference<@Nullable ActorContext> started = new AtomicReference<>();
    threadRandom.enter();
    try {
      this.system = start(options, executor, started);
      executor.drain();
      threadRandom.reseed(
          actorSeed); // startup consumes a class path dependent number of random values
    } finally {
      threadRandom.leave();
    }
    executor.throwIfFailed();
    this.guardian = Objects.requireNonNull(started.get(), "the guardian did not start");
    listenToErrors();
  }

  /** Starts a system whose actor UIDs and restart delays depend only on its name. */
  public static VirtualActorSystem create(EventQueue queue, Trace trace, String name) {
    return create(queue, trace, Options.named(name));
  }

  /** Starts a system, which takes no virtual time and is not traced. */
  public static VirtualActorSystem create(EventQueue queue, Trace trace, Options options) {
    return new VirtualActorSystem(queue, trace, options);
  }

  /**
   * Spawns an actor under {@code /user}, even during a run. It starts after the tasks that are
   * already queued.
   */
  public <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
    executor.checkThread(behavior);
    if (executor.isActive()) {
      return spawnUnderGuardian(behavior, name);
    }
    threadRandom.enter();
    try {
      return spawnUnderGuardian(behavior, name);
    } finally {
      threadRandom.leave();
    }
  }

  /** Returns an event target that sends each event's payload to the actor. */
  public EventTarget target(ActorRef<?> ref) {
    org.apache.pekko.actor.ActorRef classic = Adapter.toClassic(ref);
    org.apache.pekko.actor.ActorRef noSender = system.classicSystem().deadLetters();
    if (classic instanceof LocalActorRef local) {
      return new ActorTarget(executor, local, noSender);
    }
    return payload -> classic.tell(payload, noSender);
  }

  /** Schedules an event like {@link EventQueue#schedule}, but rejects foreign threads. */
  public long schedule(long dueNanos, EventTarget target, @Nullable Object payload) {
    executor.checkThread(payload == null ? target : payload);
    return queue.schedule(dueNanos, target, payload);
  }

  /**
   * Runs every event due at or before the given time, and advances to that time.
   *
   * @return false if the run was halted first
   */
  public boolean runUntil(long nanos) {
    enter();
    try {
      executor.drain();
      while (!halted && !executor.hasFailed() && queue.nextDueNanos() <= nanos) {
        queue.runNext();
        executor.drain();
      }
    } catch (Throwable thrown) {
      executor.fail("an event's target failed: " + thrown, thrown);
    } finally {
      leave();
    }
    executor.throwIfFailed();
    if (halted) {
      return false;
    }
    queue.advanceTo(nanos);
    return true;
  }

  /**
   * Runs all ready tasks, then advances to the next event and runs it and the tasks that it causes.
   *
   * @return false if there was no event
   */
  public boolean runNext() {
    enter();
    boolean ran = false;
    try {
      executor.drain();
      if (!executor.hasFailed()) {
        ran = queue.runNext();
        executor.drain();
      }
    } catch (Throwable thrown) {
      executor.fail("an event's target failed: " + thrown, thrown);
    } finally {
      leave();
    }
    executor.throwIfFailed();
    return ran;
  }

  /**
   * Runs until no events are pending.
   *
   * @param limitNanos the virtual time at which to stop
   * @return whether the system became idle before the limit
   */
  public boolean runUntilIdle(long limitNanos) {
    while (!halted && runReady() && queue.nextDueNanos() <= limitNanos) {
      runNext();
    }
    return queue.isEmpty();
  }

  /** Runs all ready tasks without advancing time. */
  public boolean runReady() {
    enter();
    try {
      executor.drain();
    } finally {
      leave();
    }
    executor.throwIfFailed();
    return true;
  }

  /** Ends the run after the current event. */
  public void halt() {
    halted = true;
  }

  public boolean isHalted() {
    return halted;
  }

  public long nowNanos() {
    return queue.nowNanos();
  }

  /** Returns the underlying actor system, for settings and extensions. */
  public ActorSystem<Void> system() {
    return system;
  }

  /**
   * Stops every actor at the current time, without tracing. Throws any failure that occurred after
   * the last run, for example from a foreign thread.
   */
  @Override
  public void close() {
    if (executor.isClosing()) {
      return;
    }
    enterUnchecked();
    executor.markClosing();
    try {
      system.terminate();
      executor.drain();
    } finally {
      leave();
    }
    executor.throwIfUnreported();
  }

  /**
   * Spawns as a typed guardian does, but from outside the actor. {@link Adapter#spawn} would add a
   * supervisor, which hides failures and costs a tenth of a message delivery.
   */
  private <T> ActorRef<T> spawnUnderGuardian(Behavior<T> behavior, String name) {
    return ActorRefFactoryAdapter.spawn(guardian, behavior, name, Props.empty(), true);
  }

  private void enter() {
    check(!executor.isClosing(), "the virtual actor system is closed");
    executor.throwIfFailed();
    enterUnchecked();
  }

  private void enterUnchecked() {
    executor.enter();
    threadRandom.enter();
  }

  private void leave() {
    threadRandom.leave();
    executor.leave();
  }

  private static ActorSystem<Void> start(
      Options options, VirtualExecutor executor, AtomicReference<@Nullable ActorContext> started) {
    Behavior<Void> guardian =
        Behaviors.setup(
            context -> {
              started.set(((ActorCell) Adapter.toClassic(context)));
              return Behaviors.empty();
            });
    BootstrapSetup setup =
        BootstrapSetup.create(SETTINGS)
            .withClassloader(ManifestHidingLoader.INSTANCE)
            .withDefaultExecutionContext(executor);
    return ActorSystem.create(guardian, options.name(), ActorSystemSetup.create(setup));
  }

  /** Fails the run on errors that Pekko only logs (in tasks, PostStop and sends). */
  private void listenToErrors() {
    org.apache.pekko.actor.ActorRef listener =
        ((ActorCell) guardian)
            .addFunctionRef(
                (sender, message) -> {
                  if (message instanceof Logging.Error error) {
                    executor.fail(error.logSource() + ": " + error.message(), error.cause());
                  }
                  return BoxedUnit.UNIT;
                },
                "errors");
    system.classicSystem().eventStream().subscribe(listener, Logging.Error.class);
  }

  private static Config settings() {
    String dispatcher =
        "{ type = \"" + VirtualDispatcherConfigurator.class.getName() + "\", throughput = 1 }";
    return ConfigFactory.parseString(
            String.join(
                "\n",
                "pekko.scheduler.implementation = \"" + VirtualTimeScheduler.class.getName() + '"',
                "pekko.actor.default-dispatcher = " + dispatcher,
                "pekko.actor.internal-dispatcher = " + dispatcher,
                "pekko.actor.default-blocking-io-dispatcher = " + dispatcher,
                // A journal would otherwise start a thread, and never answer in virtual time.
                "pekko.persistence.dispatchers.default-plugin-dispatcher = " + dispatcher,
                "pekko.persistence.dispatchers.default-replay-dispatcher = " + dispatcher,
                "pekko.persistence.dispatchers.default-stream-dispatcher = " + dispatcher,
                "pekko.actor.default-mailbox.mailbox-type = \""
                    + VirtualMailbox.class.getName()
                    + '"',
                "pekko.actor.typed.default-mailbox.mailbox-type = \""
                    + VirtualMailbox.class.getName()
                    + '"',
                // Startup would block on a logger actor that needs the same thread.
                "pekko.loggers = [\"org.apache.pekko.event.Logging$StandardOutLogger\"]",
                "pekko.loggers-dispatcher = pekko.actor.internal-dispatcher",
                "pekko.use-slf4j = off",
                "pekko.loglevel = WARNING",
                "pekko.stdout-loglevel = OFF",
                "pekko.log-dead-letters = off",
                "pekko.log-dead-letters-during-shutdown = off",
                "pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off",
                "pekko.coordinated-shutdown.run-by-actor-system-terminate = off",
                "pekko.jvm-shutdown-hooks = off",
                // Disables extensions on the class path: streams would wait for threads, and
                // cluster serializers set timers.
                "pekko.library-extensions = [\"" + TYPED_EXTENSIONS + "\"]",
                "pekko.actor.serializers = {}",
                "pekko.actor.serialization-bindings = {}",
                // The receptionist would start eagerly; see VirtualDispatcher for why it must not.
                "pekko.actor.typed.library-extensions = []"))
        .withFallback(
            ConfigFactory.defaultReference()
                .withoutPath("pekko.actor.serializers")
                .withoutPath("pekko.actor.serialization-bindings"))
        .resolve();
  }

  /**
   * Options of a virtual actor system.
   *
   * @param name the system's name: letters, digits, {@code -} and {@code _}
   * @param seed seeds Pekko's internal randomness
   * @param tracesMessages whether every message between actors is traced
   */
  public record Options(String name, Seed seed, boolean tracesMessages) {

    public static Options named(String name) {
      return new Options(name, new Seed(0), /* tracesMessages= */ false);
    }

    public Options withSeed(Seed seed) {
      return new Options(name, seed, tracesMessages);
    }

    public Options tracingMessages() {
      return new Options(name, seed, /* tracesMessages= */ true);
    }
  }
}
