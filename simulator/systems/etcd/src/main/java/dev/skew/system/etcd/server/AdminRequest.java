package dev.skew.system.etcd.server;

import dev.skew.kernel.TraceFields;
import dev.skew.world.network.WireMessage;
import dev.skew.world.raft.MembershipChange;
import dev.skew.world.topology.NodeId;

/**
 * An administrative request from an operator or tool, answered by a {@link
 * dev.skew.world.kv.ClientResponse} with the same ID.
 */
public sealed interface AdminRequest extends WireMessage {

  long id();

  @Override
  default int sizeBytes() {
    return 120;
  }

  @Override
  default void describe(TraceFields fields) {
    fields.put("request", id());
  }

  /** Transfers leadership; only the leader accepts it ({@code etcdctl move-leader}). */
  record MoveLeader(long id, NodeId to) implements AdminRequest {

    @Override
    public String kind() {
      return "move-leader-request";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("request", id).put("to", to.name());
    }
  }

  /** Changes the membership ({@code etcdctl member add|remove}). */
  record ChangeMember(long id, MembershipChange change) implements AdminRequest {

    @Override
    public String kind() {
      return "member-change-request";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("request", id).put("change", change.kind().label());
      fields.put("member", change.node().name());
    }
  }

  record GrantLease(long id, long lease, long ttlNanos) implements AdminRequest {

    @Override
    public String kind() {
      return "lease-grant-request";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("request", id).put("lease", lease).put("ttl-nanos", ttlNanos);
    }
  }

  /** Puts a key that is attached to a lease. */
  record PutWithLease(long id, String key, String value, long lease) implements AdminRequest {

    @Override
    public String kind() {
      return "lease-put-request";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("request", id).put("key", key).put("value", value).put("lease", lease);
    }
  }

  /** Ends a lease and deletes its keys. */
  record RevokeLease(long id, long lease) implements AdminRequest {
    @Override
    public String kind() {
      return "lease-revoke-request";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("request", id).put("lease", lease);
    }
  }

  /** {@code etcdctl del}. */
  record DeleteRange(long id, KeyRange range) implements AdminRequest {
    @Override
    public String kind() {
      return "delete-range-request";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("request", id).put("key", range.from()).put("end", range.end());
    }
  }

  /** {@code etcdctl compaction}. */
  record Compact(long id, long revision) implements AdminRequest {

    @Override
    public String kind() {
      return "compact-request";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("request", id).put("revision", revision);
    }
  }

  /** {@code etcdctl defrag}. */
  record Defragment(long id) implements AdminRequest {

    @Override
    public String kind() {
      return "defragment-request";
    }
  }

  /** {@code etcdctl alarm disarm}. */
  record Disarm(long id) implements AdminRequest {

    @Override
    public String kind() {
      return "disarm-request";
    }
  }

  /** Streams the database file ({@code etcdctl snapshot save}). */
  record ReadSnapshot(long id) implements AdminRequest {

    @Override
    public String kind() {
      return "snapshot-request";
    }
  }
}
