package dev.skew.rehearse.simulation;

import dev.skew.rehearse.cluster.ClientProtocol;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Outcome;
import dev.skew.world.network.Channel;
import dev.skew.world.network.WireMessage;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A store's protocol whose client reports refused and lost connections at once, as a database
 * driver does, unless it fails over by itself.
 */
record ReportingProtocol(ClientProtocol store) implements ClientProtocol {

  private static final String REFUSED = "connection refused";

  @Override
  public @Nullable ClientResponse refusal(WireMessage undelivered) {
    ClientResponse own = store.refusal(undelivered);
    return own == null && !store.failsOver() && undelivered instanceof ClientRequest request
        ? new ClientResponse(request.id(), Outcome.FAILED, List.of(), "", 0, REFUSED)
        : own;
  }

  @Override
  public @Nullable ClientResponse timeout(NodeId from, NodeId to, WireMessage undelivered) {
    return store.timeout(from, to, undelivered);
  }

  @Override
  public boolean reportsDisconnects() {
    return store.reportsDisconnects() || !store.failsOver();
  }

  @Override
  public boolean isConnectionFailure(String error) {
    return error.equals(REFUSED)
        || error.equals(Completion.CONNECTION_LOST)
        || store.isConnectionFailure(error);
  }

  @Override
  public boolean isFailure(String error) {
    return store.isFailure(error);
  }

  @Override
  public Channel channel() {
    return store.channel();
  }

  @Override
  public WireMessage request(long id, ClientRequest request, Invocation invocation) {
    return store.request(id, request, invocation);
  }

  @Override
  public WireMessage cancel(long id) {
    return store.cancel(id);
  }

  @Override
  public @Nullable ClientResponse response(WireMessage message) {
    return store.response(message);
  }

  @Override
  public boolean failsOver() {
    return store.failsOver();
  }

  @Override
  public boolean countsConnections() {
    return store.countsConnections();
  }
}
