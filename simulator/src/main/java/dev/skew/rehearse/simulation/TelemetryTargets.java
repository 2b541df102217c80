package dev.skew.rehearse.simulation;

import dev.skew.observe.exporter.ClientExporter;
import dev.skew.observe.exporter.EtcdExporter;
import dev.skew.observe.exporter.InHouseExporter;
import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.exporter.MysqlExporter;
import dev.skew.observe.exporter.NodeExporter;
import dev.skew.observe.exporter.ServiceExporter;
import dev.skew.observe.exporter.StoreExporter;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.Topology.Role;
import dev.skew.world.fault.FaultTargets;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What there is to scrape in a cluster, as service discovery would find it.
 *
 * <p>Monitoring sits on a network of its own: a partition cuts members off from each other and from
 * their clients, and all of them still answer. That is how {@code up} stays 1 in a split brain.
 */
public final class TelemetryTargets {

  private final Cluster cluster;
  private final boolean inHouse;
  private final HeartbeatTable heartbeats;
  private final MonitoringProfile profile;
  private final List<Candidate> candidates = new ArrayList<>();

  /** A target, and whether service discovery currently lists it. */
  record Candidate(ScrapeTarget target, BooleanSupplier isListed) {}

  private TelemetryTargets(Cluster cluster, boolean inHouse, MonitoringProfile profile) {
    this.profile = profile;
    this.cluster = cluster;
    this.inHouse = inHouse;
    this.heartbeats = new HeartbeatTable(cluster);
  }

  /**
   * The targets of the present members; who stands by has no process to be scraped.
   *
   * @param inHouse whether pages hold the names too that runbooks query and no real exporter has
   */
  public static List<ScrapeTarget> of(Cluster cluster, boolean inHouse) {
    return candidates(cluster, inHouse, MonitoringProfile.DEFAULT).stream()
        .filter(each -> each.isListed().getAsBoolean())
        .map(Candidate::target)
        .toList();
  }

  /** All targets that a profile keeps, including those of spare nodes. */
  static List<Candidate> candidates(Cluster cluster, boolean inHouse, MonitoringProfile profile) {
    TelemetryTargets found = new TelemetryTargets(cluster, inHouse, profile);
    for (FaultTargets.Member member : cluster.members()) {
      Cluster.Host host = cluster.hostIfMachine(member.id());
      if (host != null) {
        found.addMachine(host, member);
      }
    }
    cluster.clientProcesses().forEach(found::addClient);
    return List.copyOf(found.candidates);
  }

  private void addMachine(Cluster.Host host, FaultTargets.Member member) {
    MachineClock clock = new MachineClock(cluster.queue(), cluster.clocks().of(host.id()));
    NodeExporter machine =
        new NodeExporter(host.handle(), clock, cluster.clocks().daemonOf(host.id()));
    add(host, ScrapeJob.NODE, machine, Scrapability::ofMachine);

    NodeHandle handle = host.handle();
    String role = member.role();
    if (role.equals(Role.ETCD.label())) {
      Exporter etcd =
          withOwn(
              new EtcdExporter(host.id(), handle, host.software().disk(), clock), handle, clock);
      add(host, ScrapeJob.ETCD, etcd, Scrapability::ofProcess);
    } else if (role.equals(Role.MYSQL.label())) {
      Exporter mysql = withOwn(new MysqlExporter(handle, clock, heartbeats::read), handle, clock);
      add(host, ScrapeJob.MYSQL, mysql, Scrapability::ofSidecar);
    } else if (role.equals(Role.STORE.label())) {
      Exporter store = withOwn(new StoreExporter(handle, clock), handle, clock);
      add(host, ScrapeJob.STORE, store, Scrapability::ofProcess);
    } else if (role.equals(Role.SERVICE.label())) {
      Exporter service = withOwn(new ServiceExporter(handle, clock), handle, clock);
      add(host, ScrapeJob.SERVICE, service, Scrapability::ofProcess);
    }
  }

  private void add(
      Cluster.Host host,
      ScrapeJob job,
      Exporter exporter,
      Function<NodeHandle, ScrapeAnswer> answer) {
    add(
        discovered(job, host.id(), 0),
        exporter,
        () -> answer.apply(host.handle()),
        () -> job == ScrapeJob.NODE || !cluster.isOutside(host.id()));
  }

  private void add(
      DiscoveredTarget target,
      Exporter exporter,
      Supplier<ScrapeAnswer> request,
      BooleanSupplier isListed) {
    target
        .resolveIfValid(profile)
        .map(
            resolved ->
                new ScrapeTarget(
                    resolved.labels(), exporter, request, Optional.of(resolved.config())))
        .ifPresent(kept -> candidates.add(new Candidate(kept, isListed)));
  }

  private Exporter withOwn(Exporter standard, NodeHandle handle, MachineClock clock) {
    return join(standard, InHouseExporter.ofProcess(handle, clock));
  }

  private void addClient(ClientProcess client) {
    String destination = client.destination();
    Exporter exporter =
        join(
            new ClientExporter(client.counters(), destination),
            InHouseExporter.ofClient(client.counters(), client.workload(), destination));
    add(
        discovered(ScrapeJob.CLIENT, client.address(), client.place()),
        exporter,
        () -> Scrapability.AT_ONCE,
        () -> true);
  }

  /** Two exporters on one page. */
  private Exporter join(Exporter standard, Exporter own) {
    return inHouse
        ? sink -> {
          standard.collect(sink);
          own.collect(sink);
        }
        : standard;
  }

  private DiscoveredTarget discovered(ScrapeJob job, NodeId node, int portOffset) {
    FaultTargets.Member member = cluster.members().get(node.index());
    return new DiscoveredTarget(
        job, node.name(), member.role(), member.region().name(), job.port() + portOffset);
  }
}
