package dev.skew.rehearse.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A scrape job of a simulated cluster.
 *
 * @param label the default job name
 * @param port the metrics port. Clients on the same node use consecutive ports from this one.
 * @param pattern matches the names commonly used for such a job
 * @param path the path of the metrics page
 * @param describesOthers whether its series are about other objects than the target, so that their
 *     labels are honored by default
 * @param versions the presets of a profile that choose a version of its exporter, the default
 *     first; empty if there is no choice
 */
public record ScrapeJob(
    String label,
    int port,
    String pattern,
    String path,
    boolean describesOthers,
    List<String> versions)
    implements Comparable<ScrapeJob> {

  public static final ScrapeJob NODE = new ScrapeJob("node", 9100, "^nodes?$|node.?exporter");
  public static final ScrapeJob CLIENT = new ScrapeJob(Topology.CLIENT, 8080, "^clients?$");
  public static final ScrapeJob KUBE_STATE =
      new ScrapeJob("kube-state-metrics", 8080, "kube.?state|^ksm$", "/metrics", true);

  /** The probes of all probers, each of which is a target. */
  public static final ScrapeJob BLACKBOX =
      new ScrapeJob("blackbox", 9115, "black.?box|^probe", "/probe", /* describesOthers= */ false);

  private static final List<ScrapeJob> ALL = list();

  public ScrapeJob(String label, int port, String pattern, String path, boolean describesOthers) {
    this(label, port, pattern, path, describesOthers, List.of());
  }

  /** The job of a process that serves its own metrics. */
  public ScrapeJob(String label, int port, String pattern) {
    this(label, port, pattern, "/metrics", /* describesOthers= */ false);
  }

  private static List<ScrapeJob> list() {
    List<ScrapeJob> all = new ArrayList<>(List.of(NODE));
    SystemSchema.all().forEach(each -> all.addAll(ofRole(each.name())));
    all.add(CLIENT);
    all.add(KUBE_STATE);
    all.add(BLACKBOX);
    return List.copyOf(all);
  }

  public static List<ScrapeJob> all() {
    return ALL;
  }

  /** The jobs that scrape the processes on the nodes of a role. */
  public static List<ScrapeJob> ofRole(String role) {
    if (role.equals(Topology.CLIENT)) {
      return List.of(CLIENT);
    }
    SystemSchema system = SystemSchema.of(role);
    return system instanceof TargetSchema own
        ? own.jobs()
        : List.of(new ScrapeJob(role, system.metricsPort(), system.jobPattern()));
  }

  public static List<ScrapeJob> ofRole(String role, Scenario scenario) {
    return ofRole(role).stream()
        .filter(
            job ->
                role.equals(Topology.CLIENT)
                    || !(SystemSchema.of(role) instanceof TargetSchema own)
                    || own.isScraped(job, scenario))
        .toList();
  }

  /** The job whose exporter has this version. */
  static Optional<ScrapeJob> ofVersion(String preset) {
    return ALL.stream().filter(job -> job.versions.contains(preset)).findFirst();
  }

  /** The jobs whose targets are instances of named services. */
  public static List<ScrapeJob> ofServices() {
    return OfServices.JOBS;
  }

  /** Initialized on first use, when all jobs exist. */
  private static final class OfServices {
    static final List<ScrapeJob> JOBS =
        SystemSchema.all().stream()
            .filter(SystemSchema::runsServices)
            .map(each -> named(each.name()))
            .toList();
  }

  public static ScrapeJob named(String label) {
    return ALL.stream().filter(job -> job.label.equals(label)).findFirst().orElseThrow();
  }

  @Override
  public int compareTo(ScrapeJob other) {
    return Integer.compare(ALL.indexOf(this), ALL.indexOf(other));
  }
}
