package dev.skew.monitoring.operator;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.scrape.ScrapeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A ServiceMonitor, PodMonitor, Probe or ScrapeConfig, as one server would run it.
 *
 * @param selected the Services or workloads of the repository that it can select
 * @param jobs the jobs, one for each endpoint
 * @param misses why some of the jobs find no target
 * @param isSelected whether the server selects it; the server can still reject it
 */
public record Monitor(
    Manifest resource,
    List<Manifest> selected,
    List<ScrapeConfig> jobs,
    List<Miss> misses,
    Conclusion isSelected) {

  /**
   * Why a job does not find the Service or the pods that it is meant for.
   *
   * @param evidence has an assumption unless the files prove the miss
   * @param unless why the job may find a target all the same
   */
  public record Miss(
      Part job,
      Origin place,
      String message,
      String fix,
      List<Fact> evidence,
      Optional<Fact> unless) {}

  public List<Part> parts() {
    return jobs.stream().map(ScrapeConfig::part).toList();
  }

  Monitor runIf(Conclusion selection, Conclusion isRun) {
    return new Monitor(
        resource,
        selected,
        jobs.stream().map(job -> job.with(job.targets(), isRun.and(job.isActive()))).toList(),
        misses,
        selection);
  }

  static List<String> portNames(Manifest object) {
    List<ConfigFile> ports = new ArrayList<>(object.file().items("spec", "ports"));
    ports.addAll(object.containerPorts());
    return ports.stream().map(port -> port.text("name")).filter(name -> !name.isEmpty()).toList();
  }

  /** The operator takes {@code port} as the name of a port, never as its number. */
  public static boolean mayHavePort(Manifest object, ConfigFile endpoint) {
    String port = endpoint.text("port");
    return !port.matches("[a-z\\d-]+")
        || portNames(object).stream()
            .anyMatch(name -> name.equals(port) || Placeholders.areIn(name));
  }

  /** How to repair a reference to a named port that an object lacks. */
  public static String adviceOnPort(Manifest owner, String wanted) {
    List<String> names = portNames(owner);
    return switch (names.size()) {
      case 0 -> "give the port of the %s the name %s".formatted(owner, wanted);
      case 1 -> "use the port " + names.get(0) + " here";
      default -> "use one of these ports here: " + String.join(", ", names);
    };
  }
}
