package dev.skew.system.postgres.patroni;

import dev.skew.kernel.SimTime;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.system.postgres.engine.Environment;
import dev.skew.system.postgres.engine.Program;
import dev.skew.world.network.Channel;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Calls the REST API of other members, all at once. */
final class Peers {

  private static final long TIMEOUT_NANOS = 2 * SimTime.SECOND;

  private record Pending(NodeId peer, Consumer<Optional<RestMessage.Reply>> done) {}

  private final Program program;
  private final PatroniHost host;
  private final Environment environment;
  private final Map<Long, Pending> pending = new TreeMap<>();

  Peers(Program program, PatroniHost host, Environment environment) {
    this.environment = environment;
    this.program = program;
    this.host = host;
  }

  /** Passes the status of the other members whose server runs. */
  void statuses(Collection<String> members, Consumer<List<RestMessage.Reply>> next) {
    call(
        members,
        /* isFailsafe= */ false,
        all -> next.accept(all.stream().filter(RestMessage.Reply::isRunning).toList()));
  }

  /** Passes the replies that arrive in time. */
  void call(
      Collection<String> members, boolean isFailsafe, Consumer<List<RestMessage.Reply>> next) {
    List<NodeId> peers =
        members.stream()
            .distinct()
            .flatMap(name -> host.resolve(name).stream())
            .filter(each -> !each.equals(program.self()))
            .toList();
    List<Optional<RestMessage.Reply>> results = new ArrayList<>();
    long sentNanos = program.nowNanos();
    for (NodeId peer : peers) {
      long id = host.newRequestId();
      pending.put(
          id,
          new Pending(
              peer,
              result -> {
                results.add(result);
                log(peer, isFailsafe, program.nowNanos() - sentNanos > TIMEOUT_NANOS / 2, result);
                if (results.size() == peers.size()) {
                  next.accept(results.stream().flatMap(Optional::stream).toList());
                }
              }));
      program.send(peer, Channel.SERVICE_REQUEST, new RestMessage.Call(id, isFailsafe));
      program.after(TIMEOUT_NANOS, () -> onTimeout(id, peer));
    }
    if (peers.isEmpty()) {
      next.accept(List.of());
    }
  }

  void onReply(RestMessage.Reply reply) {
    complete(reply.id(), reply);
  }

  void onUnreachable(NodeId peer) {
    pending.entrySet().stream()
        .filter(each -> each.getValue().peer().equals(peer))
        .map(Map.Entry::getKey)
        .toList()
        .forEach(id -> complete(id, null));
  }

  private void onTimeout(long id, NodeId peer) {
    if (pending.containsKey(id)) {
      program.disconnect(peer, Channel.SERVICE_REQUEST);
      complete(id, null);
    }
  }

  private void complete(long id, RestMessage.@Nullable Reply reply) {
    Pending call = pending.remove(id);
    if (call != null) {
      call.done().accept(Optional.ofNullable(reply));
    }
  }

  private void log(
      NodeId peer, boolean isFailsafe, boolean isTimeout, Optional<RestMessage.Reply> result) {
    if (result.isEmpty()) {
      program.log(
          Level.WARN,
          "Request failed to %s: %s %s%s"
              .formatted(
                  peer.name(),
                  isFailsafe ? "POST" : "GET",
                  Patroni.apiUrl(peer.name()),
                  environment.namesCauses()
                      ? " (" + cause(peer, isFailsafe, isTimeout) + ")"
                      : ""));
    }
  }

  /** The message of urllib3, without the address of its connection object. */
  private String cause(NodeId peer, boolean isFailsafe, boolean isTimeout) {
    String pool = "HTTPConnectionPool(host='%s', port=%s): ".formatted(peer.name(), Patroni.PORT);
    String error;
    if (environment.isCut(program.self(), peer)) {
      error =
          "ConnectTimeoutError('Connection to " + peer.name() + " timed out. (connect timeout=2)')";
    } else if (isTimeout) {
      error = "ReadTimeoutError(\"" + pool + "Read timed out. (read timeout=2)\")";
    } else {
      error =
          "NewConnectionError('Failed to establish a new connection: [Errno 111] Connection refused')";
    }
    return pool
        + "Max retries exceeded with url: /%s (Caused by %s)"
            .formatted(isFailsafe ? "failsafe" : "patroni", error);
  }
}
