package dev.skew.rehearse.shell.monitoring;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Applications;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.HttpService.Response;
import dev.skew.rehearse.shell.Origin;
import dev.skew.rehearse.shell.Peer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.application.NameResolution;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A transfer from a site, a service or a pod.
 *
 * @param connectLimitNanos the limit of the lookup and the connection; 0 for the default
 * @param limitNanos the limit of the whole transfer; 0 for the default
 */
record PeerTransfer(
    Hosts hosts, Origin origin, Peer peer, Url url, long connectLimitNanos, long limitNanos) {
  /** Two attempts, as in the default {@code resolv.conf}. */
  private static final long LOOKUP_NANOS = 10 * SimTime.SECOND;

  /** Longer than the timeout of an ingress. */
  private static final long DEFAULT_LIMIT_NANOS = 5 * SimTime.MINUTE;

  /**
   * Looks up the peer, connects to it and sends a request.
   *
   * @param handshake gives the failure of the TLS handshake, if any
   */
  Turn run(String method, Supplier<Optional<Transfer>> handshake, Function<Transfer, Turn> then) {
    if (peer.lookupFailure().isPresent()) {
      return then.apply(unresolved(peer.lookupFailure().get()));
    }
    if (peer.servesPages(url.port())) {
      Response page = peer.pages().orElseThrow().apply(url.path());
      return then.apply(Transfer.of(page).connected(peer.addresses().get(0), 0, 0));
    }
    NodeId to = peer.listener(hosts, url.port()).orElse(null);
    if (to == null) {
      return then.apply(
          Transfer.failure(CurlExit.REFUSED, Transfer.refused(url).error() + peer.portHint()));
    }
    NodeId from = peer.source(hosts, origin);
    return connect(
        from, to, 0, connection -> exchange(connection, method, handshake.get(), then), then);
  }

  /**
   * An open TCP connection.
   *
   * @param from null for the bastion
   * @param waitedNanos the time that lost attempts took
   */
  private record Connection(
      @Nullable NodeId from, NodeId to, long roundTripNanos, long waitedNanos) {}

  /** Sends the request, unless the handshake failed or the answer is known without it. */
  private Turn exchange(
      Connection connection,
      String method,
      Optional<Transfer> handshakeFailure,
      Function<Transfer, Turn> then) {
    long waitedNanos = connection.waitedNanos();
    long tlsNanos = url.isTls() ? connection.roundTripNanos() : 0;
    long openNanos = waitedNanos + connection.roundTripNanos();
    String address = addressOf(connection.to());
    Function<Transfer, Turn> finish =
        result -> then.apply(result.connected(address, openNanos, tlsNanos));

    Optional<Transfer> early = handshakeFailure.or(this::withoutRequest);
    if (early.isPresent()) {
      return finish.apply(early.get().taking(connection.roundTripNanos() + tlsNanos, waitedNanos));
    }
    long leftMillis = Math.max(1, (limit() - waitedNanos - tlsNanos) / SimTime.MILLISECOND);
    Applications.Request request =
        new Applications.Request(
            connection.from(), connection.to(), method, url.path(), Duration.ofMillis(leftMillis));
    Applications applications = hosts.applications().orElseThrow();
    return applications.send(
        request,
        reply -> finish.apply(result(reply).taking(tlsNanos, waitedNanos + reply.elapsedNanos())));
  }

  /** Behind a virtual address, the client does not see that of the listener. */
  private String addressOf(NodeId listener) {
    String own = hosts.addressOf(listener);
    return peer.addresses().contains(own) ? own : peer.addresses().get(0);
  }

  /** Repeats a lost SYN after 1, 2, 4 and more seconds. */
  private Turn connect(
      @Nullable NodeId from,
      NodeId to,
      long waitedNanos,
      Function<Connection, Turn> next,
      Function<Transfer, Turn> failed) {
    long limit = connectLimitNanos > 0 ? connectLimitNanos : Curl.DEFAULT_NANOS;
    OptionalLong echo = hosts.echoNanos(from, to);
    if (echo.isPresent()
        && hosts.premises().connects(from, to, url.port())
        && waitedNanos + echo.getAsLong() < limit) {
      return next.apply(new Connection(from, to, echo.getAsLong(), waitedNanos));
    }
    long pause = waitedNanos + SimTime.SECOND;
    return waitedNanos + pause >= limit
        ? failed.apply(Transfer.timeout(Transfer.Phase.CONNECTION, limit, waitedNanos))
        : new Turn.Sleep(
            Duration.ofNanos(pause), () -> connect(from, to, waitedNanos + pause, next, failed));
  }

  private long limit() {
    return limitNanos > 0 ? limitNanos : DEFAULT_LIMIT_NANOS;
  }

  private Transfer unresolved(NameResolution.Failure failure) {
    long nanos = failure == NameResolution.Failure.TIMEOUT ? LOOKUP_NANOS : 0;
    return connectLimitNanos > 0 && connectLimitNanos < nanos
        ? Transfer.timeout(Transfer.Phase.LOOKUP, connectLimitNanos, 0)
        : Transfer.failure(CurlExit.UNKNOWN_HOST, "Could not resolve host: " + url.host())
            .taking(nanos, 0);
  }

  /** An ingress with a certificate redirects to HTTPS, as ingress-nginx does by default. */
  private Optional<Transfer> withoutRequest() {
    if (hosts.applications().isEmpty() || (url.path().equals("/metrics") && !peer.isPublic())) {
      return Optional.of(
          Transfer.failure(
              CurlExit.NOT_SIMULATED,
              url.path()
                  + " of "
                  + url.host()
                  + " is not supported in this simulation; use promql"));
    }
    return hosts
        .site(url.host())
        .filter(site -> !url.isTls() && site.certificate().isPresent())
        .map(site -> Transfer.of(Response.ofProxy(url.port() == 443 ? 400 : 308)));
  }

  private Transfer result(Applications.Reply reply) {
    return switch (reply.end()) {
      case ANSWERED -> Transfer.of(reply.response());
      case REFUSED -> Transfer.refused(url);
      case CLOSED -> Transfer.failure(CurlExit.EMPTY_REPLY, "Empty reply from server");
      case TIMEOUT ->
          Transfer.failure(
              CurlExit.TIMEOUT,
              Transfer.Phase.OPERATION.timeoutMessage(limit()) + " with 0 bytes received");
      case NOT_SENT -> Transfer.failure(CurlExit.NOT_SIMULATED, reply.response().body());
    };
  }
}
