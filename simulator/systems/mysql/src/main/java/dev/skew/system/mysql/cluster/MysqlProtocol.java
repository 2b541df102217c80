package dev.skew.system.mysql.cluster;

import dev.skew.rehearse.cluster.ClientProtocol;
import dev.skew.world.replica.SqlError;

/** Key-value requests over connections that count towards {@code max_connections}. */
record MysqlProtocol() implements ClientProtocol {

  @Override
  public boolean countsConnections() {
    return true;
  }

  @Override
  public boolean isConnectionFailure(String error) {
    return SqlError.refusesConnection(error) && !error.startsWith("ERROR 1045:");
  }

  @Override
  public boolean checksLogins() {
    return true;
  }
}
