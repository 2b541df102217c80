package dev.skew.system.service;

import dev.skew.rehearse.scenario.Field;
import dev.skew.rehearse.scenario.Located;
import dev.skew.rehearse.scenario.ObjectShape;
import dev.skew.rehearse.scenario.Scalars;
import dev.skew.rehearse.scenario.Shapes;
import dev.skew.rehearse.scenario.Values;
import dev.skew.world.application.Server;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The fields of a service whose defaults a runtime sets. */
final class ServerTable {

  /** In the calls of a health check, it stands for the pooled data stores of the service. */
  static final String DATABASES = "databases";

  /** A health endpoint as written. */
  record HealthParts(
      Optional<String> path, Optional<List<Located<String>>> calls, Optional<Boolean> counted) {

    static final HealthParts NONE =
        new HealthParts(Optional.empty(), Optional.empty(), Optional.empty());

    HealthParts or(HealthParts other) {
      return new HealthParts(
          path.or(other::path), calls.or(other::calls), counted.or(other::counted));
    }
  }

  /** The settings that a service, the defaults of a scenario or a runtime state. */
  record ServerParts(
      Optional<Integer> concurrency,
      Optional<Integer> queue,
      Optional<Double> cpuShare,
      HealthParts health,
      Optional<Boolean> scrapesNeedWorker,
      Optional<Duration> workerTimeout,
      Optional<Boolean> timesQueue,
      Optional<Boolean> cancelsWaits,
      Optional<Server.Abandoned> countsAbandoned,
      Optional<Boolean> eventLoop,
      MemoryTable.MemoryParts memory) {

    static final ServerParts NONE =
        new ServerParts(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            HealthParts.NONE,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            MemoryTable.MemoryParts.NONE);

    /** Takes the settings that it does not state from others. */
    ServerParts or(ServerParts other) {
      return new ServerParts(
          concurrency.or(other::concurrency),
          queue.or(other::queue),
          cpuShare.or(other::cpuShare),
          health.or(other.health),
          scrapesNeedWorker.or(other::scrapesNeedWorker),
          workerTimeout.or(other::workerTimeout),
          timesQueue.or(other::timesQueue),
          cancelsWaits.or(other::cancelsWaits),
          countsAbandoned.or(other::countsAbandoned),
          eventLoop.or(other::eventLoop),
          memory.or(other.memory));
    }
  }

  private static final ObjectShape<HealthParts> HEALTH_SHAPE =
      ObjectShape.of(
              "health",
              HealthParts.NONE,
              "The endpoint that an ingress checks, and that a pod's probe can name.")
          .field(
              "path",
              Shapes.optional(ComponentTable.PATH_SHAPE),
              HealthParts::path,
              "Its path (default: /health). A GET endpoint with this path handles the checks.")
          .field(
              "calls",
              Shapes.optional(
                  Shapes.list(Located.shape(Scalars.name("a service or a data store")), 0, 100)),
              HealthParts::calls,
              "Dependencies that must answer, through their edges. `"
                  + DATABASES
                  + "` means the SQL databases that the service uses (default: none).")
          .field(
              "counted",
              Shapes.optional(Scalars.BOOLEAN),
              HealthParts::counted,
              "Count the checks in the request metrics (default: false).")
          .makeRecord();

  private static final Field<ServerParts, Optional<Integer>> CONCURRENCY =
      Field.of(
          "concurrency",
          Shapes.optional(Scalars.count(1, 100_000)),
          ServerParts::concurrency,
          "Maximum concurrent requests per instance, including those waiting on a dependency (default: 200).");

  private static final Field<ServerParts, Optional<Integer>> QUEUE =
      Field.of(
          "queue",
          Shapes.optional(Scalars.count(0, 1_000_000)),
          ServerParts::queue,
          "Request queue length. Excess requests are rejected (default: 1000).");

  static final ObjectShape<ServerParts> SHAPE =
      ObjectShape.of("server", ServerParts.NONE, "")
          .with(CONCURRENCY, QUEUE)
          .field(
              "cpuShare",
              Shapes.optional(Scalars.SHARE),
              ServerParts::cpuShare,
              "Percentage of `work` that is CPU time. For the rest, the request waits (default: 100%).")
          .field("health", HEALTH_SHAPE, ServerParts::health, "Health endpoint.")
          .field(
              "scrapesNeedWorker",
              Shapes.optional(Scalars.BOOLEAN),
              ServerParts::scrapesNeedWorker,
              "Serve metrics with the same workers, so that scrapes fail under saturation (default: false).")
          .field(
              "workerTimeout",
              Shapes.optional(TimeLimit.SHAPE),
              ServerParts::workerTimeout,
              "Time after which a busy worker is replaced, and its request gets no response (default: none).")
          .field(
              "timesQueue",
              Shapes.optional(Scalars.BOOLEAN),
              ServerParts::timesQueue,
              "Include the wait for a worker in the request durations that the service exports (default: true).")
          .field(
              "cancelsWaits",
              Shapes.optional(Scalars.BOOLEAN),
              ServerParts::cancelsWaits,
              "Fail a request that waits for a pooled connection when its caller gives up (default: false).")
          .field(
              "countsAbandoned",
              Shapes.optional(
                  Shapes.choice(List.of(Server.Abandoned.values()), Server.Abandoned::label)),
              ServerParts::countsAbandoned,
              "How the request metrics count a request whose caller has given up (default: when-finished).")
          .field(
              "eventLoop",
              Shapes.optional(Scalars.BOOLEAN),
              ServerParts::eventLoop,
              "Run all code on one thread, which a release can block (default: false).")
          .include(MemoryTable.SHAPE, ServerParts::memory)
          .makeRecord();

  /** The fields that only an application server has. */
  static final List<Field<ServerParts, ?>> OF_APPLICATIONS =
      SHAPE.fields().stream()
          .filter(field -> !field.equals(CONCURRENCY) && !field.equals(QUEUE))
          .toList();

  private ServerTable() {}

  /** The concurrency, if the entry itself states one. */
  static Optional<Integer> ownConcurrency(Values values) {
    return values.get(CONCURRENCY).filter(any -> values.isGiven(CONCURRENCY));
  }
}
