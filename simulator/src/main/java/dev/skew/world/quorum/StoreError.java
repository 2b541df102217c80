package dev.skew.world.quorum;

import dev.skew.kernel.ReasonCode;

/** Why the quorum store rejected a request, a merge or a quarantine. */
enum StoreError implements ReasonCode {
  ACCUSATION_UNPROVEN("the accusation is not proved"),
  ACCUSATION_DENIED("another copy denies the accusation"),
  TOO_FEW_VOTES("fewer than {0} members have voted"),
  AMBIGUOUS_MERGE("no single version is meant by {0}"),
  MERGE_UNAVAILABLE("unavailable: too few replicas are up"),
  NOT_QUARANTINED("{0} is not in quarantine"),
  ALREADY_QUARANTINED("{0} is in quarantine already"),
  LAST_VOTER("{0} is the last voter"),
  TOO_FEW_VOTERS_LEFT("too few members would be left: {0} of {1}, and a decision needs {2}"),
  FORCE_CASTS_NO_VOTES(
      "{0}; force casts no votes: end another quarantine first, or cut the node off by a firewall"),
  IS_TIMESTAMP_AUTHORITY("{0} gives out the timestamps of keyspace {1}"),
  TOO_FEW_REPLICAS_LEFT(
      "too few replicas would be left of some keys of keyspace {0}: {1}, and a quorum is {2}"),
  READ_CONTRADICTED("unavailable: replicas contradict each other about {0}"),
  READ_UNCONFIRMED("unavailable: too few replicas vouch for the newest {0}"),
  READ_UNAVAILABLE("unavailable: {0} replicas must answer, {1} are up"),
  READ_TIMEOUT("read timed out with {0} of {1} answers"),
  COORDINATOR_QUARANTINED("unavailable: {0} is in quarantine"),
  INVALID_CONTEXT("context \"{0}\" is not one this store gave out"),
  NEEDS_CONSENSUS("a store without consensus cannot compare-and-set nor write keys together"),
  TOO_MANY_SIBLINGS("{0} siblings: read the key and write with its context"),
  COUNTER_DELETE("a counter cannot be deleted: its replicas would not agree from when on to count"),
  NO_REPLICA_UP("unavailable: no replica of the key is up"),
  TIMESTAMP_AUTHORITY_DOWN("unavailable: {0}, which gives timestamps, is down"),
  WRITE_UNAVAILABLE("unavailable: {0} replicas must take the write, {1} are up"),
  WRITE_REJECTED("{0} replicas must keep the write, only {1} can"),
  FORWARD_TIMEOUT("write timed out at {0}"),
  TIMESTAMP_QUORUM_TIMEOUT("write timed out: only {0} replicas said how late it is"),
  TIMESTAMP_TIMEOUT("write timed out: {0} gave no timestamp"),
  COMMIT_WAIT_TIMEOUT("write timed out in commit-wait"),
  WRITE_TIMEOUT("write timed out with {0} acknowledgements");

  private final String template;

  StoreError(String template) {
    this.template = template;
  }

  @Override
  public String template() {
    return template;
  }
}
