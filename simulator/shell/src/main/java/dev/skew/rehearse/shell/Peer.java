package dev.skew.rehearse.shell;

import dev.skew.kernel.Seed;
import dev.skew.world.application.NameResolution;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What a client finds behind a name or address that is not a machine's.
 *
 * @param name the full name
 * @param addresses the addresses, at least one
 * @param listeners the machines or pods that share the connections to each port; none refuses them
 * @param isPublic whether users reach it from the internet
 * @param pages the responses of a site that is hosted outside the simulation, by path
 */
public record Peer(
    String name,
    List<String> addresses,
    Optional<NameResolution.Failure> lookupFailure,
    IntFunction<List<NodeId>> listeners,
    boolean isPublic,
    Optional<Function<String, HttpService.Response>> pages) {

  public static Peer internal(
      String name,
      List<String> addresses,
      Optional<NameResolution.Failure> lookupFailure,
      IntFunction<List<NodeId>> listeners) {
    return new Peer(name, addresses, lookupFailure, listeners, false, Optional.empty());
  }

  public static Peer hosted(
      String name, String address, Function<String, HttpService.Response> pages) {
    return new Peer(
        name, List.of(address), Optional.empty(), port -> List.of(), true, Optional.of(pages));
  }

  public boolean servesPages(int port) {
    return pages.isPresent() && (port == 80 || port == 443);
  }

  /**
   * A line that names an open port, so that a connection to a wrong port does not look like an
   * outage. Empty if none of the usual ports is open.
   */
  public String portHint() {
    return IntStream.of(80, 8080)
        .filter(port -> !listeners.apply(port).isEmpty())
        .mapToObj(port -> "\nhint: " + name + " listens on port " + port)
        .findFirst()
        .orElse("");
  }

  /** The listener that gets a connection made now. The choice draws from no stream of the run. */
  public Optional<NodeId> listener(Hosts hosts, int port) {
    List<NodeId> all = listeners.apply(port);
    Seed seed = new Seed(hosts.premises().nowNanos()).fork("connect", name);
    return all.isEmpty()
        ? Optional.empty()
        : Optional.of(all.get(seed.random().nextInt(all.size())));
  }

  /** The machine from which a connection comes. The bastion reaches a public site as users do. */
  public @Nullable NodeId source(Hosts hosts, Origin origin) {
    return origin.machine() != null || !isPublic
        ? origin.machine()
        : hosts.premises().machines().stream()
            .filter(each -> each.handle() == null)
            .map(each -> each.id())
            .findFirst()
            .orElse(null);
  }
}
