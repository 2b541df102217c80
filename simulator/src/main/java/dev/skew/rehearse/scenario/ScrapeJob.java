package dev.skew.rehearse.scenario;

import java.util.ArrayList;
import java.util.List;

/**
 * A scrape job of a simulated cluster.
 *
 * @param label the default job name
 * @param port the metrics port. Clients on the same node use consecutive ports from this one.
 * @param pattern matches the names commonly used for such a job
 */
public record ScrapeJob(String label, int port, String pattern) implements Comparable<ScrapeJob> {

  public static final ScrapeJob NODE = new ScrapeJob("node", 9100, "^nodes?$|node.?exporter");
  public static final ScrapeJob CLIENT = new ScrapeJob(Topology.CLIENT, 8080, "^clients?$");
  public static final ScrapeJob KUBE_STATE =
      new ScrapeJob("kube-state-metrics", 8080, "kube.?state|^ksm$");

  /** The probes of all probers, each of which is a target. */
  public static final ScrapeJob BLACKBOX = new ScrapeJob("blackbox", 9115, "black.?box|^probe");

  private static final List<ScrapeJob> ALL = list();

  private static List<ScrapeJob> list() {
    List<ScrapeJob> all = new ArrayList<>(List.of(NODE));
    SystemSchema.all()
        .forEach(
            each -> all.add(new ScrapeJob(each.name(), each.metricsPort(), each.jobPattern())));
    all.add(CLIENT);
    all.add(KUBE_STATE);
    all.add(BLACKBOX);
    return List.copyOf(all);
  }

  public static List<ScrapeJob> all() {
    return ALL;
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
