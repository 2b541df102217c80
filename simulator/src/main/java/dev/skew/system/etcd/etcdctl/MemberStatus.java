package dev.skew.system.etcd.etcdctl;

/**
 * What an etcd member says of itself when its maintenance API is asked for its status.
 *
 * @param endpoint under which it was asked
 * @param id of the member, as {@code uint64}
 * @param leader whom it takes for the leader, 0 for nobody
 * @param raftTerm of the last entry that it has applied
 * @param raftIndex of the last entry that it knows to be committed
 */
record MemberStatus(
    String endpoint,
    long id,
    String version,
    long databaseBytes,
    long revision,
    long leader,
    boolean isLearner,
    long raftTerm,
    long raftIndex,
    long appliedIndex) {

  private static final String NO_LEADER = "etcdserver: no leader";

  boolean isLeader() {
    return leader == id;
  }

  String errors() {
    return leader == 0 ? NO_LEADER : "";
  }
}
