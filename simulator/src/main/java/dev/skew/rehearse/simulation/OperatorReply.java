package dev.skew.rehearse.simulation;

import dev.skew.kernel.ReasonCode;

/** Results and errors of operator actions. */
enum OperatorReply implements ReasonCode {
  NOT_A_CLAIMANT("{0} does not believe that it leads"),
  SEVERAL_LEADERS("{0} lead at once: promote one partition first"),
  MEMBER_DOWN("{0} is down: connect: connection refused"),
  PARTITION_WITHOUT_QUORUM(
      "{0}: {1} of {2}, {3} are a quorum; --force starts them as a new cluster"),
  LARGER_PARTITION("{0} leads {1} of {2} without them; --force starts them as a new cluster"),
  PARTITION_PROMOTED("{0} leads {1} of {2}{3}"),
  MEMBERS_STOPPED(", stopped {0}"),
  NEW_CLUSTER("{0} start as a new cluster from {1}'s data up to entry {2}{3}"),
  ENTRIES_DISCARDED(", discarded {0} behind it"),
  MEMBERS_REJOINED("{0} added with the data of {1}"),
  NO_STORE_UP("no other store is up that could be asked"),
  QUARANTINE_LIFTED("{0} is out of quarantine"),
  QUARANTINE_STARTED("{0} is in quarantine"),
  NOTHING_TO_REPLAY("nothing to replay: the log of {0} has all that {1} has"),
  WAL_REPLAYED(
      "{0} entries of {1} contradict the log of {2}: {3} proposed again, {4} of keys changed since, {5} that no compare can guard"),
  WRITES_ALREADY_FROZEN("writes{0} are frozen already"),
  WRITES_NOT_FROZEN("writes{0} are not frozen"),
  NO_NODES_OF_ROLE("there are no nodes of role {0}"),
  WRITE_TARGET(" of the {0}"),
  UNKNOWN_MERGE_POLICY("--keep {0} is no policy and no node of the store"),
  KEYSPACE_WITHOUT_SIBLINGS("keyspace {0} has {1}: it keeps one version of a key"),
  NO_CONFLICTS("no conflict is open"),
  NO_MATCHING_CONFLICT("no conflict of {0} is open"),
  REPLICA_REBUILDING("{0} is being rebuilt; wait until the copy is there"),
  INDIRECT_REPLICA("{0} replicates from {1}, not from the PRIMARY {2}; let it follow that first"),
  SWITCHOVER_NEEDS_PRIMARY(
      "the PRIMARY {0} is not available; a switchover needs it, --force does without it"),
  SWITCHOVER_NEEDS_REPLICA("{0} is unreachable; a switchover needs every replica"),
  ALREADY_PRIMARY("{0} is already the current PRIMARY"),
  NO_SOURCE("{0} replicates from nobody; let it follow {1} first"),
  NOT_IN_REPLICASET("{0} is not part of this replicaset; add it first"),
  NOT_REPLICATING("{0} does not replicate: Replica_IO_Running: {1}, Replica_SQL_Running: {2}"),
  OWN_SOURCE("a server cannot be its own source"),
  ADVISE_REBUILD("rebuild it"),
  ADVISE_CLONE("add it with --recovery clone"),
  ERRANT_ON_FOLLOW("{0} has {1} errant transactions that {2} has not; {3}, or --force"),
  ALREADY_IN_REPLICASET("{0} is already part of this replicaset"),
  PRIMARY_UNAVAILABLE("the PRIMARY {0} is not available"),
  ERRANT_ON_ADD("{0} has {1} errant transactions that {2} has not; add it with --recovery clone"),
  TRANSACTIONS_PURGED("{0} lacks transactions that {1} has purged; add it with --recovery clone");

  private final String template;

  OperatorReply(String template) {
    this.template = template;
  }

  @Override
  public String template() {
    return template;
  }
}
