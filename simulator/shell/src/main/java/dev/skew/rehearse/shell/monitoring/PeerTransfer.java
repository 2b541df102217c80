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

/**
 * A transfer from a site, a service or a pod.
 *
 * @param connectLimitNanos the limit of the lookup and the connection; 0 for the default
 * @param limitNanos that of the whole transfer; 0 for the default
 */
record PeerTransfer(
    Hosts hosts, Origin origin, Peer peer, Url url, long connectLimitNanos, long limitNanos) {
  /** Two attempts, as in the default {@code resolv.conf}. */
  private static final long LOOKUP_NANOS = 10 * SimTime.SECOND;

  /** Longer than the timeout of an ingress. */
  private static final long DEFAULT_LIMIT_NANOS = 5 * SimTime.MINUTE;

  /**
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
      return then.apply(Transfer.failure(7, Transfer.refused(url).error() + peer.portHint()));
    }
    NodeId from = peer.source(hosts, origin);
    return connect(
        to,
        0,
        (roundTripNanos, waitedNanos) -> {
          String own = hosts.addressOf(to);
          String address = peer.addresses().contains(own) ? own : peer.addresses().get(0);
          long tlsNanos = url.isTls() ? roundTripNanos : 0;
          Function<Transfer, Turn> end =
              result ->
                  then.apply(result.connected(address, waitedNanos + roundTripNanos, tlsNanos));
          Duration left =
              Duration.ofMillis(
                  Math.max(1, (limit() - waitedNanos - tlsNanos) / SimTime.MILLISECOND));
          return handshake
              .get()
              .or(this::withoutRequest)
              .map(result -> end.apply(result.taking(roundTripNanos + tlsNanos, waitedNanos)))
              .orElseGet(
                  () ->
                      hosts
                          .applications()
                          .orElseThrow()
                          .send(
                              new Applications.Request(from, to, method, url.path(), left),
                              reply ->
                                  end.apply(
                                      result(reply)
                                          .taking(tlsNanos, waitedNanos + reply.elapsedNanos()))));
        },
        then);
  }

  /** The continuation of a connection attempt that has succeeded. */
  @FunctionalInterface
  private interface Connected {
    Turn run(long roundTripNanos, long waitedNanos);
  }

  /** Repeats a lost SYN after 1, 2, 4 and more seconds. */
  private Turn connect(
      NodeId to, long waitedNanos, Connected next, Function<Transfer, Turn> failed) {
    long limit = connectLimitNanos > 0 ? connectLimitNanos : Curl.DEFAULT_NANOS;
    OptionalLong echo = hosts.echoNanos(peer.source(hosts, origin), to);
    if (echo.isPresent() && waitedNanos + echo.getAsLong() < limit) {
      return next.run(echo.getAsLong(), waitedNanos);
    }
    long pause = waitedNanos + SimTime.SECOND;
    return waitedNanos + pause >= limit
        ? failed.apply(Transfer.timeout("Connection", limit, waitedNanos))
        : new Turn.Sleep(
            Duration.ofNanos(pause), () -> connect(to, waitedNanos + pause, next, failed));
  }

  private long limit() {
    return limitNanos > 0 ? limitNanos : DEFAULT_LIMIT_NANOS;
  }

  private Transfer unresolved(NameResolution.Failure failure) {
    long nanos = failure == NameResolution.Failure.TIMEOUT ? LOOKUP_NANOS : 0;
    return connectLimitNanos > 0 && connectLimitNanos < nanos
        ? Transfer.timeout("Resolving", connectLimitNanos, 0)
        : Transfer.failure(6, "Could not resolve host: " + url.host()).taking(nanos, 0);
  }

  /** An ingress with a certificate redirects to HTTPS, as ingress-nginx does by default. */
  private Optional<Transfer> withoutRequest() {
    if (hosts.applications().isEmpty() || (url.path().equals("/metrics") && !peer.isPublic())) {
      return Optional.of(
          Transfer.failure(
              2,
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
      case CLOSED -> Transfer.failure(52, "Empty reply from server");
      case TIMEOUT ->
          Transfer.failure(
              28, Transfer.timeout("Operation", limit(), 0).error() + " with 0 bytes received");
      case NOT_SENT -> Transfer.failure(2, reply.response().body());
    };
  }
}
