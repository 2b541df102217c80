package dev.skew.serve.http;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.serve.cluster.ClusterSettings;
import dev.skew.serve.cluster.ShardedSandboxes;
import dev.skew.serve.http.alertmanager.AlertmanagerClient;
import dev.skew.serve.http.alertmanager.AlertmanagerPush;
import dev.skew.serve.http.routing.HttpSettings;
import dev.skew.serve.http.sandbox.CourseEndpoints;
import dev.skew.serve.http.sandbox.DebriefKeeper;
import dev.skew.serve.http.sandbox.DrillReplays;
import dev.skew.serve.http.sandbox.RunArchiver;
import dev.skew.serve.http.sandbox.RunbookDirectory;
import dev.skew.serve.http.scenario.ProjectScenario;
import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalException;
import dev.skew.serve.journal.JournalSchema;
import dev.skew.serve.journal.JournalSettings;
import dev.skew.serve.sandbox.AlertSink;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.Directory;
import dev.skew.serve.sandbox.LocalSandboxRegion;
import dev.skew.serve.sandbox.MemoryBudget;
import dev.skew.serve.sandbox.SandboxRunFactory;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.team.DebriefStore;
import dev.skew.serve.team.Team;
import dev.skew.serve.team.TeamLog;
import dev.skew.serve.team.TrainingLog;
import dev.skew.training.course.Course;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.remote.RemoteTransportException;
import org.jspecify.annotations.Nullable;

/** Starts and stops a server with its journal, actor system and HTTP listener. */
public final class Server {

  private static final String LOGGER_TIMEOUT = "pekko.logger-startup-timeout";

  private final ActorSystem<Void> system;
  private final InetSocketAddress address;
  private final CompletionStage<Done> terminated;

  private Server(
      ActorSystem<Void> system, InetSocketAddress address, CompletionStage<Done> terminated) {
    this.terminated = terminated;
    this.system = system;
    this.address = address;
  }

  /** Starts a server with the built-in course. */
  public static CompletionStage<Server> start(Config config, String version)
      throws JournalException {
    return start(config, version, Course.standard());
  }

  /** Starts a server without a project. */
  public static CompletionStage<Server> start(Config config, String version, Course course)
      throws JournalException {
    return start(config, version, course, null);
  }

  /**
   * Starts a server.
   *
   * @param config contains the section {@code skew}
   * @param version the Skew version
   * @return completes once the server is listening, or fails if the port cannot be bound
   * @throws JournalException if the journal cannot be used
   */
  public static CompletionStage<Server> start(
      Config config, String version, Course course, @Nullable ProjectScenario project)
      throws JournalException {
    HttpSettings settings = HttpSettings.of(config.getConfig("skew"));
    settings.requireTokenUnlessLoopback();
    CourseEndpoints.requireWithinLimit(course, settings.limits());
    List<Runbook> runbooks = RunbookDirectory.read(settings.runbooks());
    Optional<ClusterSettings> cluster = ClusterSettings.from(config);
    String url = cluster.map(ClusterSettings::url).orElse("");
    JournalSettings journal = JournalSettings.from(config);
    MemoryBudget budget = MemoryBudget.of(config.getConfig("skew.limits"));
    Optional<AlertmanagerPush> push = push(settings);
    Closeable lock = lockAndMigrate(journal);
    CompletableFuture<RunArchiver> archiverReady = new CompletableFuture<>();
    ActorSystem<Void> system =
        system(
            Behaviors.setup(
                context -> {
                  BooleanSupplier isStopping = isStopping(context.getSystem());
                  SandboxRunFactory runFactory =
                      new SandboxRunFactory(
                          Clock.systemUTC(),
                          runbooks,
                          alertSink(push, context),
                          id -> archiverReady.join().archiveFinished(id, isStopping),
                          budget);
                  Team team = team(context, cluster.isPresent());
                  Sandboxes sandboxes =
                      cluster.isPresent()
                          ? ShardedSandboxes.join(context, journal, url, runFactory)
                          : localSandboxes(context, runFactory);
                  archiverReady.complete(
                      archiver(context.getSystem(), sandboxes, team, journal, budget));
                  return Behaviors.empty();
                }),
            cluster
                .map(ClusterSettings::pekkoConfig)
                .orElse(ConfigFactory.empty())
                .withFallback(journal.pekkoConfig())
                .withFallback(config));
    var terminated = system.getWhenTerminated().whenComplete((done, failure) -> release(lock));
    return archiverReady
        .thenCompose(
            archiver ->
                new HttpServer(system, archiver, url, settings, budget, course, project, version)
                    .start())
        .thenApply(binding -> new Server(system, binding.localAddress(), terminated))
        .whenComplete(
            (server, failure) -> {
              if (failure != null) {
                system.terminate();
              }
            });
  }

  /** The threads that score drills, and make reports. */
  Executor longWork() {
    return longWork(system);
  }

