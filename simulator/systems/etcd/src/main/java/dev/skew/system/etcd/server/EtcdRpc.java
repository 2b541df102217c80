package dev.skew.system.etcd.server;

import dev.skew.kernel.text.Keyword;
import dev.skew.world.kv.Coordination;
import dev.skew.world.kv.Operation;
import dev.skew.world.raft.MembershipChange;

/** The simulated methods of etcd's gRPC API. */
public enum EtcdRpc implements Keyword {
  RANGE("etcdserverpb.KV", "Range"),
  PUT("etcdserverpb.KV", "Put"),
  DELETE_RANGE("etcdserverpb.KV", "DeleteRange"),
  TXN("etcdserverpb.KV", "Txn"),
  LEASE_GRANT("etcdserverpb.Lease", "LeaseGrant"),
  MEMBER_ADD("etcdserverpb.Cluster", "MemberAdd"),
  MEMBER_REMOVE("etcdserverpb.Cluster", "MemberRemove"),
  MOVE_LEADER("etcdserverpb.Maintenance", "MoveLeader"),
  COMPACT("etcdserverpb.KV", "Compact"),
  ALARM("etcdserverpb.Maintenance", "Alarm"),
  DEFRAGMENT("etcdserverpb.Maintenance", "Defragment"),
  SNAPSHOT("etcdserverpb.Maintenance", "Snapshot"),
  LEASE_REVOKE("etcdserverpb.Lease", "LeaseRevoke"),
  WATCH("etcdserverpb.Watch", "Watch"),
  LEASE_KEEP_ALIVE("etcdserverpb.Lease", "LeaseKeepAlive"),
  MEMBER_LIST("etcdserverpb.Cluster", "MemberList"),
  MEMBER_PROMOTE("etcdserverpb.Cluster", "MemberPromote"),
  MEMBER_UPDATE("etcdserverpb.Cluster", "MemberUpdate");

  private final String service;
  private final String method;

  EtcdRpc(String service, String method) {
    this.service = service;
    this.method = method;
  }

  public String service() {
    return service;
  }

  public String method() {
    return method;
  }

  /** The value of {@code grpc_type}. */
  public String type() {
    return switch (this) {
      case SNAPSHOT -> "server_stream";
      case WATCH, LEASE_KEEP_ALIVE -> "bidi_stream";
      default -> "unary";
    };
  }

  /** The method that carries a client's operation. */
  static EtcdRpc of(Operation operation) {
    if (operation instanceof Operation.Get) {
      return RANGE;
    }
    if (operation instanceof Operation.Put) {
      return PUT;
    }
    return operation instanceof Operation.Delete ? DELETE_RANGE : TXN;
  }

  static EtcdRpc of(Coordination operation) {
    if (operation instanceof Coordination.Put put) {
      return put.ifRevision() < 0 ? PUT : TXN;
    }
    if (operation instanceof Coordination.Delete delete) {
      return delete.ifRevision() < 0 ? DELETE_RANGE : TXN;
    }
    if (operation instanceof Coordination.Range) {
      return RANGE;
    }
    return operation instanceof Coordination.Grant ? LEASE_GRANT : LEASE_KEEP_ALIVE;
  }

  static EtcdRpc of(AdminRequest request) {
    if (request instanceof AdminRequest.ChangeMember change) {
      return change.change().kind() == MembershipChange.Kind.REMOVE ? MEMBER_REMOVE : MEMBER_ADD;
    }
    if (request instanceof AdminRequest.GrantLease) {
      return LEASE_GRANT;
    }
    if (request instanceof AdminRequest.RevokeLease) {
      return LEASE_REVOKE;
    }
    if (request instanceof AdminRequest.DeleteRange) {
      return DELETE_RANGE;
    }
    if (request instanceof AdminRequest.Compact) {
      return COMPACT;
    }
    if (request instanceof AdminRequest.Disarm) {
      return ALARM;
    }
    if (request instanceof AdminRequest.Defragment) {
      return DEFRAGMENT;
    }
    if (request instanceof AdminRequest.ReadSnapshot) {
      return SNAPSHOT;
    }
    return request instanceof AdminRequest.PutWithLease ? PUT : MOVE_LEADER;
  }
}
