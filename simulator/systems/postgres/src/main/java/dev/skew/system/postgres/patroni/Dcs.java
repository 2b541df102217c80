package dev.skew.system.postgres.patroni;

import dev.skew.kernel.SimTime;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.rehearse.simulation.CoordinationPort;
import dev.skew.system.postgres.engine.Program;
import dev.skew.world.kv.Coordination;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A member's client of the distributed configuration store. All of its keys share one lease. Each
 * call tries one server after the other until {@code retry_timeout} has passed.
 */
final class Dcs {

  private static final long RETRY_PAUSE_NANOS = SimTime.SECOND / 4;

  private static final long WATCH_NANOS = 60 * SimTime.MINUTE;

  private final Program program;
  private final CoordinationPort port;
  private final PatroniHost host;
  private ClusterState known = ClusterState.EMPTY;
  private int server;
  private long lease;
  private long leaseTtlNanos;
  private long refreshedWallNanos;
  private long lastSeenWallNanos;

  Dcs(Program program, PatroniHost host) {
    this.program = program;
    this.port = host.port();
    this.host = host;
    this.server = host.random().nextInt(port.servers().size());
  }

  /** The same client for the code that runs after SIGTERM. */
  Dcs continueIn(Program other) {
    Dcs next = new Dcs(other, host);
    next.known = known;
    next.server = server;
    next.lease = lease;
    next.leaseTtlNanos = leaseTtlNanos;
    next.refreshedWallNanos = refreshedWallNanos;
    return next;
  }

  /** The keys as they were last read. */
  ClusterState known() {
    return known;
  }

  long lastSeenWallNanos() {
    return lastSeenWallNanos;
  }

  boolean hasLock() {
    return known.leader().filter(program.self().name()::equals).isPresent();
  }

  /** Reads the keys for the HA loop. */
  void load(Runnable next, Runnable onError) {
    read(
        cluster -> {
          cluster.ifPresent(latest -> known = latest);
          (cluster.isPresent() ? next : onError).run();
        });
  }

  /** Passes the keys, or empty if no server answers. */
  void read(Consumer<Optional<ClusterState>> next) {
    call(
        new Coordination.Range(ClusterState.PREFIX),
        deadline(),
        result -> {
          boolean isRead = result.status() == CoordinationPort.Status.OK;
          lastSeenWallNanos = isRead ? program.wallNanos() : lastSeenWallNanos;
          next.accept(isRead ? Optional.of(new ClusterState(result.entries())) : Optional.empty());
        });
  }

  /** Creates the leader key, and passes whether it did not exist. */
  void acquireLock(Consumer<Boolean> next, Runnable onError) {
    long deadline = deadline();
    refreshLease(
        false, deadline, () -> putLeader(Coordination.ABSENT, deadline, next, onError), onError);
  }

  /**
   * Extends the lease of the leader key. If the key has another lease, it is overwritten without a
   * condition, as in Patroni 3.0.2. Since 3.0.3, Patroni first compares the owner.
   */
  void updateLock(Runnable next, Runnable onRefused, Runnable onError) {
    long deadline = deadline();
    refreshLease(
        /* isForced= */ true,
        deadline,
        () -> {
          if (known.entry(ClusterState.LEADER).lease() == lease) {
            next.run();
          } else if (host.checksOwner()) {
            retakeLock(deadline, isSet -> (isSet ? next : onRefused).run(), onError);
          } else {
            putLeader(Coordination.ANY_REVISION, deadline, isSet -> next.run(), onError);
          }
        },
        onError);
  }

  /** Sets the leader key if it is still the member's own, or if it has expired. */
  private void retakeLock(long deadline, Consumer<Boolean> next, Runnable onError) {
    putLeader(
        known.entry(ClusterState.LEADER).revision(),
        deadline,
        isSet -> {
          if (isSet) {
            next.accept(true);
          } else {
            putLeader(Coordination.ABSENT, deadline, next, onError);
          }
        },
        onError);
  }

  /** Deletes the leader key if it is still the one that was read. */
  void releaseLock(Runnable next) {
    Coordination.Entry leader = known.entry(ClusterState.LEADER);
    if (hasLock()) {
      call(
          new Coordination.Delete(leader.key(), leader.revision()),
          deadline(),
          any -> load(next, next));
    } else {
      next.run();
    }
  }

  void publishPosition(long lsn, Runnable next) {
    put(ClusterState.STATUS, "{\"optime\":" + lsn + "}", next);
  }

  /** Writes the member's own key, if it has changed or expired. */
  void publishMember(String json, Runnable next) {
    Coordination.Entry own = known.entry(ClusterState.MEMBERS + program.self().name());
    refreshLease(
        /* isForced= */ false,
        deadline(),
        () -> {
          if (own.lease() == lease && own.value().equals(json)) {
            next.run();
          } else {
            write(own.key(), json, lease, Coordination.ANY_REVISION, deadline(), any -> next.run());
          }
        },
        next);
  }

