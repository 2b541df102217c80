package dev.skew.system.postgres.patroni;

import dev.skew.observe.log.LogLine.Level;
import dev.skew.system.postgres.engine.DataDirectory;
import dev.skew.system.postgres.engine.Program;
import dev.skew.system.postgres.engine.Timeline;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** One run of the HA loop. Every path ends in {@link Patroni#finish} or in a DCS error. */
final class HaCycle {
  /** Starts the result of a cycle that changed nothing, which is logged without the lock owner. */
  static final String NO_ACTION = "no action. ";

  private final Patroni patroni;
  private final Program program;
  private final Dcs dcs;
  private final ManagedServer server;
  private final Leadership leadership;
  private final String self;

  HaCycle(Patroni patroni) {
    this.patroni = patroni;
    this.program = patroni.program();
    this.dcs = patroni.dcs();
    this.server = patroni.server();
    this.leadership = new Leadership(patroni);
    this.self = program.self().name();
  }

  /** Acts on the keys that were last read. */
  void decide() {
    server.refresh();
    if (server.action().isPresent()) {
      duringAction(server.action().get());
    } else if (server.takeStartFailure()) {
      finishWithoutLock(
          "removed leader key after trying and failing to start postgres",
          "failed to start postgres");
    } else if (server.data().isEmpty()) {
      bootstrap();
    } else if (server.running().isEmpty()) {
      recover();
    } else if (dcs.hasLock()) {
      leadership.renew();
    } else if (patroni.leaderName().isPresent()) {
      follow(
          "demoting self because I do not have the lock and I was a leader",
          NO_ACTION
              + "I am (%s), a secondary, and following a leader (%s)"
                  .formatted(self, patroni.leaderName().get()));
    } else {
      patroni.election().isHealthiest(this::race);
    }
  }

  private void duringAction(String action) {
    if (dcs.hasLock()) {
      patroni.updateLock(() -> patroni.finish("updated leader lock during " + action));
    } else {
      patroni.finish(action + " in progress");
    }
  }

  private void finishWithoutLock(String ifReleased, String otherwise) {
    if (dcs.hasLock()) {
      patroni.releaseLock(() -> patroni.finish(ifReleased));
    } else {
      patroni.finish(otherwise);
    }
  }

  private void bootstrap() {
    Optional<NodeId> leader = patroni.leaderToFollow();
    if (leader.isEmpty() || patroni.config().isPaused()) {
      finishWithoutLock(
          "released leader key voluntarily as data dir empty and currently leader",
          patroni.config().isPaused()
              ? "running with empty data directory"
              : "waiting for leader to bootstrap");
    } else {
      String name = "bootstrap from leader '" + leader.get().name() + "'";
      server.run(name, done -> server.reinitialize(leader.get(), done));
      patroni.finish("trying to " + name);
    }
  }

  /** The server does not run. A leader keeps its key while it restarts it. */
  private void recover() {
    if (patroni.config().isPaused()) {
      finishWithoutLock(
          "removed leader lock because postgres is not running", "postgres is not running");
    } else if (!dcs.hasLock()) {
      restart();
    } else if (!patroni.config().failsOverAfterCrash()) {
      patroni.updateLock(this::restart);
    } else {
      patroni
          .election()
          .hasSuccessor(
              patroni.cluster().memberNames(),
              exists -> {
                if (exists) {
                  program.log(Level.INFO, "Primary crashed. Failing over.");
                  patroni.releaseLock(
                      () -> patroni.finish("stopped PostgreSQL to fail over after a crash"));
                } else {
                  patroni.updateLock(this::restart);
                }
              });
    }
  }

  private void restart() {
    program.log(Level.WARN, "Postgresql is not running.");
    if (server.needsCrashRecovery()
        && (patroni.leaderName().isEmpty() || patroni.config().usesRewind())) {
      act("doing crash recovery in a single user mode", server::recoverFromCrash);
    } else if (dcs.hasLock()) {
      start("starting as readonly because i had the session lock");
    } else {
      unlessDiverged(() -> start("starting as a secondary"));
    }
  }

  private void start(String message) {
    act(
        "restarting after failure",
        message,
        done -> server.startAsStandby(patroni.leaderToFollow(), done));
  }

  private void race(boolean isHealthiest) {
    if (isHealthiest) {
      dcs.acquireLock(
          isAcquired -> {
            if (isAcquired) {
              leadership.begin();
            } else {
              program.log(Level.INFO, "Could not take out TTL lock");
              followWinner(
                  "demoted self after trying and failing to obtain lock",
                  "following new leader after trying and failing to obtain lock");
            }
          },
          patroni::onDcsError);
    } else {
      program.after(
          patroni.cluster().handover().isPresent() ? Leadership.GRACE_NANOS : 0,
          () ->
              followWinner(
                  "demoting self because i am not the healthiest node",
                  "following a different leader because i am not the healthiest node"));
    }
  }

  private void followWinner(String ifPrimary, String otherwise) {
    dcs.load(() -> follow(ifPrimary, otherwise), patroni::onDcsError);
  }

  private void follow(String ifPrimary, String otherwise) {
    boolean isPaused = patroni.config().isPaused();
    if (dcs.hasLock()) {
      decide(); // an attempt to take the key has succeeded after it timed out
    } else if (server.isPrimary() && isPaused) {
      patroni.finish("continue to run as primary without lock");
    } else if (server.isPrimary() || server.role().equals("promoted")) {
      act(
          "starting after demotion",
          ifPrimary,
          done -> {
            server.demoteImmediately("immediate-nolock");
            done.run();
          });
    } else if (isPaused && patroni.leaderToFollow().isEmpty()) {
      patroni.finish(NO_ACTION + "I am (" + self + ")");
    } else {
      unlessDiverged(
          () -> {
            if (server.action().isEmpty() && !server.isPrimary()) {
              server.follow(patroni.leaderToFollow());
              if (!isPaused) {
                server.resumeReplay();
              }
            }
            patroni.finish(otherwise);
          });
    }
  }

  /** Rewinds a server that has WAL outside the leader's history. */
  private void unlessDiverged(Runnable next) {
    Optional<NodeId> leader = patroni.leaderToFollow();
    Optional<NodeId> source = server.running().flatMap(each -> each.receiver().streamingFrom());
    if (leader.isEmpty() || leader.equals(source) || !patroni.config().usesRewind()) {
      next.run();
      return;
    }
    patroni
        .peers()
        .statuses(
            List.of(leader.get().name()),
            replies -> {
              if (replies.stream().anyMatch(this::hasDivergedFrom)) {
                act(
                    "running pg_rewind from " + leader.get().name(),
                    done -> server.rewind(leader.get(), done));
              } else {
                next.run();
              }
            });
  }

  private boolean hasDivergedFrom(RestMessage.Reply leader) {
    Timeline history = Objects.requireNonNull(leader.timeline());
    return leader.isPrimary()
        && server
            .data()
            .map(DataDirectory::wal)
            .filter(wal -> !history.contains(wal.timeline(), wal.endLsn()))
            .isPresent();
  }

  private void act(String action, Consumer<Runnable> work) {
    act(action, action, work);
  }

  /** An operator's request may have started another action while this cycle waited for a reply. */
  private void act(String action, String message, Consumer<Runnable> work) {
    if (server.action().isPresent() || server.data().isEmpty()) {
      decide();
    } else {
      server.run(action, work);
      patroni.finish(message);
    }
  }
}
