package dev.skew.system.postgres.cluster;

import dev.skew.rehearse.cluster.ClientProtocol;
import dev.skew.system.postgres.engine.Environment;
import dev.skew.system.postgres.engine.Errors;
import dev.skew.system.postgres.engine.Statements;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.network.WireMessage;
import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Key-value requests over connections that count towards a limit, and whose loss a driver reports.
 */
record PostgresProtocol(Environment environment) implements ClientProtocol {

  @Override
  public @Nullable ClientResponse refusal(WireMessage undelivered) {
    return undelivered instanceof ClientRequest request
        ? Statements.failure(request, Errors.REFUSED)
        : null;
  }

  @Override
  public @Nullable ClientResponse timeout(NodeId from, NodeId to, WireMessage undelivered) {
    return environment.timesOut(from, to) && undelivered instanceof ClientRequest request
        ? Statements.failure(request, Errors.TIMED_OUT)
        : null;
  }

  @Override
  public boolean checksLogins() {
    return true;
  }

  @Override
  public boolean countsConnections() {
    return true;
  }

  @Override
  public boolean isFailure(String error) {
    return !error.isEmpty() && !error.equals(Statements.NO_MATCH);
  }

  @Override
  public boolean isConnectionFailure(String error) {
    return Errors.isFatal(error) && !Errors.rejectsLogin(error);
  }
}
