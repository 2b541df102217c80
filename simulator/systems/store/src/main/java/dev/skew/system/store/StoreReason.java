package dev.skew.system.store;

import dev.skew.kernel.ReasonCode;

/** Results and errors of commands for the quorum store. */
enum StoreReason implements ReasonCode {
  NO_STORE("no quorum store: the topology has no nodes of role store"),
  ALREADY_DEPLOYED("the selected nodes already run {0}"),
  NO_ROLLBACK("no previous version to roll back to"),
  NO_NEXT_RELEASE("no release is newer than {0}; available releases: {1}"),
  UNKNOWN_RELEASE("unknown release \"{0}\"; expected one of {1}"),
  MIX_NEEDS_TWO("a mixed deploy requires at least 2 store nodes, got 1"),
  MIX_LEAVES_NONE(
      "ratio {0} leaves none of the {1} store nodes on the old version; use"
          + " 1:{2} to keep one"),
  DEPLOY_NODE_DOWN("{0} is down; use --force to deploy anyway"),
  DEPLOY_NODE_NOT_READY("{0} did not become ready"),
  DEPLOY_STOPPED("stopped after step {0} of {1}: {2}"),
  NO_STORES_TO_LIE("Byzantine responses require nodes of role {0}; the topology has none"),
  NO_STORES_TO_QUARANTINE("quarantine requires nodes of role {0}; the topology has none"),
  NO_STORES_TO_DEPLOY("a deploy requires nodes of role {0}; the topology has none"),
  CANNOT_LIE("{0} has role {1}; only store nodes can send Byzantine responses"),
  CANNOT_QUARANTINE("{0} has role {1}; only store nodes can be quarantined"),
  REMOVED("{0} has been removed from the ring, and cannot join it again"),
  NO_STORE_UP("no other store node is up to handle the request"),
  QUARANTINE_LIFTED("{0} released from quarantine"),
  QUARANTINE_STARTED("{0} quarantined"),
  UNKNOWN_MERGE_POLICY("--keep must be a merge policy or a store node, got {0}"),
  KEYSPACE_WITHOUT_SIBLINGS("keyspace {0} uses {1} versioning, which keeps no siblings to merge"),
  NO_STORAGE_ENGINE("the storage engine is off; set store.storage.enabled to true"),
  NODE_DOWN("{0} is down; start it or select other nodes"),
  NODE_RUNNING("{0} is running; stop it before you delete its data"),
  ADDRESS_EXISTS(
      "A node with address /{0}:7000 already exists, cancelling join. Use cassandra.replace_address if you want to replace this node."),
  STREAM_FAILED("cannot join the ring, because streaming has failed: {0}"),
  APPLICATION_KEY("{0} is a key of an application; write to another key"),
  TIMESTAMP_IGNORED("keyspace {0} does not order writes by the timestamps of clients"),
  NO_CONFLICTS("no open conflicts"),
  NO_MATCHING_CONFLICT("no open conflicts for {0}");

  private final String template;

  StoreReason(String template) {
    this.template = template;
  }

  @Override
  public boolean isUnsupported() {
    return switch (this) {
      case NO_STORE, NO_STORES_TO_LIE, NO_STORES_TO_QUARANTINE, NO_STORES_TO_DEPLOY -> true;
      case CANNOT_LIE, CANNOT_QUARANTINE, UNKNOWN_RELEASE, MIX_NEEDS_TWO, MIX_LEAVES_NONE -> true;
      case UNKNOWN_MERGE_POLICY, KEYSPACE_WITHOUT_SIBLINGS, NO_STORAGE_ENGINE -> true;
      case APPLICATION_KEY, TIMESTAMP_IGNORED -> true;
      default -> false;
    };
  }

  @Override
  public String template() {
    return template;
  }
}
