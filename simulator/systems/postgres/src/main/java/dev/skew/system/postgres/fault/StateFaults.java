package dev.skew.system.postgres.fault;

import static dev.skew.system.postgres.fault.PostgresCommands.fault;
import static dev.skew.system.postgres.fault.PostgresCommands.onHosts;
import static dev.skew.system.postgres.fault.PostgresCommands.refuseStandby;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.lever.Strain;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.postgres.cluster.PostgresDeployment;
import dev.skew.system.postgres.cluster.Servers;
import dev.skew.system.postgres.engine.DataDirectory;
import dev.skew.system.postgres.engine.Environment;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.Vacuum;
import dev.skew.system.postgres.server.PostgresSettings;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/** Faults in the state of the database or of its environment. */
public final class StateFaults {

  public record BadPlan(Duration takes) implements PostgresFault.Contention {
    public BadPlan {
      if (takes.isZero()) {
        throw new IllegalArgumentException("takes must be above 0s");
      }
    }
  }

  public record FailingStatements(double share) implements PostgresFault {
    @Override
    public Strain strain() {
      return Strain.FAILING;
    }

    @Override
    public boolean isNeutral() {
      return share == 0;
    }
  }

  public record ArchiveFailure() implements PostgresFault.Contention {}

  public record AbandonedSlot(String name) implements PostgresFault.Contention {
    public AbandonedSlot {
      PostgresAction.requireSlotName(name);
    }
  }

  /**
   * A prepared transaction that nothing finishes.
   *
   * @param age the transactions that have committed since
   */
  public record PreparedTransaction(long age) implements PostgresFault.Contention {
    public static final String GID = "batch-1";

    public PreparedTransaction {
      if (age < 0 || age > Vacuum.STOP_AGE) {
        throw new IllegalArgumentException(
            "age must be between 0 and " + Vacuum.STOP_AGE + ", got " + age);
      }
    }
  }

  private static final Flag<Long> AGE =
      new Flag<>(
          "age",
          "COUNT",
          StateFaults::age,
          Object::toString,
          0L,
          "transactions that have committed since it was prepared");

  static final List<FaultType<?>> ALL =
      List.of(
          FaultType.of(PostgresSettings.ROLE, "bad-plan", BadPlan.class)
              .withoutNodes()
              .with(
                  Flag.duration("takes", Duration.ofMillis(200), "time of each statement"),
                  BadPlan::takes)
              .makeRecord("make the application's statements scan the table, until ANALYZE")
              .phrase("make the application's statements scan the table, which takes {takes} each")
              .validate(PostgresCommands::needsHosts)
              .locatedAt(fault -> PostgresSettings.ROLE)
              .reconcile(StateFaults::updatePlan),
          FaultType.of(PostgresSettings.ROLE, "failing-statements", FailingStatements.class)
              .withoutNodes()
              .with(
                  Flag.probability("share", 0.2, "share of the writes that fail"),
                  FailingStatements::share)
              .makeRecord("make writes violate a constraint")
              .phrase("make {share} of the writes violate a constraint")
              .validate(PostgresCommands::needsHosts)
              .locatedAt(fault -> PostgresSettings.ROLE)
              .reconcile(
                  active ->
                      environment(active)
                          .setFailingShare(
                              largest(active, FailingStatements.class, FailingStatements::share)))
              .byApplication(),
          FaultType.of(PostgresSettings.ROLE, "archive-failure", ArchiveFailure.class)
              .withoutNodes()
              .makeRecord("make archive_command fail on every server")
              .validate(PostgresCommands::needsHosts)
              .locatedAt(fault -> PostgresSettings.ROLE)
              .reconcile(
                  active ->
                      environment(active)
                          .setArchiveDown(!active.active(ArchiveFailure.class).isEmpty()))
              .byApplication(),
          fault("abandoned-slot", AbandonedSlot.class)
              .with(PostgresCommands.text("name", "cdc", "name of the slot"), AbandonedSlot::name)
              .makeRecord("create a logical slot that has no consumer")
              .phrase("create the logical slot {name}, which has no consumer")
              .select(PostgresCommands::select)
              .refuse(
                  active ->
                      PostgresCommands.refuse(
                          active, (node, server) -> refuseSlot(active.fault(), node, server)))
              .apply(StateFaults::abandonSlot)
              .undo(
                  active ->
                      onServers(
                          active,
                          server -> server.administration().dropSlot(active.fault().name()))),
          fault("prepared-transaction", PreparedTransaction.class)
              .with(AGE, PreparedTransaction::age)
              .makeRecord("leave a transaction prepared, which keeps rows from being frozen")
              .phrase("leave a transaction prepared[ that is {age} transactions old]")
              .select(PostgresCommands::select)
              .refuse(active -> PostgresCommands.refuse(active, StateFaults::refusePrepare))
              .apply(StateFaults::prepare)
              .undo(StateFaults::finishPrepared));

