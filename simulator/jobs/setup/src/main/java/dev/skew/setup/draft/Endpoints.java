package dev.skew.setup.draft;

import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.meter.Units;
import dev.skew.setup.metrics.Traffic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Some or all of the measured endpoints of a service.
 *
 * @param list the busiest first
 */
record Endpoints(List<Endpoint> list) {

  /** Rates that differ by less than this fraction are equal, since scrapes are not simultaneous. */
  private static final double TOLERANCE = 0.05;

  /**
   * A method and a route.
   *
   * @param share the share of the requests of the service
   * @param meanSeconds infinite if it is unknown
   */
  record Endpoint(String name, double share, double meanSeconds) {

    boolean reads() {
      return name.startsWith("GET ") || name.startsWith("HEAD ");
    }
  }

  /**
   * All endpoints but the health checks, which must not run their calls. The first one takes the
   * share that the others leave.
   */
  static Endpoints of(Node node, Traffic traffic, Notes notes) {
    Map<String, Double> shares = new LinkedHashMap<>(traffic.endpoints());
    node.component
        .container()
        .ifPresent(each -> each.probePaths().forEach(path -> shares.remove("GET " + path)));
    double rest = 1 - shares.values().stream().mapToDouble(each -> each).sum();
    if (!shares.isEmpty() && rest > Call.OCCASIONAL_SHARE) {
      notes.assume(
          "The first endpoint also takes the requests of rare and unnamed routes",
          "%s (%s)".formatted(node.name, Units.percent(rest)));
    }
    List<Endpoint> list = new ArrayList<>();
    shares.forEach(
        (name, share) -> {
          double seconds = traffic.endpointSeconds().getOrDefault(name, Double.POSITIVE_INFINITY);
          list.add(new Endpoint(name, list.isEmpty() ? share + rest : share, seconds));
        });
    return new Endpoints(List.copyOf(list));
  }

  double share() {
    return list.stream().mapToDouble(Endpoint::share).sum();
  }

  Endpoints that(Predicate<Endpoint> filter) {
    return new Endpoints(list.stream().filter(filter).toList());
  }

  /** The endpoints that together have a share of the requests; empty unless only one set does. */
  Optional<Endpoints> withShare(double share) {
    List<Endpoints> fitting =
        IntStream.range(1, 1 << list.size())
            .mapToObj(members -> that(each -> (members & (1 << list.indexOf(each))) != 0))
            .filter(each -> Math.abs(each.share() - share) <= TOLERANCE * share)
            .toList();
    return fitting.size() == 1 ? Optional.of(fitting.get(0)) : Optional.empty();
  }

  String names() {
    return list.stream().map(Endpoint::name).collect(Collectors.joining(" and "));
  }
}
