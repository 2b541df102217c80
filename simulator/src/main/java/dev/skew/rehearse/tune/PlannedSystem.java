package dev.skew.rehearse.tune;

import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.world.plugin.Plugin;
import java.util.List;
import java.util.Locale;

/**
 * A topology that an automatic plan can simulate, with its faults.
 *
 * @param job the scrape job that is characteristic of it, before any profile renames it
 * @param resource the scenario sections that define the cluster and its load
 */
public record PlannedSystem(
    String label, Subject subject, String job, String resource, List<PlannedFault> faults)
    implements Comparable<PlannedSystem> {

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

  /** A plan on three stateless servers. */
  public static PlannedSystem of(Subject subject, ScrapeJob job, PlannedFault... faults) {
    return new PlannedSystem(
        subject.name().toLowerCase(Locale.ROOT),
        subject,
        job.label(),
        "servers.yaml",
        List.of(faults));
  }

  @Override
  public int compareTo(PlannedSystem other) {
    return Integer.compare(Plans.ALL.indexOf(this), Plans.ALL.indexOf(other));
  }
}
