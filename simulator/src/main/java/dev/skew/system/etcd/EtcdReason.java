package dev.skew.system.etcd;

import dev.skew.kernel.ReasonCode;

/** Results and errors of commands for etcd. */
enum EtcdReason implements ReasonCode {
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
  public String template() {
    return template;
  }
}
