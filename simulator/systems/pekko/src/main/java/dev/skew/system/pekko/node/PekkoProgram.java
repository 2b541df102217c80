package dev.skew.system.pekko.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.skew.system.pekko.adapter.WorkloadAdapter;
import dev.skew.system.pekko.api.Membership;
import dev.skew.system.pekko.api.RejectedException;
import dev.skew.system.pekko.process.Frame;
import dev.skew.system.pekko.process.ManagementSettings;
import dev.skew.system.pekko.process.NodeCodeException;
import dev.skew.system.pekko.process.NodeHost;
import dev.skew.system.pekko.process.NodeProgram;
import dev.skew.system.pekko.process.NodeSpec;
import dev.skew.system.pekko.process.SimulatedProcess;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContext;
import scala.util.Try;

/** Runs a team's actor system in one process. */
public final class PekkoProgram implements NodeProgram {

  private static final String RUNS_SHUTDOWN_HOOK =
      "pekko.coordinated-shutdown.run-by-jvm-shutdown-hook";

  static {
    LoggerFactory.getILoggerFactory();
  }

  private final SimulatedProcess process = SimulatedProcess.current();
  private final NodeHost host = (NodeHost) process.host();
  private @Nullable NodeSpec spec;
  private @Nullable ActorSystem<Object> system;
  private @Nullable WorkloadAdapter<Object> adapter;

  /** Both are null in a node without remoting, whose class path may lack those modules. */
  private @Nullable SimulatedTcp tcp;

  private @Nullable ClusterView cluster;
  private boolean discoversSeeds;

  /** The program of the current process, for the objects that Pekko creates. */
  static PekkoProgram current() {
    return (PekkoProgram) ((NodeHost) SimulatedProcess.current().host()).program();
  }

  @Override
  public void start(NodeSpec node) {
    spec = node;
    Try<ActorSystem<Object>> started = Try.apply(() -> createSystem(node));
    if (started.isFailure()) {
      throw cannotStart(started.failed().get());
    }
  }

  private ActorSystem<Object> createSystem(NodeSpec node) {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    Config config = NodeConfig.of(node);
    Behavior<Object> guardian = ApplicationEntry.guardian(node.guardian(), loader);
    ActorSystem<Object> created =
        ActorSystem.create(
            guardian, node.systemName(), BootstrapSetup.create(config).withClassloader(loader));
    system = created;
    created.whenTerminated().onComplete(this::exit, ExecutionContext.parasitic$.MODULE$);
    if (created.classicSystem().settings().HasCluster()) {
      cluster = new ClusterView(created.classicSystem());
      discoversSeeds = !NodeConfig.hasSeedNodes(node);
    }
    if (node.adapter().isPresent()) {
      adapter = ApplicationEntry.adapter(node.adapter().get(), loader);
      // An adapter may rely on what the guardian sets up, such as sharding.
      process.runUntil(process::hasExited);
      adapter.start(created, host.facts());
    }
    return created;
  }

  private Object exit(Try<?> ended) {
    process.exit();
    return ended;
  }

  private static NodeCodeException cannotStart(Throwable cause) {
    if (cause instanceof NodeCodeException known) {
      return known;
    }
    return cause instanceof ConfigException
        ? new NodeCodeException(
            "cannot read its configuration: " + cause.getMessage(),
            "A node has no environment variables or system properties, so give each missing value"
                + " under pekko.settings.")
        : new NodeCodeException(
            "cannot start its actor system: " + cause,
            "Check its configuration and its class path.",
            cause);
  }

  @Override
  public boolean discoversSeeds() {
    return discoversSeeds;
  }

  @Override
  public boolean hasCluster() {
    return cluster != null;
  }

  @Override
  public ManagementSettings management() {
    return NodeConfig.management(spec());
  }

  @Override
  public void receive(String peer, Frame frame) {
    if (tcp != null) {
      tcp.receive(peer, frame);
    }
  }

  @Override
  public void onConnectionFailed(String peer, boolean isControl) {
    if (tcp != null) {
      tcp.onConnectionFailed(new SimulatedTcp.Route(peer, isControl));
    }
  }

  @Override
  public void read(String key, Consumer<Answer> reply) {
    request(own -> own.read(system(), key), Objects::requireNonNull, reply);
  }

  @Override
  public void write(String key, String value, Consumer<Answer> reply) {
    request(own -> own.write(system(), key, value), result -> Optional.empty(), reply);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the reply cannot fail
  private <T> void request(
      Function<WorkloadAdapter<Object>, CompletionStage<T>> call,
      Function<T, Optional<String>> valueOf,
      Consumer<Answer> reply) {
    Try<CompletionStage<T>> stage = Try.apply(() -> call.apply(Objects.requireNonNull(adapter)));
    if (stage.isFailure()) {
      reply.accept(failed(stage.failed().get()));
      return;
    }
    stage
        .get()
        .thenApplyAsync(result -> new Answer(Outcome.OK, valueOf.apply(result), ""), process)
        .whenCompleteAsync(
            (answer, failure) -> reply.accept(failure == null ? answer : failed(failure)), process);
  }

  private static Answer failed(Throwable failure) {
    if (failure instanceof CompletionException && failure.getCause() != null) {
      return failed(failure.getCause());
    }
    return failure instanceof RejectedException
        ? new Answer(Outcome.REJECTED, Optional.empty(), String.valueOf(failure.getMessage()))
        : new Answer(Outcome.UNKNOWN, Optional.empty(), failure.getClass().getSimpleName());
  }

  @Override
  public void joinSelf() {
    Objects.requireNonNull(cluster).joinSelf();
  }

  @Override
  public void leave(String node) {
    Objects.requireNonNull(cluster).leave(node);
  }

  @Override
  public void down(String node) {
    Objects.requireNonNull(cluster).down(node);
  }

  @Override
  public void terminate() {
    if (system().settings().config().getBoolean(RUNS_SHUTDOWN_HOOK)) {
      CoordinatedShutdown.get(system())
          .run(CoordinatedShutdown.jvmExitReason())
          .onComplete(this::exit, ExecutionContext.parasitic$.MODULE$);
    } else {
      process.exit();
    }
  }

  @Override
  public Membership membership() {
    return cluster == null ? Membership.NONE : cluster.membership();
  }

  NodeHost host() {
    return host;
  }

  NodeSpec spec() {
    return Objects.requireNonNull(spec);
  }

  SimulatedTcp tcp() {
    if (tcp == null) {
      tcp = new SimulatedTcp(host);
    }
    return tcp;
  }

  private ActorSystem<Object> system() {
    return Objects.requireNonNull(system);
  }
}
