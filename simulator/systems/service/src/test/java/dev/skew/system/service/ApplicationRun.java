package dev.skew.system.service;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.LiveRun;
import dev.skew.world.meter.Durations;
import dev.skew.world.meter.Signal;
import dev.skew.world.meter.SignalSink;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;

/** A run of some services that a test advances, and whose signals it reads. */
final class ApplicationRun implements AutoCloseable {
  private final LiveRun run;

  /**
   * @param nodes such as {@code web*2 cache mysql*3}; {@code store} without a count is a service
   * @param services the body of the section, without indentation
   * @param workload the keys of the only workload, besides its name and target
   */
  ApplicationRun(String nodes, String services, String workload) {
    this(nodes, services, workload, "");
  }

  /** The same with further sections of the scenario. */
  ApplicationRun(String nodes, String services, String workload, String sections) {
    run = new LiveRun(scenario(nodes, services, workload) + sections);
  }

  /** A run in which the CPUs are not the limit. */
  static ApplicationRun onLargeMachines(String nodes, String services, String workload) {
    return new ApplicationRun(nodes, services, workload, "hosts: { default: { cores: 128 } }\n");
  }

  static String scenario(String nodes, String services, String workload) {
    StringBuilder text = new StringBuilder("name: test\nduration: 1d\nservices:\n");
    text.append(services.indent(2)).append("topology:\n  nodes:\n    - { role: client }\n");
    for (String group : nodes.split(" ", -1)) {
      String[] parts = (group + "*1").split("\\*", -1);
      String role =
          group.matches("(mysql|etcd|postgres)(\\*.*)?|store\\*.*")
              ? parts[0]
              : "service, service: " + parts[0];
      text.append("    - { role: %s, count: %s }\n".formatted(role, parts[1]));
    }
    return text + "workloads:\n  - { name: users, target: services, %s }\n".formatted(workload);
  }

  ApplicationRun advanceTo(int second) {
    run.advanceTo(second);
    return this;
  }

  ApplicationRun perform(String line) {
    run.perform(line);
    return this;
  }

  Cluster cluster() {
    return run.cluster();
  }

  /** The sum of a service's series that have all these attributes; of a histogram, the count. */
  double value(String service, Signal signal, String... attributes) {
    return read(service, signal, attributes).total;
  }

  /** The increase of {@link #value} until a later time. */
  double increase(int second, String service, Signal signal, String... attributes) {
    double before = value(service, signal, attributes);
    return advanceTo(second).value(service, signal, attributes) - before;
  }

  double meanMillis(String service, Signal signal, String... attributes) {
    Reading reading = read(service, signal, attributes);
    return 1_000 * reading.sumSeconds / reading.total;
  }

  /** The fraction of the durations that are above a bound. */
  double shareAbove(long millis, String service, Signal signal, String... attributes) {
    Reading reading = read(service, signal, attributes);
    long[] bounds = {millis * SimTime.MILLISECOND};
    return reading.histograms.stream().mapToLong(each -> each.buckets(bounds)[1]).sum()
        / reading.total;
  }

  private Reading read(String service, Signal signal, String... attributes) {
    Reading reading = new Reading(signal, List.of(attributes));
    for (NodeId node : cluster().withRole("service")) {
      if (cluster().process(node) instanceof ServiceServer server
          && (server.node().service().equals(service) || node.name().equals(service))) {
        server.node().collect(cluster().queue().nowNanos(), reading);
      }
    }
    return reading;
  }

  @Override
  public void close() {
    run.close();
  }

  private static final class Reading implements SignalSink {
    private final Signal wanted;
    private final List<String> filter;
    private final List<Durations> histograms = new ArrayList<>();
    private double total;
    private double sumSeconds;

    Reading(Signal wanted, List<String> filter) {
      this.wanted = wanted;
      this.filter = filter;
    }

    @Override
    public void value(Signal signal, List<String> attributes, double value) {
      total += signal == wanted && attributes.containsAll(filter) ? value : 0;
    }

    @Override
    public void durations(Signal signal, List<String> attributes, Durations durations) {
      if (signal == wanted && attributes.containsAll(filter)) {
        histograms.add(durations);
        total += durations.count();
        sumSeconds += durations.sumSeconds();
      }
    }
  }
}
