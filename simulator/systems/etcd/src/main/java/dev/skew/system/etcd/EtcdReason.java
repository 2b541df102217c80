package dev.skew.system.etcd;

import dev.skew.kernel.ReasonCode;

/** Results and errors of commands for etcd. */
enum EtcdReason implements ReasonCode {
  RAFT_ONLY("requires consensus.raftOnly: false, which is the default from model 2"),
  DISARMED("alarms disarmed"),
  DEFRAGMENTED("defragmented {0}"),
  NOT_SERVING("no member serves clients among {0}"),
  NO_SNAPSHOT("no snapshot was saved as {0}; save one with chaos etcd snapshot-save"),
  TOO_MANY_SNAPSHOTS("a run keeps at most {0} snapshot files; overwrite one of them"),
  NOT_IN_NEW_CLUSTER("{0} is not a member of the new cluster; add it to --members"),
  SNAPSHOT_RESTORED("started {0} from {1} at revision {2}"),
  NO_DATA("the data directory of {0} is empty; choose another member or restore a snapshot"),
  MEMBER_MACHINE_DOWN("the machine of {0} is down"),
  STILL_RUNNING("{0} is running; stop it first"),
  DATA_WRITTEN("wrote the data directory of {0}"),
  WORKLOAD_KEY(
      "changing the keys of a workload ({0}N) is not supported, because their history is checked; use a key such as canary, or copy keys between clusters with etcdctl make-mirror"),
  KEYS_MIRRORED("copied {0} keys"),
  NO_CURRENT_DATA("{0} has no data of the current cluster"),
  NO_CLAIMANT("no member reports itself as leader"),
  NO_CONSENSUS_GROUP("no consensus group: the topology has no nodes of role {0}"),
  NOT_A_VOTER("{0} has role {1}; only members of the consensus group can vote twice"),
  NOT_A_CLAIMANT("{0} does not report itself as leader"),
  SEVERAL_LEADERS("multiple leaders: {0}; promote one partition first"),
  MEMBER_DOWN("{0} is down: connect: connection refused"),
  PARTITION_WITHOUT_QUORUM(
      "{0}: {1} of {2} voters selected, quorum is {3}; use --force to start"
          + " them as a new cluster"),
  LARGER_PARTITION(
      "{0} leads another partition with {1} of {2} members; use --force to"
          + " start the selected members as a new cluster"),
  PARTITION_PROMOTED("{0} is leader with {1} of {2} members{3}"),
  MEMBERS_STOPPED(", stopped {0}"),
  NEW_CLUSTER("started {0} as a new cluster from {1}'s data up to entry {2}{3}"),
  ENTRIES_DISCARDED("; later entries discarded: {0}"),
  MEMBERS_REJOINED("{0} rejoined with data from {1}"),
  NOTHING_TO_REPLAY("nothing to replay: the log of {0} contains every entry of {1}"),
  WAL_REPLAYED(
      "entries of {1} that conflict with the log of {2}: {0} ({3} proposed"
          + " again, {4} skipped because the key has changed, {5} not replayable as"
          + " compare-and-set)");

  private final String template;

  EtcdReason(String template) {
    this.template = template;
  }

  @Override
  public boolean isUnsupported() {
    return switch (this) {
      case RAFT_ONLY, NOT_IN_NEW_CLUSTER, WORKLOAD_KEY, NO_CONSENSUS_GROUP, NOT_A_VOTER -> true;
      default -> false;
    };
  }

  @Override
  public String template() {
    return template;
  }
}
