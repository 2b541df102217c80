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
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A store's protocol whose client reports refused and lost connections at once, as a database
 * driver does, unless it fails over by itself.
 *
 * @param isSilent whether an attempt to connect to a server gets no answer, so that it times out
 */
record ReportingProtocol(ClientProtocol store, Predicate<NodeId> isSilent)
    implements ClientProtocol {

  static final String REFUSED = "connection refused";
  private static final String TIMED_OUT = "connection timed out";

  @Override
  public @Nullable ClientResponse refusal(WireMessage undelivered) {
    ClientResponse own = store.refusal(undelivered);
    return own == null ? failure(undelivered, REFUSED) : own;
  }

  @Override
  public @Nullable ClientResponse timeout(NodeId from, NodeId to, WireMessage undelivered) {
    ClientResponse own = store.timeout(from, to, undelivered);
    return own == null && isSilent.test(to) ? failure(undelivered, TIMED_OUT) : own;
  }

  private @Nullable ClientResponse failure(WireMessage undelivered, String error) {
    return !store.failsOver() && undelivered instanceof ClientRequest request
        ? new ClientResponse(request.id(), Outcome.FAILED, List.of(), "", 0, error)
        : null;
  }

  @Override
  public boolean reportsDisconnects() {
    return store.reportsDisconnects() || !store.failsOver();
  }

  @Override
  public boolean isConnectionFailure(String error) {
    return error.equals(REFUSED)
        || error.equals(TIMED_OUT)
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
  public boolean checksLogins() {
    return store.checksLogins();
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