  private static Executor longWork(ActorSystem<?> system) {
    return system.dispatchers().lookup(DispatcherSelector.fromConfig("skew.blocking-dispatcher"));
  }

  private static RunArchiver archiver(
      ActorSystem<?> system,
      Sandboxes sandboxes,
      Team team,
      JournalSettings journal,
      MemoryBudget budget) {
    Executor longWork = longWork(system);
    // A separate dispatcher, so that replays do not delay the reading of a stored debrief.
    DebriefStore store =
        new DebriefStore(
            new Database(journal), system.dispatchers().lookup(DispatcherSelector.blocking()));
    DrillReplays replays = new DrillReplays(new BudgetedRunner(budget), longWork);
    return new RunArchiver(
        sandboxes,
        team,
        new DebriefKeeper(sandboxes, store, replays, isStopping(system)),
        longWork);
  }

  private static BooleanSupplier isStopping(ActorSystem<?> system) {
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
    return () -> shutdown.getShutdownReason().isPresent();
  }

  /** A journal file is not migrated while another server uses it. */
  private static Closeable lockAndMigrate(JournalSettings journal) throws JournalException {
    Closeable lock = journal.acquireExclusive();
    try {
      JournalSchema.prepare(journal);
      return lock;
    } catch (JournalException e) {
      release(lock);
      throw e;
    }
  }

  private static void release(Closeable lock) {
    try {
      lock.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<AlertmanagerPush> push(HttpSettings settings) {
    return settings.alertmanager().isEmpty()
        ? Optional.empty()
        : Optional.of(
            new AlertmanagerPush(
                new AlertmanagerClient(settings.alertmanager(), settings.alertmanagerToken()),
                settings.externalUrl().url(),
                Clock.systemUTC()));
  }

  /** Flushes periodically, and once more at shutdown to resolve the alerts of deleted sandboxes. */
  private static AlertSink alertSink(
      Optional<AlertmanagerPush> configured, ActorContext<Void> context) {
    if (configured.isEmpty()) {
      return firing -> {};
    }
    AlertmanagerPush push = configured.get();
    Duration interval = AlertmanagerPush.FLUSH_INTERVAL;
    context
        .getSystem()
        .scheduler()
        .scheduleWithFixedDelay(interval, interval, push::flush, context.getExecutionContext());
    CoordinatedShutdown.get(context.getSystem())
        .addTask(
            CoordinatedShutdown.PhaseServiceStop(),
            "flush-alerts",
            () -> push.flush().thenApply(sent -> Done.done()));
    return push;
  }

  /** The team's history, which is shared by all servers of a cluster. */
  private static Team team(ActorContext<Void> context, boolean isInCluster) {
    return new Team(
        singleton(context, isInCluster, TeamLog.create(Clock.systemUTC()), "team"),
        singleton(context, isInCluster, TrainingLog.create(), "training"),
        context.getSystem().scheduler());
  }

  private static <T> ActorRef<T> singleton(
      ActorContext<Void> context, boolean isInCluster, Behavior<T> behavior, String name) {
    return isInCluster
        ? ClusterSingleton.get(context.getSystem()).init(SingletonActor.of(behavior, name))
        : context.spawn(behavior, name);
  }

  private static ActorSystem<Void> system(Behavior<Void> guardian, Config config) {
    try {
      return ActorSystem.create(guardian, "skew", withPatientLogger(config));
    } catch (RemoteTransportException e) {
      throw new ConfigException.BadValue("skew.cluster.port", String.valueOf(e.getMessage()));
    }
  }

  /** On a busy machine, the logger can take longer to start than Pekko's default of 5 seconds. */
  static Config withPatientLogger(Config config) {
    boolean isSetByUser =
        config.hasPath(LOGGER_TIMEOUT)
            && !"reference.conf".equals(config.getValue(LOGGER_TIMEOUT).origin().resource());
    return isSetByUser
        ? config
        : config.withValue(LOGGER_TIMEOUT, ConfigValueFactory.fromAnyRef("1m"));
  }

  private static Sandboxes localSandboxes(
      ActorContext<Void> context, SandboxRunFactory runFactory) {
    Sandboxes sandboxes =
        new Sandboxes(
            context.spawn(LocalSandboxRegion.create(runFactory), "sandboxes"),
            context.spawn(Directory.create(), "directory"),
            context.getSystem().scheduler());
    sandboxes.resume();
    return sandboxes;
  }

  /** The server's URL, with the actual port if port 0 was configured. */
  public URI uri() {
    String host = address.getHostString();
    return URI.create(
        "http://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort());
  }

  /** Completes when the server has stopped for any reason. */
  public CompletionStage<Done> whenTerminated() {
    return terminated;
  }

  /** The reason for an unrequested shutdown and how to recover; empty otherwise. */
  public Optional<String> shutdownReason() {
    return CoordinatedShutdown.get(system).getShutdownReason().flatMap(ClusterSettings::explain);
  }

  /** Stops after in-flight requests complete. */
  public void stop() {
    system.terminate();
  }
}
