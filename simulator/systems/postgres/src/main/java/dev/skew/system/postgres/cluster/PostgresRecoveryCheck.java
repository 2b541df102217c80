package dev.skew.system.postgres.cluster;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.DataRecovery;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.system.postgres.engine.Parameter;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.Role;
import dev.skew.system.postgres.pooler.PgBouncer;
import dev.skew.system.postgres.server.DatabaseHost;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The database has recovered when one primary commits, and all other servers stream from it. */
final class PostgresRecoveryCheck implements RecoveryCheck, DataRecovery {

  /** The unarchived WAL files that count as normal. */
  private static final long MAX_SEGMENTS = 4;

  private final Servers servers;
  private final BooleanSupplier isFailoverRequested;
  private long unrecoverable;

  /**
   * @param isFailoverRequested whether an operator has promoted a server; earlier losses are not
   *     theirs
   */
  PostgresRecoveryCheck(Servers servers, BooleanSupplier isFailoverRequested) {
    this.isFailoverRequested = isFailoverRequested;
    this.servers = servers;
  }

  @Override
  public List<RecoveryProblem> problems(long atNanos) {
    List<RecoveryProblem> problems = new ArrayList<>();
    List<NodeId> primaries = servers.primaries();
    if (primaries.isEmpty()) {
      problems.add(RecoveryProblem.state("PostgreSQL has no primary"));
    } else if (primaries.size() > 1) {
      problems.add(
          RecoveryProblem.of(
              RecoveryProblem.Kind.SERVER,
              primaries,
              "PostgreSQL has " + primaries.size() + " primaries"));
    }
    for (NodeId node : servers.members()) {
      servers.host(node).ifPresent(host -> addProblems(node, host, atNanos, problems));
    }
    unrecoverable = isFailoverRequested.getAsBoolean() ? unrecoverable : servers.lostCommits();
    return problems;
  }

  private void addProblems(
      NodeId node, DatabaseHost host, long atNanos, List<RecoveryProblem> problems) {
    if (host.patroni()
        .filter(each -> each.config().isPaused() && node.equals(servers.newest()))
        .isPresent()) {
      problems.add(RecoveryProblem.measure("Patroni is paused"));
    }
    if (host.pgbouncer().filter(PgBouncer::isPaused).isPresent()) {
      problems.add(RecoveryProblem.measure("PgBouncer is paused on " + node.name()));
    }
    Postgres server = host.postgres().orElse(null);
    if (server == null) {
      problems.add(RecoveryProblem.server(node, "does not run PostgreSQL"));
      return;
    }
    server
        .backends()
        .refusal(Role.APP)
        .ifPresent(
            error ->
                problems.add(
                    RecoveryProblem.server(
                        node, "refuses the application: " + error.replace("FATAL:  ", ""))));
    (server.isInRecovery() ? standbyProblem(node, server, atNanos) : primaryProblem(node, server))
        .ifPresent(problems::add);
  }

  private Optional<RecoveryProblem> standbyProblem(NodeId node, Postgres standby, long atNanos) {
    if (servers.isDiverged(node)) {
      return Optional.of(
          RecoveryProblem.server(node, "has diverged from " + servers.newest().name()));
    }
    if (standby.replay().isPaused()) {
      return Optional.of(RecoveryProblem.measure("replay is paused on " + node.name()));
    }
    if (!servers.isStreaming(standby) && servers.primary().isPresent()) {
      return Optional.of(RecoveryProblem.server(node, "does not stream from the primary"));
    }
    return servers.isLagging(standby, atNanos)
        ? Optional.of(
            RecoveryProblem.state(
                "%s is %s s behind the primary"
                    .formatted(node.name(), servers.lagNanos(standby, atNanos) / SimTime.SECOND)))
        : Optional.empty();
  }

  private static Optional<RecoveryProblem> primaryProblem(NodeId node, Postgres primary) {
    String name = node.name();
    if (primary.archiver().discards()
        || (primary.archiver().isOn()
            && primary.parameters().text(Parameter.ARCHIVE_COMMAND).isBlank())) {
      return Optional.of(RecoveryProblem.measure(name + " does not archive its WAL"));
    }
    if (primary.archiver().backlog() > MAX_SEGMENTS) {
      return Optional.of(
          RecoveryProblem.state(
              name + " has " + primary.archiver().backlog() + " WAL files to archive"));
    }
    return primary
        .writeRefusal("INSERT")
        .map(
            error ->
                RecoveryProblem.state(name + " refuses writes: " + error.replace("ERROR:  ", "")));
  }

  @Override
  public boolean isRunning(NodeId host) {
    return servers.postgres(host).isPresent();
  }

  @Override
  public Function<String, List<String>> recoverableFrom(NodeId host) {
    PostgresCopies copies = new PostgresCopies(servers);
    return key -> copies.rowAfterReplay(host, key);
  }

  @Override
  public long lostWrites() {
    return servers.lostCommits();
  }

  @Override
  public long unrecoverableWrites() {
    return unrecoverable;
  }
}
