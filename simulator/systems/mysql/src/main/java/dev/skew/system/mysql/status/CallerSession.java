package dev.skew.system.mysql.status;

import dev.skew.system.mysql.server.ServerReport;

/**
 * The caller's session during a read, for which the simulated server has no thread.
 *
 * @param host the host of the client, as the server sees it
 * @param statement the running statement
 */
public record CallerSession(String host, String statement) {

  ProcessList.Entry entry(ServerReport server) {
    String state = statement.regionMatches(true, 0, "show", 0, 4) ? "init" : "executing";
    return new ProcessList.Entry(
        ProcessList.ownId(server), "root", host, null, "Query", 0, state, statement);
  }
}
