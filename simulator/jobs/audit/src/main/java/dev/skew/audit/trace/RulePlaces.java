package dev.skew.audit.trace;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.scrape.MetricFamily;
import dev.skew.monitoring.scrape.ScrapeConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Where the rules on each family of metrics are kept. Teams keep a program's monitor and its rules
 * together.
 */
final class RulePlaces {
  private final Wiring wiring;
  private final Set<Part> ofMonitors; // never iterated

  /** Null until it is needed. Never iterated. */
  private @Nullable Map<MetricFamily, Set<String>> directories;

  RulePlaces(Wiring wiring, PrometheusServer server) {
    this.wiring = wiring;
    this.ofMonitors =
        wiring.monitors().stream()
            .flatMap(each -> each.jobs().stream())
            .filter(
                job ->
                    !FileNames.directory(job.origin().source())
                        .equals(FileNames.directory(server.origin().source())))
            .map(ScrapeConfig::part)
            .collect(Collectors.toSet());
  }

  /**
   * The directory of the server itself says nothing, because it collects the files of many
   * programs.
   */
  boolean areBeside(ScrapeConfig job, MetricFamily family) {
    if (family.author() == MetricFamily.Author.LIBRARY || !ofMonitors.contains(job.part())) {
      return false;
    }
    if (directories == null) {
      directories = index();
    }
    return directories
        .getOrDefault(family, Set.of())
        .contains(FileNames.directory(job.origin().source()));
  }

  private Map<MetricFamily, Set<String>> index() {
    Map<MetricFamily, Set<String>> found = new HashMap<>();
    for (RuleUnit unit : wiring.units()) {
      String directory = FileNames.directory(unit.file().origin().source());
      unit.selectors()
          .forEach(
              each ->
                  found
                      .computeIfAbsent(MetricFamily.of(each.metric()), key -> new TreeSet<>())
                      .add(directory));
    }
    return found;
  }
}
