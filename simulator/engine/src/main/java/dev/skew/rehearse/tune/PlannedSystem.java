package dev.skew.rehearse.tune;

import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.world.plugin.Plugin;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A topology that an automatic plan can simulate, with its faults.
 *
 * @param job the scrape job that is characteristic of it, before any profile renames it
 * @param resource the scenario sections that define the cluster and its load
 * @param otherJobs further jobs that only its topology has
 */
public record PlannedSystem(
    String label,
    Subject subject,
    String job,
    String resource,
    List<PlannedFault> faults,
    List<String> otherJobs)
    implements Comparable<PlannedSystem> {

  public PlannedSystem(
      String label, Subject subject, String job, String resource, List<PlannedFault> faults) {
    this(label, subject, job, resource, faults, List.of());
  }

  /** What its faults are about. */
  public enum Subject {
    SERVERS,
    APPLICATION,
    CLIENTS,
    CLOCKS,
    HOSTS
  }

  /** The plan of a system's servers, whose topology is {@code plan.yaml} beside its class. */
  public static PlannedSystem ofServers(Plugin system, String label, PlannedFault... faults) {
    String resource = "/" + system.getClass().getPackageName().replace('.', '/') + "/plan.yaml";
    return new PlannedSystem(label, Subject.SERVERS, system.name(), resource, List.of(faults));
  }

  /** The same, with the faults of the catalog {@code faults.yaml} beside its class. */
  public static PlannedSystem ofCatalog(Plugin system, String label) {
    return ofServers(
        system,
        label,
        FaultCatalog.read(system.getClass(), "faults.yaml").toArray(PlannedFault[]::new));
  }

  /** A plan on three stateless servers, with the faults of a catalog beside a system's class. */
  public static PlannedSystem ofCatalog(
      Plugin system, Subject subject, ScrapeJob job, String catalog) {
    return of(
        subject, job, FaultCatalog.read(system.getClass(), catalog).toArray(PlannedFault[]::new));
  }

  /** A plan on three stateless servers. */
  public static PlannedSystem of(Subject subject, ScrapeJob job, PlannedFault... faults) {
    return new PlannedSystem(
        subject.name().toLowerCase(Locale.ROOT),
        subject,
        job.label(),
        "servers.yaml",
        List.of(faults));
  }

  /** Whether its topology leaves the request rate open. */
  public boolean hasVariableRate() {
    return subject == Subject.APPLICATION;
  }

  /** All jobs that are characteristic of it. */
  public List<String> jobs() {
    return Stream.concat(Stream.of(job), otherJobs.stream()).toList();
  }

  @Override
  public int compareTo(PlannedSystem other) {
    return Integer.compare(Plans.indexOf(label), Plans.indexOf(other.label));
  }
}
