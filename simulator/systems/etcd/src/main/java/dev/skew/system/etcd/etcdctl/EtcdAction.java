package dev.skew.system.etcd.etcdctl;

import dev.skew.system.etcd.server.EtcdRpc;
import dev.skew.system.etcd.server.GrpcCode;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.Optional;

/** The operator actions of {@code chaos etcd}. */
public sealed interface EtcdAction extends Fault {

  /** The size of a runaway writer's values, below etcd's request limit of 1.5 MiB. */
  int VALUE_BYTES = 1 << 20;

  long MIN_QUOTA_BYTES = 64L << 10;
  long MAX_QUOTA_BYTES = 64L << 30;
  int MAX_WATCHERS = 1_000_000;
  Duration MAX_RETENTION = Duration.ofDays(365);
  Duration MAX_VALIDITY = Duration.ofDays(3_650);

  /** The longest percent-encoded key or value; two of them fit into one command line. */
  int MAX_TEXT_LENGTH = 1_800;

  @Override
  default boolean isRemedy() {
    return true;
  }

  /** A request to the member that {@code via} names, or to the leader if it is empty. */
  sealed interface Request extends EtcdAction {
    String via();
  }

  /** Ends runaway writers and additional watchers, or only the client with a name. */
  record StopClients(String name) implements EtcdAction {}

  /** An operator deletes a data directory. */
  record Wipe() implements EtcdAction {

    @Override
    public boolean erasesData() {
      return true;
    }
  }

  record Chown(DataOwner owner) implements EtcdAction {

    /** The server cannot open a directory that belongs to root. */
    @Override
    public boolean isRemedy() {
      return owner != DataOwner.ROOT;
    }

    @Override
    public boolean isOperatorAct() {
      return true;
    }
  }

  /**
   * Adds a member without touching its data directory.
   *
   * @param isManual whether the operator must configure and start it
   */
  record AddMember(String via, boolean isLearner, boolean isManual) implements Request {}

  /** An etcdctl call that failed at a member and changed only its metrics. */
  record FailedCall(EtcdRpc method, GrpcCode code, Duration took) implements EtcdAction {

    public FailedCall {
      requireDuration("took", took, Duration.ZERO, Duration.ofDays(1));
    }

    @Override
    public boolean isTelemetryOnly() {
      return true;
    }
  }

  record PromoteMember(String via) implements Request {}

  record RemoveMember(String via) implements Request {}

  /** Transfers leadership from a specific leader. */
  record MoveLeader(String via) implements Request {}

  /** Writes a key that no workload uses. */
  record Put(String via, String key, String value, long lease, Duration timeout)
      implements Request {

    public Put {
      requireTimeout(timeout);
    }
  }

  /** Deletes keys that no workload uses. */
  record Delete(String via, String key, String end, Duration timeout) implements Request {

    public Delete {
      requireTimeout(timeout);
    }
  }

  record GrantLease(String via, long lease, Duration ttl) implements Request {
    public GrantLease {
      requireDuration("ttl", ttl, Duration.ZERO, MAX_RETENTION);
    }
  }

  /** Ends a lease and deletes its keys. */
  record RevokeLease(String via, long lease) implements Request {}

  /** Copies the keys with a prefix from one member to the cluster of another. */
  record Mirror(String via, String prefix) implements Request {}

  /** Compacts up to a revision, or up to the current one for 0. */
  record Compact(long revision, String via) implements Request {}

  /** Defragments members one at a time. The timeout applies to each. */
  record Defragment(Duration timeout) implements EtcdAction {

    public Defragment {
      requireTimeout(timeout);
    }
  }

  /** Clears all alarms. */
  record Disarm(String via) implements Request {}

  /** Changes the flags that members use from their next start. */
  record Configure(Optional<Long> quotaBytes, Optional<Duration> autoCompaction)
      implements EtcdAction {

    public Configure {
      if (quotaBytes.isEmpty() && autoCompaction.isEmpty()) {
        throw new IllegalArgumentException("requires --quota or --auto-compaction");
      }
      quotaBytes.ifPresent(Configure::requireQuota);
      autoCompaction.ifPresent(Configure::requireRetention);
    }

    public static void requireQuota(long bytes) {
      requireSize("quota", bytes, MIN_QUOTA_BYTES, MAX_QUOTA_BYTES);
    }

    public static void requireRetention(Duration time) {
      requireDuration("auto-compaction", time, Duration.ZERO, MAX_RETENTION);
    }
  }

  /** Saves a member's database under a file name. */
  record SaveSnapshot(String file, Duration timeout) implements EtcdAction {

    public SaveSnapshot {
      requireTimeout(timeout);
    }
  }

  /** Describes a saved database. */
  record SnapshotStatus(String file) implements EtcdAction {}

  /** Deletes a saved database. */
  record DeleteSnapshot(String file) implements EtcdAction {}

  /**
   * Starts members of a new cluster from a saved database.
   *
   * @param members all members of the new cluster, if the command restores only some
   */
  record RestoreSnapshot(
      String file, Optional<NodeSelector> members, long bumpRevision, boolean isOffline)
      implements EtcdAction {}

  /** Restarts a member as the only voter. */
  record ForceNewCluster(boolean isOffline) implements EtcdAction {}

  record RenewCertificate(Duration validity) implements EtcdAction {

    public RenewCertificate {
      requireDuration("validity", validity, Duration.ofSeconds(1), MAX_VALIDITY);
    }
  }

  private static void requireTimeout(Duration timeout) {
    requireDuration("timeout", timeout, Duration.ofMillis(1), Duration.ofDays(1));
  }

  static void requireSize(String flag, long bytes, long min, long max) {
    if (bytes < min || bytes > max) {
      throw outOfRange(flag, Quantities.size(min), Quantities.size(max), Quantities.size(bytes));
    }
  }

  static void requireDuration(String flag, Duration time, Duration min, Duration max) {
    if (time.compareTo(min) < 0 || time.compareTo(max) > 0) {
      throw outOfRange(
          flag, Quantities.duration(min), Quantities.duration(max), Quantities.duration(time));
    }
  }

  private static IllegalArgumentException outOfRange(
      String flag, String min, String max, String got) {
    return new IllegalArgumentException(
        "%s must be between %s and %s, got %s".formatted(flag, min, max, got));
  }
}
