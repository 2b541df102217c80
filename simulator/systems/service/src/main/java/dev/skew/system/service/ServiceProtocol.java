package dev.skew.system.service;

import dev.skew.kernel.Counts;
import dev.skew.kernel.RandomSource;
import dev.skew.rehearse.cluster.ClientProtocol;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Outcome;
import dev.skew.world.network.Channel;
import dev.skew.world.network.WireMessage;
import dev.skew.world.sampling.Sampling;
import dev.skew.world.service.Envelope;
import dev.skew.world.service.ServiceMessage;
import dev.skew.world.service.ServiceRequest;
import dev.skew.world.service.Status;
import dev.skew.world.workload.Invocation;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The client protocol of services: an operation becomes a request whose id is stable across
 * retries.
 *
 * @param weight the mean number of real requests that an attempt stands for
 */
record ServiceProtocol(double weight, RandomSource random, Sampling sampling)
    implements ClientProtocol {

  @Override
  public Channel channel() {
    return Channel.SERVICE_REQUEST;
  }

  @Override
  public boolean reportsDisconnects() {
    return true;
  }

  @Override
  public WireMessage request(long id, ClientRequest request, Invocation invocation) {
    ServiceRequest serviceRequest =
        new ServiceRequest(
            invocation.id(),
            invocation.client().name() + "/" + invocation.session(),
            invocation.operation().keys().get(0),
            invocation.operation().isWrite(),
            invocation.critical());
    int attempt = request.id() == invocation.requestId() ? 1 : 2;
    boolean standsForMany = weight > 1 && !sampling.isSuspended() && !invocation.isOutsideSample();
    // Sampled attempts are evenly spaced, so their counts carry the noise of the real rate.
    int count = standsForMany ? Math.max(1, Counts.poisson(random, weight)) : 1;
    return new ServiceMessage.Call(id, serviceRequest, attempt, 0, Envelope.of(count));
  }

  @Override
  public WireMessage cancel(long id) {
    return new ServiceMessage.Cancel(id);
  }

  /** Whether the error of a response is the status of a reply, and not a timeout or the like. */
  static boolean isErrorStatus(String error) {
    return Arrays.stream(Status.values()).anyMatch(status -> status.label().equals(error));
  }

  /** A refused connection to a gateway is a definite failure. */
  @Override
  public @Nullable ClientResponse refusal(WireMessage undelivered) {
    return undelivered instanceof ServiceMessage.Call call
        ? new ClientResponse(call.id(), Outcome.FAILED, List.of(), "", 0, "connection refused")
        : null;
  }

  /**
   * Only a request rejected at admission fails definitely; other errors have an unknown outcome.
   */
  @Override
  public @Nullable ClientResponse response(WireMessage message) {
    if (!(message instanceof ServiceMessage.Reply reply)) {
      return null;
    }
    Outcome outcome =
        switch (reply.status()) {
          case OK -> Outcome.OK;
          case OVERLOADED, EXPIRED -> Outcome.FAILED;
          case ERROR, INVALID -> Outcome.UNKNOWN;
        };
    String error = reply.status() == Status.OK ? "" : reply.status().label();
    return new ClientResponse(reply.id(), outcome, List.of(), "", 0, error);
  }
}
