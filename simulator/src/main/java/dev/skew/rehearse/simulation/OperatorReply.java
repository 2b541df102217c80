package dev.skew.rehearse.simulation;

import dev.skew.kernel.ReasonCode;

/** Results and errors of operator actions. */
enum OperatorReply implements ReasonCode {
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
  NO_STORE_UP("no other store node is up to handle the request"),
  QUARANTINE_LIFTED("{0} released from quarantine"),
  QUARANTINE_STARTED("{0} quarantined"),
  NOTHING_TO_REPLAY("nothing to replay: the log of {0} contains every entry of {1}"),
  WAL_REPLAYED(
      "entries of {1} that conflict with the log of {2}: {0} ({3} proposed"
          + " again, {4} skipped because the key has changed, {5} not replayable as"
          + " compare-and-set)"),
  WRITES_ALREADY_FROZEN("writes{0} are already frozen"),
  WRITES_NOT_FROZEN("writes{0} are not frozen"),
  NO_NODES_OF_ROLE("the topology has no nodes of role {0}"),
  WRITE_TARGET(" to target {0}"),
  UNKNOWN_MERGE_POLICY("--keep must be a merge policy or a store node, got {0}"),
  KEYSPACE_WITHOUT_SIBLINGS("keyspace {0} uses {1} versioning, which keeps no siblings to merge"),
  NO_CONFLICTS("no open conflicts"),
  NO_MATCHING_CONFLICT("no open conflicts for {0}"),
  REPLICA_REBUILDING("{0} is being rebuilt; wait for the clone to finish"),
  INDIRECT_REPLICA("{0} replicates from {1}, not from the PRIMARY {2}; repoint it to {2} first"),
  SWITCHOVER_NEEDS_PRIMARY(
      "the PRIMARY {0} is not available for a switchover; use --force to fail over"),
  SWITCHOVER_NEEDS_REPLICA("{0} is unreachable; a switchover requires every replica"),
  ALREADY_PRIMARY("{0} is already the current PRIMARY"),
  NO_SOURCE("{0} has no replication source; point it to {1} first"),
  NOT_IN_REPLICASET("{0} is not part of this replicaset; add it first"),
  NOT_REPLICATING("{0} is not replicating: Replica_IO_Running: {1}, Replica_SQL_Running: {2}"),
  OWN_SOURCE("a server cannot be its own source"),
  ADVISE_REBUILD("rebuild it"),
  ADVISE_CLONE("add it with --recovery clone"),
  ERRANT_ON_FOLLOW("{0} has errant transactions ({1} not on {2}); {3}, or use --force"),
  ALREADY_IN_REPLICASET("{0} is already part of this replicaset"),
  PRIMARY_UNAVAILABLE("the PRIMARY {0} is not available"),
  ERRANT_ON_ADD("{0} has errant transactions ({1} not on {2}); add it with --recovery clone"),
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
