package dev.skew.system.postgres.fault;

import static dev.skew.system.postgres.fault.PostgresCommands.fault;
import static dev.skew.system.postgres.fault.PostgresCommands.refuseStandby;
import static dev.skew.system.postgres.fault.PostgresCommands.searchOnPrimary;

import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.postgres.cluster.PostgresDeployment;
import dev.skew.system.postgres.engine.BulkLoadJob;
import dev.skew.system.postgres.engine.ConnectionLeakJob;
import dev.skew.system.postgres.engine.DeadlockJob;
import dev.skew.system.postgres.engine.IdleTransactionJob;
import dev.skew.system.postgres.engine.Job;
import dev.skew.system.postgres.engine.MigrationJob;
import dev.skew.system.postgres.engine.SlowQueryJob;
import dev.skew.system.postgres.server.DatabaseHost;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Faults that run a harmful client of the database. */
public final class JobFaults {

  public record ConnectionLeak(double perSecond) implements PostgresFault.Contention {
    public ConnectionLeak {
      requireRate(perSecond, 100);
    }
  }

  /**
   * A transaction that stays open.
   *
   * @param rowShare the fraction of the rows that it has updated
   */
  public record IdleTransaction(double rowShare) implements PostgresFault.Contention {}

  public record Migration(Duration takes) implements PostgresFault.Contention {}

  public record LockQueue() implements PostgresFault.Contention {}

  public record SlowQuery(int count) implements PostgresFault.Contention {
    public SlowQuery {
      if (count < 1 || count > 1_000) {
        throw new IllegalArgumentException("count must be between 1 and 1000, got " + count);
      }
    }
  }

  public record Deadlocks(double perSecond) implements PostgresFault.Contention {
    public Deadlocks {
      requireRate(perSecond, 100);
    }
  }

  public record BulkLoad(long walBytes, double perSecond) implements PostgresFault.Contention {
    public BulkLoad {
      requireRate(perSecond, 200_000);
      if (walBytes > 200L << 20) {
        throw new IllegalArgumentException(
            "wal must be at most 200MiB, got " + Quantities.size(walBytes));
      }
    }
  }

  private static final Flag<Duration> LOCK_TIME =
      Flag.duration("takes", Duration.ofMinutes(1), "time for which it holds the lock");
  private static final Flag<Long> WAL = Flag.size("wal", 10L << 20, "WAL per second");

  static final List<FaultType<?>> ALL =
      List.of(
          job(
              fault("connection-leak", ConnectionLeak.class)
                  .with(frequency("rate", 2, "new connections"), ConnectionLeak::perSecond)
                  .makeRecord("start a client that opens connections and never closes them")
                  .phrase("leak connections to PostgreSQL at {rate}"),
              /* needsPrimary= */ false,
              (fault, client) -> new ConnectionLeakJob(client, fault.perSecond())),
          job(
                  fault("idle-transaction", IdleTransaction.class)
                      .with(
                          Flag.probability("rows", 0.0, "share of the rows that it has updated"),
                          IdleTransaction::rowShare)
                      .makeRecord("leave a transaction open, which holds back vacuum")
                      .phrase("leave a transaction open[ that has updated {rows} of the rows]"),
                  /* needsPrimary= */ false,
                  (fault, client) -> new IdleTransactionJob(client, fault.rowShare()))
              .search(searchOnPrimary("idle transaction", "--rows 10%", "--rows 100%")),
          job(
              fault("migration", Migration.class)
                  .with(LOCK_TIME, Migration::takes)
                  .makeRecord("rewrite the table under an exclusive lock")
                  .phrase("rewrite the table under an exclusive lock, which takes {takes}"),
              /* needsPrimary= */ true,
              (fault, client) -> MigrationJob.rewritingTable(client, fault.takes().toNanos())),
          job(
              fault("lock-queue", LockQueue.class)
                  .makeRecord("start an ALTER TABLE that waits for an idle transaction"),
              /* needsPrimary= */ true,
              (fault, client) -> MigrationJob.behindReader(client)),
          job(
              fault("slow-query", SlowQuery.class)
                  .with(Flag.count("count", 1, "concurrent queries"), SlowQuery::count)
                  .makeRecord("run reports that do not end")
                  .phrase("run reports that do not end, {count} at a time"),
              /* needsPrimary= */ false,
              (fault, client) -> new SlowQueryJob(client, fault.count())),
          job(
              fault("deadlocks", Deadlocks.class)
                  .with(frequency("rate", 1.0 / 6, "deadlocks"), Deadlocks::perSecond)
                  .makeRecord("start a batch job whose sessions deadlock")
                  .phrase("start a batch job whose sessions deadlock at {rate}"),
              /* needsPrimary= */ true,
              (fault, client) -> new DeadlockJob(client, fault.perSecond())),
          job(
              fault("bulk-load", BulkLoad.class)
                  .with(WAL, BulkLoad::walBytes)
                  .with(
                      frequency("transactions", 1_000, "transactions, each of which updates a row"),
                      BulkLoad::perSecond)
                  .makeRecord("start a batch job that updates rows")
                  .phrase(
                      "start a batch job that writes {wal} of WAL per second"
                          + "[, in transactions at {transactions}]"),
              /* needsPrimary= */ true,
              (fault, client) -> new BulkLoadJob(client, fault.walBytes(), fault.perSecond())));

