package dev.skew.rehearse.incident.metrics;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The recorded servers of one system.
 *
 * @param firstMillis the time of the first scrape of any system
 * @param intervalMillis the longest scrape interval of any system
 */
public record RecordedCluster(List<RecordedServer> servers, long firstMillis, long intervalMillis) {
  public List<RecordedServer> peers(RecordedServer server) {
    return servers.stream().filter(each -> !each.equals(server)).toList();
  }

  /** The peer that an address in a label refers to, if exactly one matches. */
  public Optional<RecordedServer> peerAt(RecordedServer server, String address) {
    String name = ServerInventory.shortName(RecordedTarget.host(address));
    List<RecordedServer> matches =
        peers(server).stream()
            .filter(
                each ->
                    each.aliases().stream().map(ServerInventory::shortName).anyMatch(name::equals))
            .toList();
    return matches.size() == 1 ? Optional.of(matches.get(0)) : Optional.empty();
  }

  /** Whether any server has a metric. */
  public boolean has(String metric) {
    return servers.stream().anyMatch(each -> each.target().has(metric));
  }

  /** The sum of the {@linkplain RecordedServer#usualRate usual rates} of all servers. */
  public double usualRate(Function<RecordedTarget, Curve> counter) {
    return servers.stream().mapToDouble(each -> each.usualRate(counter)).reduce(0, Double::sum);
  }
}
