package dev.skew.rehearse.scenario;

import java.util.ArrayList;
import java.util.List;

/**
 * A scrape job of a simulated cluster.
 *
 * @param label the default job name
 * @param port the metrics port. Clients on the same node use consecutive ports from this one.
 * @param pattern matches the names commonly used for such a job
 * @param path of the metrics page
 * @param describesOthers whether its series are about other objects than the target, so that their
 *     labels are honored by default
 */
public record ScrapeJob(
    String label, int port, String pattern, String path, boolean describesOthers)
    implements Comparable<ScrapeJob> {

  public static final ScrapeJob NODE = new ScrapeJob("node", 9100, "^nodes?$|node.?exporter");
  public static final ScrapeJob CLIENT = new ScrapeJob(Topology.CLIENT, 8080, "^clients?$");
  public static final ScrapeJob KUBE_STATE =
      new ScrapeJob("kube-state-metrics", 8080, "kube.?state|^ksm$", "/metrics", true);

  /** The probes of all probers, each of which is a target. */
  public static final ScrapeJob BLACKBOX =
      new ScrapeJob("blackbox", 9115, "black.?box|^probe", "/probe", false);

  private static final List<ScrapeJob> ALL = list();

  /** The job of a process that serves its own metrics. */
  public ScrapeJob(String label, int port, String pattern) {
    this(label, port, pattern, "/metrics", false);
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

  /** The jobs that scrape the processes on the nodes of a role. All have the same port. */
  public static List<ScrapeJob> ofRole(String role) {
    if (role.equals(Topology.CLIENT)) {
      return List.of(CLIENT);
    }
    SystemSchema system = SystemSchema.of(role);
    return system instanceof TargetSchema own
        ? own.jobs()
        : List.of(new ScrapeJob(role, system.metricsPort(), system.jobPattern()));
  }

  /** The jobs whose targets are instances of named services. */
  public static List<ScrapeJob> ofServices() {
    return SystemSchema.all().stream()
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
