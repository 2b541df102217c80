package dev.skew.monitoring.scrape;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.Manifest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A name in the {@code targetPort} of a Service that none of its known pods declares. Kubernetes
 * leaves such a port out of the endpoints.
 *
 * @param target what a job would scrape otherwise
 */
public record UndeclaredPort(Manifest service, String name, Origin origin, Target target) {
  private static final Pattern NAMED =
      Pattern.compile(Pattern.quote(Discoverable.POD_IP) + ":([\\d-]*+[a-z][a-z\\d-]*+)");

  /** One entry for each Service that a job can scrape at no other port. */
  public static List<UndeclaredPort> in(ScrapeConfig job) {
    Map<Manifest, List<Sighting>> byService =
        job.sightings().stream()
            .filter(Sighting::mayBeKept)
            .collect(
                Collectors.groupingBy(Sighting::object, LinkedHashMap::new, Collectors.toList()));
    return byService.values().stream()
        .filter(same -> same.stream().allMatch(each -> of(each).isPresent()))
        .flatMap(same -> of(same.get(0)).stream())
        .toList();
  }

  /** The discovery keeps the name in the address if it finds no number for it. */
  private static Optional<UndeclaredPort> of(Sighting sighting) {
    Matcher named = NAMED.matcher(sighting.offered().value(Target.ADDRESS).orElse(""));
    if (!named.matches() || sighting.target().isEmpty()) {
      return Optional.empty();
    }
    Manifest service = sighting.object();
    return service.file().items("spec", "ports").stream()
        .flatMap(port -> port.part("targetPort").stream())
        .filter(port -> port.text().equals(named.group(1)))
        .findFirst()
        .map(
            port ->
                new UndeclaredPort(service, port.text(), port.origin(), sighting.target().get()));
  }
}
