package dev.skew.system.mysql.fault;

import static dev.skew.system.mysql.fault.MysqlFaults.admin;
import static dev.skew.system.mysql.fault.ServerFaults.action;
import static dev.skew.system.mysql.fault.ServerFaults.errorIf;
import static dev.skew.system.mysql.fault.ServerFaults.refuse;
import static dev.skew.system.mysql.fault.ServerFaults.send;
import static dev.skew.system.mysql.fault.ServerFaults.sendCommand;

import dev.skew.kernel.Reason;
import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.mysql.cluster.MysqlDeployment;
import dev.skew.system.mysql.fault.ServerFault.AllowAdministrators;
import dev.skew.system.mysql.fault.ServerFault.AllowDonors;
import dev.skew.system.mysql.fault.ServerFault.ChangeDelay;
import dev.skew.system.mysql.fault.ServerFault.ChangeSource;
import dev.skew.system.mysql.fault.ServerFault.CloneInstance;
import dev.skew.system.mysql.fault.ServerFault.ResetReplica;
import dev.skew.system.mysql.server.MysqlSoftware;
import dev.skew.system.mysql.server.ReplicationObservation;
import dev.skew.system.mysql.server.ServerConfig;
import dev.skew.system.mysql.server.ServerResources;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.Refusal;
import dev.skew.world.fault.ReplicationFault;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ReplicaOrder;
import dev.skew.world.replica.ReplicaStatus;
import dev.skew.world.replica.ServerOrder;
import dev.skew.world.replica.ServerView;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The statements of a manual failover and of re-seeding. Like the server, they do not validate the
 * resulting topology; the commands of {@link MysqlFaults} do.
 */
public final class SourceFaults {

  public static final String SUPER_READ_ONLY =
      "ERROR 1290 (HY000): The MySQL server is running with the --super-read-only option so it cannot execute this statement";

  static final String IO_RUNNING =
      "ERROR 3021 (HY000): This operation cannot be performed with a running replica io thread; run STOP REPLICA IO_THREAD FOR CHANNEL '' first.";

  public static final String SQL_RUNNING =
      "ERROR 3085 (HY000): This operation cannot be performed with a running replica sql thread; run STOP REPLICA SQL_THREAD FOR CHANNEL '' first.";

  public static final String RUNNING =
      "ERROR 3081 (HY000): This operation cannot be performed with running replication threads; run STOP REPLICA FOR CHANNEL '' first";

  private static final String CLONING =
      "ERROR 3634 (HY000): Too many concurrent clone operations. Maximum allowed - 1.";

  private static final Flag<String> SOURCE = Flag.name("source", "server to replicate from");
  private static final Flag<String> DONORS =
      new Flag<>(
          "donors",
          "NAMES",
          text -> text,
          text -> text,
          "",
          "servers that may be cloned, separated by commas");

  public static final List<FaultType<?>> ALL =
      List.of(
          ChannelOptions.declare(
                  action("change-source", ChangeSource.class).with(SOURCE, ChangeSource::source))
              .make(
                  "set the source and options of a stopped replica (CHANGE REPLICATION SOURCE TO)",
                  args -> new ChangeSource(args.get(SOURCE), ChannelOptions.of(args)))
              .phrase("change the replication source[ to {source}][, as the user {user}]")
              .select(ServerFaults::select)
              .validate(
                  (change, scope) ->
                      change.source().isEmpty()
                          ? Optional.empty()
                          : checkServer(change.source(), scope))
              .refuse(active -> MysqlFaults.refuse(active, node -> refuseChange(active, node)))
              .apply(SourceFaults::changeSource),
          action("change-delay", ChangeDelay.class)
              .with(
                  Flag.duration("to", null, "minimum age of a transaction before it is applied"),
                  ChangeDelay::delay)
              .makeRecord("set SOURCE_DELAY, in place of any replication throttle")
              .phrase("set the replication delay to {to}")
              .select(ServerFaults::select)
              .refuse(active -> refuseIf(active, ReplicaStatus::sqlRunning, SQL_RUNNING))
              .apply(SourceFaults::changeDelay),
          action("reset-replica", ResetReplica.class)
              .with(Flag.toggle("all", "also remove the source"), ResetReplica::isAll)
              .makeRecord("delete the relay log of a stopped replica (RESET REPLICA)")
              .phrase("delete the relay log[{all} and the replication settings]")
              .select(ServerFaults::select)
              .refuse(active -> refuseIf(active, SourceFaults::isRunning, RUNNING))
              .apply(SourceFaults::reset),
          action("allow-administrators", AllowAdministrators.class)
              .makeRecord("turn super_read_only off and keep read_only")
              .select(ServerFaults::select)
              .refuse(ServerFaults::refuseIfDown)
              .apply(send(fault -> new ServerOrder.AllowAdministrators())),
          action("allow-donors", AllowDonors.class)
              .with(DONORS, AllowDonors::donors)
              .makeRecord("set clone_valid_donor_list until the server restarts")
              .phrase("allow cloning from {donors}")
              .select(ServerFaults::select)
              .validate(
                  (allow, scope) ->
                      donors(allow).flatMap(each -> checkServer(each, scope).stream()).findFirst())
              .refuse(ServerFaults::refuseIfDown)
              .apply(send(allow -> new ServerOrder.AllowDonors(addresses(allow)))),
          action("clone", CloneInstance.class)
              .with(Flag.name("donor", "server to copy").withDefault(null), CloneInstance::donor)
              .makeRecord(
                  "replace the data with a copy of another server, and restart (CLONE INSTANCE)")
              .phrase("replace the data with a clone of {donor}")
              .select(ServerFaults::select)
              .validate((clone, scope) -> checkServer(clone.donor(), scope))
              .refuse(active -> refuse(active, (node, view) -> refuseClone(active, node, view)))
              .apply(SourceFaults::startClone));

