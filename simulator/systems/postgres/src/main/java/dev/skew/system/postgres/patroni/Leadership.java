package dev.skew.system.postgres.patroni;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.system.postgres.engine.DataDirectory;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.PostgresEvent;
import dev.skew.system.postgres.engine.Program;
import dev.skew.system.postgres.engine.Timeline;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The part of a cycle in which a member holds the leader key and its server runs. */
final class Leadership {

  /** The time that a former leader gives others to take the key. */
  static final long GRACE_NANOS = 2 * SimTime.SECOND;

  private final Patroni patroni;
  private final Program program;
  private final Dcs dcs;
  private final ManagedServer server;
  private final SynchronousStandbys synchronous;
  private final String self;

  Leadership(Patroni patroni) {
    this.patroni = patroni;
    this.program = patroni.program();
    this.dcs = patroni.dcs();
    this.server = patroni.server();
    this.synchronous = new SynchronousStandbys(patroni);
    this.self = program.self().name();
  }

  /** The key has just been acquired. */
  void begin() {
    patroni.onLockHeld();
    program.report(PostgresEvent.Kind.LOCK_ACQUIRED, "");
    Runnable lead =
        () ->
            dcs.load(
                () ->
                    lead(
                        "acquired session lock as a leader",
                        "promoted self to leader by acquiring session lock"),
                patroni::onDcsError);
    if (patroni.cluster().handover().isPresent()) {
      program.log(Level.INFO, "Cleaning up failover key after acquiring leader lock...");
      dcs.put(ClusterState.FAILOVER, "{}", lead);
    } else {
      lead.run();
    }
  }

  /** The key is its own from an earlier cycle. */
  void renew() {
    if (patroni.config().isPaused() && !server.isPrimary() && !server.role().equals("promoted")) {
      patroni.releaseLock(
          () -> patroni.finish("removed leader lock because postgres is not running as primary"));
      return;
    }
    Runnable lead =
        () ->
            lead(
                HaCycle.NO_ACTION + "I am (" + self + "), the leader with the lock",
                "promoted self to leader because I had the session lock");
    patroni.updateLock(
        () -> patroni.cluster().handover().ifPresentOrElse(each -> onHandover(each, lead), lead));
  }

  private void lead(String message, String promotedMessage) {
    if (server.isPrimary()) {
      publish(() -> synchronous.update(() -> patroni.finish(message)));
    } else if (server.role().equals("promoted") || server.running().isEmpty()) {
      patroni.finish(message);
    } else if (patroni.config().isSynchronous()) {
      synchronous.publish(
          List.of(),
          isDone -> {
            if (isDone) {
              promote(promotedMessage);
            } else {
              patroni.finish(
                  "Postponing promotion because synchronous replication state was updated by somebody else");
            }
          });
    } else {
      promote(promotedMessage);
    }
  }

  private void promote(String message) {
    if (server.running().filter(Postgres::isInRecovery).isPresent() && server.action().isEmpty()) {
      server.setStandbyNames(List.of());
      server.promote();
    }
    patroni.finish(message);
  }

  /** Writes the keys that only the leader writes, where they are missing or have changed. */
  private void publish(Runnable next) {
    DataDirectory data = server.data().orElseThrow();
    ClusterState cluster = patroni.cluster();
    Map<String, String> keys = new LinkedHashMap<>();
    keys.put(ClusterState.INITIALIZE, Long.toString(data.systemId()));
    if (cluster.config().isEmpty()) {
      keys.put(ClusterState.CONFIG, patroni.config().toString());
    }
    if (patroni.config().isFailsafe()) {
      ObjectNode members = JsonText.mapper().createObjectNode();
      Stream.concat(cluster.memberNames().stream(), Stream.of(self))
          .sorted()
          .forEach(name -> members.put(name, Patroni.apiUrl(name)));
      keys.put(ClusterState.FAILSAFE, members.toString());
    }
    if (data.wal().timeline().parent() != null) {
      keys.put(ClusterState.HISTORY, history(data.wal().timeline()));
    }
    dcs.publishPosition(server.lsn(), () -> putAll(keys.entrySet().iterator(), next));
  }

  private void putAll(Iterator<Map.Entry<String, String>> keys, Runnable next) {
    if (keys.hasNext()) {
      Map.Entry<String, String> key = keys.next();
      dcs.put(key.getKey(), key.getValue(), () -> putAll(keys, next));
    } else {
      next.run();
    }
  }

  private static String history(Timeline current) {
    ArrayNode rows = JsonText.mapper().createArrayNode();
    for (Timeline each : current.history().subList(1, current.history().size())) {
      Instant time = Instant.EPOCH.plusNanos(each.wallNanos() / 1_000 * 1_000);
      rows.addArray()
          .add(each.id() - 1)
          .add(each.startLsn())
          .add("no recovery target specified")
          .add(time.toString().replace("Z", "+00:00"))
          .add(each.promoted().name());
    }
    return rows.toString();
  }

  private void onHandover(ClusterState.Handover handover, Runnable otherwise) {
    Consumer<String> reject =
        reason -> {
          program.log(Level.WARN, "manual failover: " + reason);
          program.log(Level.INFO, "Cleaning up failover key");
          dcs.put(ClusterState.FAILOVER, "{}", otherwise);
        };
    if (!handover.leader().isEmpty() && !handover.leader().equals(self)) {
      reject.accept("leader name does not match: " + handover.leader() + " != " + self);
    } else if (handover.candidate().equals(self)) {
      reject.accept("I am already the leader, no need to failover");
    } else {
      patroni
          .election()
          .hasSuccessor(
              handover.candidate().isEmpty()
                  ? patroni.cluster().memberNames()
                  : List.of(handover.candidate()),
              exists -> {
                if (exists && server.action().isEmpty()) {
                  server.run("manual failover: demote", this::handOver);
                  patroni.finish("manual failover: demoting myself");
                } else {
                  reject.accept("no healthy members found, failover is not possible");
                }
              });
    }
  }

  /** The key is released only after the standbys have the shutdown checkpoint. */
  private void handOver(Runnable done) {
    Runnable restart = () -> server.startAsStandby(patroni.leaderToFollow(), done);
    server.demote(
        "graceful",
        () ->
            dcs.publishPosition(
                server.lsn(),
                () ->
                    patroni.releaseLock(
                        () -> {
                          program.log(Level.INFO, "Leader key released");
                          program.after(GRACE_NANOS, restart);
                        })));
  }
}
