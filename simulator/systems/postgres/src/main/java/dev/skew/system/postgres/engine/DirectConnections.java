package dev.skew.system.postgres.engine;

import dev.skew.rehearse.shell.Call;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.network.Channel;
import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The application's connections to PostgreSQL, one backend each. */
public final class DirectConnections implements Frontend {

  private static final class Pool {
    final ArrayDeque<Backend> idle = new ArrayDeque<>();
    int size;
    int busy;
  }

  private final Program program;
  private final ServerControl control;
  private final long lifetimeNanos;
  private final Map<NodeId, Pool> pools = new HashMap<>(); // never iterated
  private final Map<Call, Backend> active = new LinkedHashMap<>();

  /**
   * @param lifetimeNanos the age at which a client closes a connection after using it
   */
  public DirectConnections(Program program, ServerControl control, long lifetimeNanos) {
    this.program = program;
    this.control = control;
    this.lifetimeNanos = lifetimeNanos;
  }

  @Override
  public void onRequest(NodeId client, ClientRequest request) {
    Pool pool = pools.computeIfAbsent(client, key -> new Pool());
    Postgres server = control.running().orElse(null);
    Backend backend = server == null ? null : take(server, client, pool);
    if (server == null || backend == null) {
      String error = control.refusal(Role.APP).orElseThrow();
      program.send(client, Channel.CLIENT_REPLY, Statements.failure(request, error));
      return;
    }
    Call call = new Call(client, request.id());
    active.put(call, backend);
    pool.busy++;
    server
        .statements()
        .execute(
            backend,
            request,
            response -> {
              active.remove(call, backend);
              pool.busy--;
              giveBack(server, pool, backend);
              program.send(client, Channel.CLIENT_REPLY, response);
            });
  }

  /** A pool of fixed size replaces the connections that it has lost. */
  private static @Nullable Backend take(Postgres server, NodeId client, Pool pool) {
    pool.idle.removeIf(Backend::isClosed);
    while (pool.idle.isEmpty() || pool.idle.size() + pool.busy < pool.size) {
      Backend opened = server.backends().connect(Role.APP, Role.APP.label(), client);
      if (opened == null) {
        break;
      }
      pool.idle.addLast(opened);
    }
    return pool.idle.pollFirst();
  }

  private void giveBack(Postgres server, Pool pool, Backend backend) {
    if (program.wallNanos() - backend.startedNanos() >= lifetimeNanos
        || pool.idle.size() >= (pool.size > 0 ? pool.size : DEFAULT_IDLE_CONNECTIONS)) {
      server.backends().disconnect(backend);
    } else {
      pool.idle.addFirst(backend);
    }
  }

  @Override
  public void onCancel(Call call) {
    Backend backend = active.get(call);
    if (backend != null) {
      control.running().ifPresent(server -> server.backends().cancel(backend));
    }
  }

  @Override
  public void onPoolOpened(NodeId client, int size) {
    pools.computeIfAbsent(client, key -> new Pool()).size = size;
  }

  @Override
  public void onDisconnect(NodeId client) {
    if (pools.remove(client) != null) {
      control
          .running()
          .map(Postgres::backends)
          .ifPresent(
              backends ->
                  backends.all().stream()
                      .filter(each -> each.client().equals(Optional.of(client)))
                      .filter(each -> each.role() == Role.APP)
                      .toList()
                      .forEach(backends::disconnect));
    }
  }
}