  /** Sets a key unless it has that value, and ignores a failure. */
  void put(String key, String value, Runnable next) {
    Coordination.Entry old = known.entry(key);
    if (old.value().equals(value)) {
      next.run();
    } else {
      write(old.key(), value, 0, Coordination.ANY_REVISION, deadline(), any -> next.run());
    }
  }

  /**
   * Sets a key that has not changed since it was read, reads all keys, and passes whether it did.
   */
  void replace(String key, String value, Consumer<Boolean> next) {
    Coordination.Entry old = known.entry(key);
    Runnable failed = () -> next.accept(false);
    write(
        old.key(),
        value,
        0,
        old.revision(),
        deadline(),
        status -> load(() -> next.accept(status == CoordinationPort.Status.OK), failed));
  }

  /** Waits for a change of the leader or the configuration, on any server. */
  final class Watch {
    private final Coordination keys =
        new Coordination.Watch(
            List.of(known.entry(ClusterState.LEADER), known.entry(ClusterState.CONFIG)));
    private final Runnable onChange;
    private long request;
    private boolean isStopped;

    private Watch(Runnable onChange) {
      this.onChange = onChange;
    }

    void stop() {
      isStopped = true;
      port.cancel(request);
    }

    private void submit() {
      if (!isStopped) {
        request = port.submit(currentServer(), keys, WATCH_NANOS, program.guard(this::onResult));
      }
    }

    private void onResult(CoordinationPort.Result result) {
      if (!isStopped && result.status() == CoordinationPort.Status.OK) {
        onChange.run();
      } else if (!isStopped) {
        server++;
        program.after(SimTime.SECOND, this::submit);
      }
    }
  }

  Watch watch(Runnable onChange) {
    Watch watch = new Watch(onChange);
    watch.submit();
    return watch;
  }

  private void putLeader(long ifRevision, long deadline, Consumer<Boolean> next, Runnable onError) {
    write(
        ClusterState.PREFIX + ClusterState.LEADER,
        program.self().name(),
        lease,
        ifRevision,
        deadline,
        status -> {
          switch (status) {
            case OK, CONFLICT -> next.accept(status == CoordinationPort.Status.OK);
            case NO_LEASE ->
                refreshLease(
                    true, deadline, () -> putLeader(ifRevision, deadline, next, onError), onError);
            case UNAVAILABLE -> onError.run();
          }
        });
  }

  private void write(
      String key,
      String value,
      long withLease,
      long ifRevision,
      long deadline,
      Consumer<CoordinationPort.Status> next) {
    call(
        new Coordination.Put(key, value, withLease, ifRevision),
        deadline,
        result -> {
          if (result.status() == CoordinationPort.Status.NO_LEASE && withLease == lease) {
            lease = 0;
          }
          next.accept(result.status());
        });
  }

  private void refreshLease(boolean isForced, long deadline, Runnable next, Runnable onError) {
    DynamicConfig config = host.config();
    lease = leaseTtlNanos == config.ttlNanos() ? lease : 0;
    if (!isForced
        && lease != 0
        && refreshedWallNanos + config.loopWaitNanos() > program.wallNanos()) {
      next.run();
      return;
    }
    long id = lease != 0 ? lease : host.random().nextLong(Long.MAX_VALUE - 1) + 1;
    call(
        lease != 0 ? new Coordination.KeepAlive(id) : new Coordination.Grant(id, config.ttlNanos()),
        deadline,
        result -> {
          switch (result.status()) {
            case OK, CONFLICT -> {
              lease = id;
              leaseTtlNanos = config.ttlNanos();
              refreshedWallNanos = program.wallNanos();
              next.run();
            }
            case NO_LEASE -> {
              lease = 0;
              refreshLease(/* isForced= */ true, deadline, next, onError);
            }
            case UNAVAILABLE -> onError.run();
          }
        });
  }

  private void call(Coordination operation, long deadline, Consumer<CoordinationPort.Result> next) {
    NodeId target = currentServer();
    long shareNanos =
        Math.max(SimTime.SECOND, host.config().retryTimeoutNanos() / port.servers().size());
    long timeoutNanos =
        Math.max(RETRY_PAUSE_NANOS, Math.min(shareNanos, deadline - program.nowNanos()));
    Consumer<CoordinationPort.Result> retry =
        result -> {
          if (result.status() != CoordinationPort.Status.UNAVAILABLE) {
            next.accept(result);
            return;
          }
          server += target.equals(currentServer()) ? 1 : 0;
          if (program.nowNanos() + RETRY_PAUSE_NANOS < deadline) {
            program.after(RETRY_PAUSE_NANOS, () -> call(operation, deadline, next));
          } else {
            program.log(Level.ERROR, "Request to server http://" + target.name() + ":2379 failed");
            next.accept(result);
          }
        };
    port.submit(target, operation, timeoutNanos, program.guard(retry));
  }

  private NodeId currentServer() {
    return port.servers().get(Math.floorMod(server, port.servers().size()));
  }

  private long deadline() {
    return program.nowNanos() + host.config().retryTimeoutNanos();
  }
}
