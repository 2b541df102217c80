package dev.skew.rehearse.simulation;

import dev.skew.observe.log.LogRecord;
import dev.skew.observe.log.SiteClocks;
import dev.skew.observe.table.Machine;
import dev.skew.observe.table.SiteTables;
import dev.skew.observe.table.Table;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.world.workload.History;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps what the operators of a cluster would have on record of a run, for those who ask later. */
public final class SiteRecorder implements RunListener, Onlooker {

  private final Scenario scenario;
  private @Nullable SiteTables tables;
  private @Nullable Cluster cluster;
  private @Nullable Premises premises;
  private long nextNanos = SiteTables.SAMPLE_INTERVAL_NANOS;

  /**
   * @param scenario the one that is run
   */
  public SiteRecorder(Scenario scenario) {
    this.scenario = scenario;
  }

  @Override
  public List<Onlooker> onlookers(Cluster observed) {
    cluster = observed;
    SiteClocks clocks = new SiteClocks(observed.clocks().wallTime(), observed.clocks()::of);
    List<Machine> machines = machines(observed);
    SiteTables recorded = new SiteTables(clocks, machines);
    tables = recorded;
    premises = new Premises(observed, clocks, machines, recorded);
    observed.trace().listen(recorded);
    for (Workload.Target target : Workload.Target.values()) {
      History history = observed.history(target);
      history.observe(recorded.clients(layer(observed, target), hasOwnLog(target)));
      history.observe(recorded.events());
    }
    return List.of(this);
  }

  private List<Machine> machines(Cluster observed) {
    List<Machine> machines = new ArrayList<>();
    for (Topology.Node node : scenario.topology().nodes()) {
      machines.add(
          new Machine(
              node.id(),
              node.role().label(),
              node.region(),
              node.version(),
              observed.handle(node.id()),
              observed.clocks().daemonOf(node.id())));
    }
    return machines;
  }

  /** Users of services ask the first of them. */
  private static String layer(Cluster observed, Workload.Target target) {
    ServiceObservation services = observed.services();
    return target == Workload.Target.SERVICES && services != null
        ? services.graph().entry()
        : target.label();
  }

  /** The store logs its writes itself, and services have none that a key could name. */
  private static boolean hasOwnLog(Workload.Target target) {
    return target == Workload.Target.STORE || target == Workload.Target.SERVICES;
  }

  @Override
  public long nextNanos() {
    return nextNanos;
  }

  @Override
  public void look(long atNanos) {
    nextNanos += SiteTables.SAMPLE_INTERVAL_NANOS;
    recorded().sample(atNanos);
  }

  /** What is on record so far. */
  public List<Table> tables() {
    return recorded().tables();
  }

  /** What is on record now, for whoever asks while the run goes on. */
  public List<Table> copies() {
    return recorded().copies();
  }

  /** What the replicas say when they are asked now, as the table {@code replication_status}. */
  public Table checkReplicas() {
    return recorded().checkReplicas(premises().nowNanos());
  }

  /** The cluster itself, as far as operators' tools reach. */
  public Premises premises() {
    if (premises == null) {
      throw new IllegalStateException("no run has begun");
    }
    return premises;
  }

  /** Has somebody told of every line that is logged from now on. */
  public void follow(Consumer<LogRecord> follower) {
    recorded().events().follow(follower);
  }

  /** The date and time at which the run stands, in nanoseconds since the Unix epoch. */
  public long nowNanos() {
    if (cluster == null) {
      throw new IllegalStateException("no run has begun");
    }
    return cluster.clocks().wallTime().nanosAt(cluster.queue().nowNanos());
  }

  private SiteTables recorded() {
    if (tables == null) {
      throw new IllegalStateException("no run has begun");
    }
    return tables;
  }

  @Override
  public long estimatedBytes() {
    return tables().stream().mapToLong(Table::estimatedBytes).sum();
  }
}
