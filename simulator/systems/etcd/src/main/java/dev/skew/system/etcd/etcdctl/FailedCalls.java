package dev.skew.system.etcd.etcdctl;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.etcd.server.EtcdRpc;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.GrpcCode;
import dev.skew.world.fault.Fault;
import java.time.Duration;
import java.util.Map;

/** Records the calls that fail at a member, so that a replay has the same gRPC metrics. */
final class FailedCalls {

  private static final Map<String, EtcdRpc> METHODS =
      Map.ofEntries(
          Map.entry("get", EtcdRpc.RANGE),
          Map.entry("put", EtcdRpc.PUT),
          Map.entry("del", EtcdRpc.DELETE_RANGE),
          Map.entry("compaction", EtcdRpc.COMPACT),
          Map.entry("alarm list", EtcdRpc.ALARM),
          Map.entry("alarm disarm", EtcdRpc.ALARM),
          Map.entry("lease grant", EtcdRpc.LEASE_GRANT),
          Map.entry("lease revoke", EtcdRpc.LEASE_REVOKE),
          Map.entry("member add", EtcdRpc.MEMBER_ADD),
          Map.entry("member list", EtcdRpc.MEMBER_LIST),
          Map.entry("member promote", EtcdRpc.MEMBER_PROMOTE),
          Map.entry("member remove", EtcdRpc.MEMBER_REMOVE),
          Map.entry("member update", EtcdRpc.MEMBER_UPDATE),
          Map.entry("move-leader", EtcdRpc.MOVE_LEADER));

  private FailedCalls() {}

  /**
   * Counts a failed call and then returns the output, even if the user may not change the run.
   *
   * @param command the command, such as {@code member add}
   */
  static Turn count(EtcdServer member, String command, String error, Duration took, Turn answer) {
    EtcdRpc method = METHODS.get(command);
    if (method == null || !member.options().isDetailed()) {
      return answer;
    }
    Fault call = new EtcdAction.FailedCall(method, GrpcCode.of(error), took);
    return Acts.of(chaos(call).on(member.state().self()), outcome -> answer);
  }
}