  private StateFaults() {}

  private static long age(String text) {
    if (!text.matches("[0-9]{1,10}")) {
      throw new IllegalArgumentException("must be an integer such as 2000000000, got " + text);
    }
    return Long.parseLong(text);
  }

  private static void updatePlan(ActiveFault<BadPlan> active) {
    Environment environment = environment(active);
    environment.setScanNanos((long) largest(active, BadPlan.class, plan -> plan.takes().toNanos()));
    PostgresCommands.when(
        active.get(Cluster.class),
        () -> environment.scanNanos() == 0 || !PostgresCommands.isActive(active),
        () ->
            active.active(BadPlan.class).stream()
                .filter(any -> environment.scanNanos() == 0)
                .forEach(ActiveFault::end));
  }

  private static Optional<Reason> refuseSlot(AbandonedSlot fault, NodeId node, Postgres server) {
    return refuseStandby(node, server)
        .or(() -> server.administration().slotRefusal(fault.name()).map(Reason::verbatim));
  }

  private static void abandonSlot(ActiveFault<AbandonedSlot> active) {
    String name = active.fault().name();
    onServers(active, server -> server.administration().createSlot(name, /* isLogical= */ true));
    for (NodeId node : active.nodes()) {
      PostgresCommands.releaseWhen(
          active,
          node,
          () ->
              PostgresCommands.servers(active)
                  .data(node)
                  .flatMap(data -> data.slot(name))
                  .filter(slot -> !slot.isLost())
                  .isEmpty());
    }
  }

  private static Optional<Reason> refusePrepare(NodeId node, Postgres server) {
    return server.data().database().prepared().isPresent()
        ? Optional.of(PostgresReason.POSTGRES_ALREADY_PREPARED.with(node.name()))
        : refuseStandby(node, server);
  }

  /** A prepared transaction is replicated, so it survives a failover. */
  private static void prepare(ActiveFault<PreparedTransaction> active) {
    Servers servers = PostgresCommands.servers(active);
    onServers(
        active,
        server -> server.administration().prepare(PreparedTransaction.GID, active.fault().age()));
    for (NodeId node : active.nodes()) {
      PostgresCommands.releaseWhen(
          active,
          node,
          () ->
              servers
                  .data(servers.newest())
                  .filter(DataDirectory::hasPreparedTransaction)
                  .isEmpty());
    }
  }

  private static void finishPrepared(ActiveFault<PreparedTransaction> active) {
    PostgresDeployment deployment = active.get(PostgresDeployment.class);
    deployment.runOn(
        deployment.servers().newest(),
        host ->
            host.postgres()
                .ifPresent(
                    server ->
                        server
                            .administration()
                            .finishPrepared(PreparedTransaction.GID, error -> {})));
  }

  private static <G extends Fault> double largest(
      ActiveFault<?> active, Class<G> type, ToDoubleFunction<G> size) {
    return active.active(type).stream().map(ActiveFault::fault).mapToDouble(size).max().orElse(0);
  }

  private static Environment environment(ActiveFault<?> active) {
    return active.get(PostgresDeployment.class).environment();
  }

  private static void onServers(ActiveFault<?> active, Consumer<Postgres> action) {
    onHosts(active, host -> host.postgres().ifPresent(action));
  }
}
