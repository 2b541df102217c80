package dev.skew.system.mysql.fault;

import dev.skew.kernel.ReasonCode;

/** Errors of commands for MySQL. */
public enum MysqlReason implements ReasonCode {
  NO_MYSQL("no MySQL servers: the topology has no nodes of role {0}"),
  CANNOT_REPLICATE("{0} has role {1}; replication commands apply only to MySQL servers"),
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
  TRANSACTIONS_PURGED("{0} lacks transactions that {1} has purged; add it with --recovery clone"),
  NO_CONNECTION_LIMIT("{0} has no connection limit; set replication.server.maxConnections"),
  ACCOUNT_LOCKED("the account {0} is locked on {1}; unlock it first"),
  TRANSACTION_ALREADY_OPEN("{0} already has a long transaction"),
  ROW_EXISTS("{0} already has a row with the key {1}; choose another --key"),
  ROW_UNCHANGED("the row {1} already has this value on {0}; choose another --value"),
  NO_SUCH_ROW("{0} has no such row; choose another --key, or inject the fault later");

  private final String template;

  MysqlReason(String template) {
    this.template = template;
  }

  @Override
  public boolean isUnsupported() {
    return switch (this) {
      case NO_MYSQL, CANNOT_REPLICATE, OWN_SOURCE, NO_CONNECTION_LIMIT -> true;
      default -> false;
    };
  }

  @Override
  public String template() {
    return template;
  }
}
