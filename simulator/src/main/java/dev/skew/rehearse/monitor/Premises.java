package dev.skew.rehearse.monitor;

import dev.skew.kernel.Seed;
import dev.skew.observe.log.LogRecord;
import dev.skew.observe.log.SiteClocks;
import dev.skew.observe.table.Machine;
import dev.skew.observe.table.SiteTables;
import dev.skew.rehearse.scenario.HostSettings;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.host.Tickets;
import dev.skew.world.node.ConfigFile;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What the tools of operators reach while a cluster runs: its machines, and the ways between them.
 * Whoever looks changes nothing.
 */
public final class Premises {

  private final Cluster cluster;
  private final SiteClocks clocks;
  private final List<Machine> machines;
  private final SiteTables tables;
  private final KubernetesApi kubernetes;

  Premises(Cluster cluster, SiteClocks clocks, List<Machine> machines, SiteTables tables) {
    this.cluster = cluster;
    this.clocks = clocks;
    this.machines = List.copyOf(machines);
    this.tables = tables;
    this.kubernetes = new KubernetesApi(cluster);
  }

  /** Everything with an address, by node index. */
  public List<Machine> machines() {
    return machines;
  }

  /** The host of a server. */
  public OperatingSystem operatingSystem(NodeId node) {
    return cluster.operatingSystem(node);
  }

  /** The configuration files of a server. */
  public List<ConfigFile> configFiles(NodeId node) {
    return cluster.software(node).configFiles();
  }

  /** A system's own view of its servers and disks, if that system is deployed. */
  public <T> Optional<T> find(Class<T> type) {
    return cluster.find(type);
  }

  public KubernetesApi kubernetes() {
    return kubernetes;
  }

  /** The virtual instant at which the run stands. */
  public long nowNanos() {
    return cluster.queue().nowNanos();
  }

  /**
   * The date that a machine shows, in nanoseconds since the Unix epoch.
   *
   * @param node null for one outside, whose clock is right
   */
  public long dateNanos(@Nullable NodeId node) {
    return clocks.nanosOn(node, cluster.queue().nowNanos());
  }

  /** Whether packets pass between two machines in both directions. */
  public boolean isLinked(NodeId one, NodeId other) {
    return one.equals(other) || cluster.isLinked(one, other);
  }

  /**
   * How long a machine waits for another one's kernel to answer an echo request sent now, in
   * nanoseconds; empty when nothing comes back.
   */
  public OptionalLong echoNanos(NodeId from, NodeId to) {
    Seed chance = new Seed(nowNanos()).fork("echo", from.name() + "->" + to.name());
    return cluster.network().echoNanos(from, to, chance.random());
  }

  /** Whether balancers pass a machine by because an operator wants it. */
  public boolean isCordoned(NodeId node) {
    return cluster.isCordoned(node);
  }

  /** Whether a machine belongs to no group, and has no process therefore. */
  public boolean isSpare(NodeId node) {
    return cluster.isOutside(node);
  }

  public Tickets tickets() {
    return cluster.tickets();
  }

  public HostSettings hostSettings() {
    return cluster.scenario().machinery().section(HostSettings.class);
  }

  /** What was logged so far, in the order in which it was taken in. */
  public List<LogRecord> log() {
    return tables.events().records();
  }

  /** How many lines of a node are no longer in {@link #log}. */
  public long droppedLogLines(String node) {
    return tables.events().droppedOf(node);
  }
}