  private JobFaults() {}

  private static Flag<Double> frequency(String name, double fallback, String help) {
    return new Flag<>(name, "N/s", Quantities::frequency, Quantities::frequency, fallback, help);
  }

  /** Completes the declaration of a fault that runs a client on each selected server. */
  private static <F extends Fault> FaultType<F> job(
      FaultType<F> type, boolean needsPrimary, BiFunction<F, @Nullable NodeId, Job> create) {
    return type.select(PostgresCommands::select)
        .refuse(
            active ->
                PostgresCommands.refuse(
                    active,
                    (node, server) ->
                        needsPrimary ? refuseStandby(node, server) : Optional.empty()))
        .apply(
            active -> {
              NodeId client =
                  active.get(Cluster.class).withRole(Topology.CLIENT).stream()
                      .findFirst()
                      .orElse(null);
              Map<NodeId, Job> jobs = new TreeMap<>();
              active.nodes().forEach(node -> jobs.put(node, create.apply(active.fault(), client)));
              jobs.forEach((node, job) -> start(active, node, job));
              active.onEnd(() -> jobs.forEach((node, job) -> stop(active, node, job)));
            })
        .byApplication();
  }

  /** A job that is over leaves its other sessions as they are. */
  private static void start(ActiveFault<?> active, NodeId node, Job job) {
    PostgresDeployment deployment = active.get(PostgresDeployment.class);
    List<Job> jobs = deployment.software(node).installation().jobs();
    Optional<DatabaseHost> first = deployment.servers().host(node);
    jobs.add(job);
    deployment.runOn(node, DatabaseHost::tickJobs);
    PostgresCommands.when(
        active.get(Cluster.class),
        () ->
            !jobs.contains(job)
                || job.isOver()
                || (!job.reconnects() && !deployment.servers().host(node).equals(first)),
        () -> {
          if (jobs.remove(job)) {
            active.release(List.of(node));
          }
        });
  }

  private static void stop(ActiveFault<?> active, NodeId node, Job job) {
    PostgresDeployment deployment = active.get(PostgresDeployment.class);
    deployment.software(node).installation().jobs().remove(job);
    deployment.runOn(node, host -> host.postgres().ifPresent(job::stop));
  }

  private static void requireRate(double perSecond, int max) {
    if (!(perSecond >= 1.0 / 3600 && perSecond <= max)) {
      throw new IllegalArgumentException(
          "rate must be between 1/h and " + max + "/s, got " + Quantities.frequency(perSecond));
    }
  }
}
