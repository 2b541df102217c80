package dev.skew.system.etcd.etcdctl;

import java.util.List;
import java.util.stream.Stream;

/**
 * A member's response to the status call of the maintenance API.
 *
 * @param endpoint the endpoint that was queried
 * @param id the ID of the member, as {@code uint64}
 * @param leader the leader known to the member, or 0 for none
 * @param raftTerm the term of the last applied entry
 * @param raftIndex the index of the last entry known to be committed
 * @param alarms the alarms, as etcdctl prints them
 */
record MemberStatus(
    String endpoint,
    long clusterId,
    long id,
    String version,
    long databaseBytes,
    long revision,
    long leader,
    boolean isLearner,
    long raftTerm,
    long raftIndex,
    long appliedIndex,
    long inUseBytes,
    long quotaBytes,
    List<String> alarms) {

  private static final String NO_LEADER = "etcdserver: no leader";

  boolean isLeader() {
    return leader == id;
  }

  List<String> errors() {
    return Stream.concat(leader == 0 ? Stream.of(NO_LEADER) : Stream.empty(), alarms.stream())
        .toList();
  }
}