  private SourceFaults() {}

  public static boolean isRunning(ReplicaStatus status) {
    return status.sqlRunning() || status.ioRunning() != ReplicaStatus.IoState.NO;
  }

  private static Stream<String> donors(AllowDonors allow) {
    return Stream.of(allow.donors().split(",", -1)).filter(each -> !each.isEmpty());
  }

  private static String addresses(AllowDonors allow) {
    return donors(allow).map(each -> each + ":3306").collect(Collectors.joining(","));
  }

  static Optional<Reason> checkServer(String name, FaultScope scope) {
    return Refusal.ifUnknown(
        "MySQL server",
        name,
        scope.withRole(ServerConfig.ROLE).stream().map(each -> each.id().name()).toList());
  }

  private static ReplicaStatus status(ActiveFault<?> active, MysqlNode node) {
    return node.status(active.get(Cluster.class).queue().nowNanos());
  }

  private static Optional<Reason> refuseIf(
      ActiveFault<?> active, Predicate<ReplicaStatus> condition, String error) {
    return MysqlFaults.refuse(active, node -> errorIf(condition.test(status(active, node)), error));
  }

  private static Optional<Reason> refuseChange(ActiveFault<ChangeSource> active, MysqlNode node) {
    if (node.self().name().equals(active.fault().source())) {
      return Optional.of(MysqlReason.OWN_SOURCE.with());
    }
    if (node.isRebuilding()) {
      return Optional.of(MysqlReason.REPLICA_REBUILDING.with(node.self().name()));
    }
    ServerView view = node.view(active.get(Cluster.class).queue().nowNanos());
    ChannelOptions options = active.fault().options();
    ReplicaStatus status = status(active, node);
    boolean setsAutoPosition = options.autoPosition().isPresent();
    boolean needsApplierStopped =
        setsAutoPosition || view.settings().server().managedConfiguration();
    return errorIf(setsAutoPosition && isRunning(status), RUNNING)
        .or(() -> errorIf(status.ioRunning() != ReplicaStatus.IoState.NO, IO_RUNNING))
        .or(() -> errorIf(needsApplierStopped && status.sqlRunning(), RUNNING))
        .or(() -> options.refusal(view.channel()));
  }

  private static void changeSource(ActiveFault<ChangeSource> active) {
    Cluster cluster = active.get(Cluster.class);
    NodeId source =
        active.fault().source().isEmpty() ? null : admin(active).member(active.fault().source());
    ChannelOptions options = active.fault().options();
    for (NodeId node : active.nodes()) {
      ServerView view =
          ((MysqlSoftware) cluster.software(node)).node().view(cluster.queue().nowNanos());
      cluster.deliverLocally(
          node,
          new ServerOrder.ChangeChannel(
              source, options.applyTo(view.channel()), options.position(view.progress().read())));
    }
  }

  private static void changeDelay(ActiveFault<ChangeDelay> active) {
    release(active, ReplicationFault.Throttle.class);
    sendCommand(active, new ReplicaOrder.Delay(active.fault().delay().toNanos()));
  }

  private static void reset(ActiveFault<ResetReplica> active) {
    sendCommand(active, new ServerOrder.ResetReplica(active.fault().isAll()));
    if (active.fault().isAll()) {
      release(active, ReplicationFault.Stop.class);
      release(active, ReplicationFault.Throttle.class);
    }
  }

  private static Optional<Reason> refuseClone(
      ActiveFault<CloneInstance> active, NodeId node, ServerView view) {
    NodeId donor = admin(active).member(active.fault().donor());
    ReplicationObservation servers = active.get(MysqlDeployment.class).servers();
    String address = donor + ":3306";
    boolean isReachable =
        servers.node(donor) != null && active.get(Cluster.class).isLinked(node, donor);
    return errorIf(
            !List.of(view.donors().split(",", -1)).contains(address),
            "ERROR 3869 (HY000): Clone system configuration: "
                + address
                + " is not found in clone_valid_donor_list: "
                + view.donors())
        .or(() -> errorIf(view.isSuperReadOnly(), SUPER_READ_ONLY))
        .or(
            () ->
                errorIf(
                    !isReachable,
                    "ERROR 3862 (HY000): Clone Donor Error: Connect failed: 2003 : Can't connect to MySQL server on '"
                        + address
                        + "'."))
        .or(
            () ->
                errorIf(
                    donor.equals(node)
                        || Stream.of(node, donor)
                            .map(servers::node)
                            .anyMatch(each -> each != null && each.isRebuilding()),
                    CLONING));
  }

  private static void startClone(ActiveFault<CloneInstance> active) {
    Cluster cluster = active.get(Cluster.class);
    MysqlNode donor =
        ((MysqlSoftware) cluster.software(admin(active).member(active.fault().donor()))).node();
    long bytes = ServerResources.clonedBytes(donor.view(cluster.queue().nowNanos()));
    long copyNanos =
        Math.round((double) bytes / (ServerConfig.CLONE_MIB_PER_SECOND << 20) * SimTime.SECOND);
    for (NodeId node : active.nodes()) {
      NodeId source = donor.source().filter(each -> !each.equals(node)).orElse(null);
      cluster.deliverLocally(node, new ServerOrder.CloneFrom(donor.self(), source, copyNanos));
    }
    release(active, ReplicationFault.Stop.class);
    release(active, ReplicationFault.Throttle.class);
  }

  private static void release(ActiveFault<?> active, Class<? extends Fault> type) {
    for (ActiveFault<?> each : active.active(type)) {
      each.release(active.nodes());
    }
  }
}
