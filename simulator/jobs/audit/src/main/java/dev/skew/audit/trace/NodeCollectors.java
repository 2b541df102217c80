package dev.skew.audit.trace;

import dev.skew.audit.finding.Level;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.scrape.Hosts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the metrics of node_exporter whose collector its flags leave off. */
record NodeCollectors(Hosts hosts) {
  /** The excluded metrics have collectors of their own, such as cpufreq. */
  private static final Pattern SUBSYSTEM =
      Pattern.compile(
          "node_(cpu(?!_scaling|_frequency|_vulnerabilities)|load|memory(?!_numa)|filesystem|disk|timex|hwmon|vmstat|netstat|filefd|systemd|pressure)[_\\d].*");

  /** The collectors that are not named like their metrics. */
  private static final Map<String, String> COLLECTORS =
      Map.of("load", "loadavg", "memory", "meminfo", "disk", "diskstats");

  /**
   * Returns empty unless the collector is off at every target. Another Compose file can change the
   * flags, so this is a warning.
   */
  Optional<Presence> check(String metric, List<Scrape> exporting) {
    Matcher subsystem = SUBSYSTEM.matcher(metric);
    if (!subsystem.matches()) {
      return Optional.empty();
    }
    String collector = COLLECTORS.getOrDefault(subsystem.group(1), subsystem.group(1));
    List<Fact> evidence = new ArrayList<>();
    for (Scrape each : exporting) {
      List<Container> containers = hosts.of(each.target());
      if (containers.isEmpty()
          || !containers.stream().allMatch(container -> isOff(collector, container))) {
        return Optional.empty();
      }
      evidence.add(containers.get(0).origin().says("runs without it"));
    }
    return Optional.of(
        Presence.missing(
            new Presence.Gap(
                Presence.Cause.DROPPED_METRIC,
                Level.WARNING,
                "the collector " + collector + " of node_exporter is off",
                "start it with --collector." + collector),
            evidence));
  }

  private static boolean isOff(String collector, Container container) {
    List<String> flags = container.arguments();
    if (container.hasOtherFiles()
        || !container.program().equals("node-exporter")
        || flags.stream().anyMatch(flag -> flag.startsWith("$"))) {
      return false;
    }
    boolean isOffByDefault =
        collector.equals("systemd") || flags.contains("--collector.disable-defaults");
    return flags.contains("--no-collector." + collector)
        || (isOffByDefault && !flags.contains("--collector." + collector));
  }
}
