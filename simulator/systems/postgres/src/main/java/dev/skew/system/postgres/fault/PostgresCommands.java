package dev.skew.system.postgres.fault;

import dev.skew.kernel.Reason;
import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.postgres.cluster.PostgresDeployment;
import dev.skew.system.postgres.cluster.Servers;
import dev.skew.system.postgres.engine.DataDirectory;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.patroni.Operations;
import dev.skew.system.postgres.server.DatabaseHost;
import dev.skew.system.postgres.server.PostgresSettings;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.Refusal;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.Choices;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.SearchEntry;
import dev.skew.world.fault.spi.Verb;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the declarations of the database's commands have in common. */
public final class PostgresCommands {

  /** How long a tool waits for a host that has stopped responding, or for a long statement. */
  private static final long TIMEOUT_NANOS = 10 * SimTime.MINUTE;

  private static final NodeSelector PRIMARY = NodeSelector.of(NodeSelector.Group.LEADER);

  private PostgresCommands() {}

  public static List<FaultType<?>> all() {
    return Stream.of(
            ProcessFaults.ALL,
            JobFaults.ALL,
            StateFaults.ALL,
            SqlActions.ALL,
            PatroniActions.ALL,
            PoolerActions.ALL)
        .flatMap(List::stream)
        .toList();
  }

  /** Starts a command that applies to the primary unless it names other hosts. */
  static <F extends Fault> Verb.Builder<F> onPrimary(String group, String name, Class<F> type) {
    return FaultType.of(group, name, type)
        .onNodes(PRIMARY, "target hosts: postgres-0, leader, follower, all");
  }

  static <F extends Fault> Verb.Builder<F> fault(String name, Class<F> type) {
    return onPrimary(PostgresSettings.ROLE, name, type);
  }

  static SearchEntry searchOnPrimary(String name, String... strengths) {
    return SearchEntry.at(
        name,
        "--nodes",
        scope -> scope.withRole(PostgresSettings.ROLE).isEmpty() ? List.of() : List.of("leader"),
        strengths);
  }

  static Optional<Reason> refuseStandby(NodeId node, Postgres server) {
    return server.isInRecovery()
        ? Optional.of(PostgresReason.POSTGRES_NOT_PRIMARY.with(node.name()))
        : Optional.empty();
  }

  static void onHosts(ActiveFault<?> active, Consumer<DatabaseHost> action) {
    active.nodes().forEach(node -> active.get(PostgresDeployment.class).runOn(node, action));
  }

  static List<NodeId> select(Fault fault, NodeSelector selector, Choices choices) {
    return choices.ofRole(PostgresSettings.ROLE, selector);
  }

  static Optional<Reason> needsHosts(Fault fault, FaultScope scope) {
    return scope.isTopologyValid() && scope.withRole(PostgresSettings.ROLE).isEmpty()
        ? Optional.of(Refusal.NO_NODES_OF_ROLE.with(PostgresSettings.ROLE))
        : Optional.empty();
  }

  /** A flag whose value can be any text. */
  static Flag<String> text(String name, @Nullable String fallback, String help) {
    return new Flag<>(name, "TEXT", text -> text, ChaosLine::quote, fallback, help);
  }

  static Servers servers(ActiveFault<?> active) {
    return active.get(PostgresDeployment.class).servers();
  }

  /** Whether something is certainly absent. A server that does not run may have it. */
  static boolean noServerHas(FaultScope cluster, Predicate<DataDirectory> hasIt) {
    Optional<Servers> servers =
        cluster.find(PostgresDeployment.class).map(PostgresDeployment::servers);
    return cluster.withRole(PostgresSettings.ROLE).stream()
        .map(member -> servers.flatMap(all -> all.postgres(member.id())))
        .allMatch(server -> server.isPresent() && !hasIt.test(server.get().data()));
  }

  static Optional<Reason> refuseUnlessRunning(ActiveFault<?> active) {
    return refuse(active, (node, server) -> Optional.empty());
  }

  /** Checks each selected server, which must run. */
  static Optional<Reason> refuse(
      ActiveFault<?> active, BiFunction<NodeId, Postgres, Optional<Reason>> check) {
    return active.nodes().stream()
        .flatMap(
            node ->
                servers(active)
                    .postgres(node)
                    .map(server -> check.apply(node, server))
                    .orElseGet(
                        () -> Optional.of(PostgresReason.POSTGRES_NOT_RUNNING.with(node.name())))
                    .stream())
        .findFirst();
  }

  /**
   * Runs a request on some hosts, and answers once: with the first failure, or the last success.
   */
  static void request(
      ActiveFault<?> active,
      List<NodeId> nodes,
      BiConsumer<DatabaseHost, Operations.Response> work) {
    Cluster cluster = active.get(Cluster.class);
    List<NodeId> waiting = new ArrayList<>(nodes);
    for (NodeId node : nodes) {
      BiConsumer<Boolean, Reason> answer =
          (isDone, text) -> {
            if (waiting.remove(node) && (!isDone || waiting.isEmpty())) {
              waiting.clear();
              active.answer(isDone, text);
            }
          };
      NodeHandle handle = Objects.requireNonNull(cluster.handle(node));
      int incarnation = handle.life();
      long deadlineNanos = cluster.queue().nowNanos() + TIMEOUT_NANOS;
      active
          .get(PostgresDeployment.class)
          .runOn(
              node,
              host ->
                  work.accept(
                      host, (isDone, body) -> answer.accept(isDone, Reason.verbatim(body))));
      when(
          cluster,
          () ->
              !waiting.contains(node)
                  || handle.life() != incarnation
                  || cluster.queue().nowNanos() >= deadlineNanos,
          () -> answer.accept(false, PostgresReason.POSTGRES_NO_RESPONSE.with(node.name())));
    }
  }

  /** Ends a fault on a node once its cause has been removed there by any means. */
  static void releaseWhen(ActiveFault<?> active, NodeId node, BooleanSupplier isGone) {
    when(
        active.get(Cluster.class),
        () -> !isActive(active) || isGone.getAsBoolean(),
        () -> active.release(List.of(node)));
  }

  static boolean isActive(ActiveFault<?> active) {
    return active.active(Fault.class).contains(active);
  }

  /** Checks a condition once a second, and acts when it first holds. */
  static void when(Cluster cluster, BooleanSupplier condition, Runnable action) {
    cluster
        .queue()
        .schedule(
            cluster.queue().nowNanos() + SimTime.SECOND,
            payload -> {
              if (condition.getAsBoolean()) {
                action.run();
              } else {
                when(cluster, condition, action);
              }
            },
            null);
  }
}
