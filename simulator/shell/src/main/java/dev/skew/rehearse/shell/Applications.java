package dev.skew.rehearse.shell;

import dev.skew.world.application.Endpoint;
import dev.skew.world.application.NameResolution;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The names of a system's applications, and the requests that an operator sends to them. */
public interface Applications {
  /**
   * An HTTP request.
   *
   * @param from a machine; null for the bastion
   * @param to a machine or a pod
   */
  record Request(@Nullable NodeId from, NodeId to, String method, String path, Duration timeout) {}

  /** How a request can end. */
  enum End {
    ANSWERED,
    REFUSED,
    CLOSED,
    TIMEOUT,
    NOT_SENT
  }

  /**
   * The end of a request.
   *
   * @param response the response, whose body is the reason if there was no answer
   */
  record Reply(End end, HttpService.Response response, long elapsedNanos) {}

  Optional<Peer> peer(Hosts hosts, String name);

  /** How lookups of a service or a data store fail now. */
  Optional<NameResolution.Failure> lookupFailure(String service);

  /** The endpoints of the service that gets a public host's requests for {@code /}. */
  List<Endpoint> endpointsOf(String host);

  /** Sends a request through the simulation, as a recorded command. */
  Turn send(Request request, Function<Reply, Turn> then);
}
