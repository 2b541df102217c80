package dev.skew.rehearse.tune;

import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.world.plugin.Plugin;
import java.util.AbstractList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A built-in system, on which rules are tested if the user describes none.
 *
 * @param job the scrape job that is characteristic of it, before any profile renames it
 * @param resource the scenario sections that define the cluster and its load
 * @param faults the faults of the catalog, with the targets that they have in this system
 * @param otherJobs further jobs that only its topology has
 * @param catalog the same faults with variables, so that they can hit any system
 */
public record PlannedSystem(
    String label,
    Subject subject,
    String job,
    String resource,
    List<PlannedFault> faults,
    List<String> otherJobs,
    List<CatalogEntry> catalog)
    implements Comparable<PlannedSystem> {
  private static final String SERVERS = "servers.yaml";

  public PlannedSystem(
      String label,
      Subject subject,
      String job,
      String resource,
      List<PlannedFault> faults,
      List<String> otherJobs) {
    this(
        label,
        subject,
        job,
        resource,
        faults,
        otherJobs,
        faults.stream().map(CatalogEntry::of).toList());
  }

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

  /** A system with the faults of a catalog, which are aimed at it when they are first needed. */
  public static PlannedSystem of(
      String label,
      Subject subject,
      List<String> jobs,
      String resource,
      List<CatalogEntry> catalog) {
    List<PlannedFault> faults =
        new LazyFaults(
            () -> ApplicableFaults.ofBuiltIn(PlannedScenario.healthy(label, resource), catalog));
    return new PlannedSystem(
        label, subject, jobs.get(0), resource, faults, jobs.subList(1, jobs.size()), catalog);
  }

  /** The plan of a system's servers, whose topology is {@code plan.yaml} beside its class. */
  public static PlannedSystem ofServers(Plugin system, String label, PlannedFault... faults) {
    return new PlannedSystem(
        label, Subject.SERVERS, system.name(), planOf(system), List.of(faults));
  }

  /** The plan of a system's servers, with the faults in {@code faults.yaml} beside its class. */
  public static PlannedSystem ofCatalog(Plugin system, String label) {
    return ofCatalog(system, label, List.of(system.name()));
  }

  /**
   * Like {@link #ofCatalog(Plugin, String)}, for a system whose servers are scraped by several
   * jobs.
   */
  public static PlannedSystem ofCatalog(Plugin system, String label, List<String> jobs) {
    return of(
        label,
        Subject.SERVERS,
        jobs,
        planOf(system),
        FaultCatalog.read(system.getClass(), "faults.yaml"));
  }

  /** A plan on three stateless servers, with the faults of a catalog beside a system's class. */
  public static PlannedSystem ofCatalog(
      Plugin system, Subject subject, ScrapeJob job, String catalog) {
    return of(
        subject.name().toLowerCase(Locale.ROOT),
        subject,
        List.of(job.label()),
        SERVERS,
        FaultCatalog.read(system.getClass(), catalog));
  }

  private static String planOf(Plugin system) {
    return "/" + system.getClass().getPackageName().replace('.', '/') + "/plan.yaml";
  }

  /** A plan on three stateless servers. */
  public static PlannedSystem of(Subject subject, ScrapeJob job, PlannedFault... faults) {
    return new PlannedSystem(
        subject.name().toLowerCase(Locale.ROOT), subject, job.label(), SERVERS, List.of(faults));
  }

  /** Its routine events, each with its command on this system. */
  public Map<CatalogEvent, PlannedFault> events() {
    List<CatalogEvent> own =
        CatalogEvent.all().stream()
            .filter(each -> each.plan().equals(label) && each.isOnBuiltInSystem())
            .toList();
    Map<CatalogEvent, PlannedFault> events = new LinkedHashMap<>();
    if (!own.isEmpty()) {
      List<PlannedFault> aimed =
          ApplicableFaults.ofBuiltIn(
              PlannedScenario.healthy(label, resource),
              own.stream().map(CatalogEvent::entry).toList());
      for (int i = 0; i < own.size(); i++) {
        events.put(own.get(i), aimed.get(i));
      }
    }
    return events;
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
  public boolean equals(Object other) {
    return other instanceof PlannedSystem system && label.equals(system.label);
  }

  @Override
  public int hashCode() {
    return label.hashCode();
  }

  @Override
  public int compareTo(PlannedSystem other) {
    return Integer.compare(Plans.indexOf(label), Plans.indexOf(other.label));
  }

  /**
   * Faults that are computed on first use. Aiming a catalog means reading the system's scenario,
   * which most commands never need. This is a list because the Java API fixes the type of {@link
   * #faults}.
   */
  private static final class LazyFaults extends AbstractList<PlannedFault> {
    private final Supplier<List<PlannedFault>> source;
    private @Nullable List<PlannedFault> faults;

    LazyFaults(Supplier<List<PlannedFault>> source) {
      this.source = source;
    }

    private synchronized List<PlannedFault> faults() {
      if (faults == null) {
        faults = source.get();
      }
      return faults;
    }

    @Override
    public PlannedFault get(int index) {
      return faults().get(index);
    }

    @Override
    public int size() {
      return faults().size();
    }
  }
}
