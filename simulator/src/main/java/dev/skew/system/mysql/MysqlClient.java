package dev.skew.system.mysql;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Hosts.Reach;
import dev.skew.rehearse.shell.Queries;
import dev.skew.rehearse.shell.Tool;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.topology.NodeId;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * {@code mysql -e QUERY}: there is one place to ask. Of the replicas' own states a server has but
 * its own, so that {@code -h} or the machine where it is typed chooses one.
 */
record MysqlClient(Hosts hosts, Queries queries) implements Tool {

  private static final Set<String> LOCAL = Set.of("localhost", "127.0.0.1"); // never iterated

  private static final int ETIMEDOUT = 110;
  private static final int ECONNREFUSED = 111;

  @Override
  public Turn run(Call call) {
    String statement = valueOf("-e", call);
    if (statement == null) {
      return Turn.fail(1, "mysql: interactive mode is not supported; use mysql -e 'QUERY'");
    }
    String named = valueOf("-h", call);
    String own = call.host() == null ? null : call.host().name();
    String server = named == null || LOCAL.contains(named) ? own : named;
    Optional<String> failure = server == null ? Optional.empty() : connect(call, server);
    if (failure.isPresent()) {
      return Turn.fail(1, failure.get());
    }
    return ReplicaThreads.run(server, statement)
        .orElseGet(
            () ->
                queries.ask(
                    statement,
                    answer -> answer.onlyOf("Replica_Host", server).onlyOf("Slave_Host", server)));
  }

  /** Why a server is not reached, in the client's words; empty where it is. */
  private Optional<String> connect(Call call, String name) {
    Optional<Machine> machine = hosts.named(name);
    if (machine.isEmpty()) {
      return Optional.of("ERROR 2005 (HY000): Unknown MySQL server host '" + name + "' (-2)");
    }
    NodeId server = machine.get().id();
    Reach reach =
        machine.get().role().equals("mysql") ? hosts.reach(call.host(), server) : Reach.REFUSES;
    if (reach == Reach.ANSWERS) {
      return Optional.empty();
    }
    return Optional.of(
        server.equals(call.host())
            ? "ERROR 2002 (HY000): Can't connect to local MySQL server through socket"
                + " '/var/run/mysqld/mysqld.sock' (111)"
            : "ERROR 2003 (HY000): Can't connect to MySQL server on '%s' (%d)"
                .formatted(name, reach == Reach.REFUSES ? ECONNREFUSED : ETIMEDOUT));
  }

  private static @Nullable String valueOf(String flag, Call call) {
    int at = call.words().indexOf(flag);
    return at < 0 || at + 1 == call.words().size() ? null : call.words().get(at + 1);
  }
}
