package dev.skew.system.etcd.server;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.SimTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Manages leases as etcd 3.4 does ({@code lease/lessor.go}): every member stores them, but only the
 * leader expires them, by proposing revocations every 500 ms. A new leader resets each lease to its
 * full TTL plus the election timeout.
 */
final class Lessor {

  /** How often the leader checks for expired leases. */
  static final long CHECK_INTERVAL_NANOS = 500 * SimTime.MILLISECOND;

  /** {@code expiredLeaseRetryInterval}. */
  private static final long RETRY_NANOS = 3 * SimTime.SECOND;

  /** Half of {@code leaseRevokeRate}, because there are two checks per second. */
  static final int MAX_REVOKES_PER_CHECK = 500;

  private static final long NEVER = Long.MAX_VALUE;

  private static final class Lease {
    final long ttlNanos;
    long expiryNanos;

    Lease(long ttlNanos, long expiryNanos) {
      this.ttlNanos = ttlNanos;
      this.expiryNanos = expiryNanos;
    }
  }

  private final TreeMap<Long, Lease> leases = new TreeMap<>();
  private final long minTtlNanos;
  private boolean primary;

  /**
   * Creates a lessor without leases.
   *
   * @param electionTicks the election timeout, in ticks of one heartbeat interval each
   * @param tickNanos the heartbeat interval
   */
  Lessor(int electionTicks, long tickNanos) {
    this.minTtlNanos = minTtl(electionTicks, tickNanos);
  }

  /**
   * The minimum TTL is 1.5 election timeouts, rounded up to seconds, so that an election alone
   * expires no lease ({@code minTTL} in {@code etcdserver/server.go}, {@code minLeaseTTL} in {@code
   * lessor.go}).
   */
  private static long minTtl(int electionTicks, long tickNanos) {
    long minNanos = 3L * electionTicks / 2 * tickNanos;
    return (minNanos + SimTime.SECOND - 1) / SimTime.SECOND * SimTime.SECOND;
  }

  /** Applies a grant; false if the lease exists. Times are on the node's monotonic clock. */
  boolean grant(long id, long ttlNanos, long nowNanos) {
    if (leases.containsKey(id)) {
      return false;
    }
    long ttl = Math.max(ttlNanos, minTtlNanos);
    leases.put(id, new Lease(ttl, primary ? nowNanos + ttl : NEVER));
    return true;
  }

  /** Applies a keep-alive on the leader; false if the lease is missing or expired. */
  boolean renew(long id, long nowNanos) {
    Lease lease = leases.get(id);
    if (lease == null || !primary || lease.expiryNanos <= nowNanos) {
      return false;
    }
    lease.expiryNanos = nowNanos + lease.ttlNanos;
    return true;
  }

  boolean contains(long id) {
    return leases.containsKey(id);
  }

  /** Applies a revocation; returns whether the lease existed. */
  boolean revoke(long id) {
    return leases.remove(id) != null;
  }

  /** On election, resets every lease to its full TTL plus {@code extendNanos}. */
  void promote(long nowNanos, long extendNanos) {
    primary = true;
    leases.values().forEach(lease -> lease.expiryNanos = nowNanos + lease.ttlNanos + extendNanos);
  }

  /** On loss of leadership, stops expiring leases. */
  void demote() {
    primary = false;
    leases.values().forEach(lease -> lease.expiryNanos = NEVER);
  }

  /**
   * The leases to revoke now, in ID order and up to the limit per check. Each is returned again
   * after {@link #RETRY_NANOS}, in case its revocation was lost.
   */
  List<Long> takeExpired(long nowNanos) {
    List<Long> due = new ArrayList<>();
    for (Map.Entry<Long, Lease> entry : leases.entrySet()) {
      if (due.size() < MAX_REVOKES_PER_CHECK && entry.getValue().expiryNanos <= nowNanos) {
        due.add(entry.getKey());
        entry.getValue().expiryNanos = nowNanos + RETRY_NANOS;
      }
    }
    check(primary || due.isEmpty(), "a follower expires %d leases", due.size());
    return due;
  }

  int size() {
    return leases.size();
  }

  /** The time until a lease expires. Only the leader counts it down. */
  long remainingNanos(long id, long nowNanos) {
    Lease lease = Objects.requireNonNull(leases.get(id));
    return lease.expiryNanos == NEVER ? lease.ttlNanos : lease.expiryNanos - nowNanos;
  }

  /** TTLs by lease ID, for a snapshot. */
  Map<Long, Long> ttls() {
    TreeMap<Long, Long> ttls = new TreeMap<>();
    leases.forEach((id, lease) -> ttls.put(id, lease.ttlNanos));
    return ttls;
  }

  /** Replaces the leases with those of a snapshot. */
  void restore(Map<Long, Long> ttls) {
    leases.clear();
    ttls.forEach((id, ttl) -> leases.put(id, new Lease(ttl, NEVER)));
  }
}
