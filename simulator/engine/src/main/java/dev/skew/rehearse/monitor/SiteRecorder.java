package dev.skew.rehearse.monitor;

import dev.skew.observe.log.LogRecord;
import dev.skew.observe.log.SiteClocks;
import dev.skew.observe.table.Machine;
import dev.skew.observe.table.SiteTables;
import dev.skew.observe.table.Table;
import dev.skew.rehearse.cluster.ClientProcess;
import dev.skew.rehearse.meter.WorkloadScope;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.FilteredObserver;
import dev.skew.world.workload.History;
import dev.skew.world.workload.HistoryObserver;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Records a run's logs and operational tables for later queries. */
public final class SiteRecorder implements RunListener, Onlooker {

  private final Scenario scenario;
  private @Nullable SiteTables tables;

  private @Nullable Premises premises;
  private boolean withholdsDashboards;
  private long nextNanos = SiteTables.SAMPLE_INTERVAL_NANOS;

  /**
   * @param scenario the scenario of the run
   */
  public SiteRecorder(Scenario scenario) {
    this.scenario = scenario;
  }

  @Override
  public List<Onlooker> onlookers(Cluster observed) {

    SiteClocks clocks = new SiteClocks(observed.clocks().wallTime(), observed.clocks()::of);
    List<Machine> machines = machines(observed);
    SiteTables recorded = new SiteTables(clocks, machines);
    tables = recorded;
    premises = new Premises(observed, clocks, machines, recorded);
    recorded.monitorOnly(node -> !premises().isExternal(node));
    if (ModelFeature.PLAIN_POD_LOGS.isIn(scenario.model())) {
      // The server in a pod logs its failed queries itself.
      recorded.events().logRequestsOnlyOf(client -> !observed.guests().contains(client));
    }
    observed.deployments().forEach(each -> recorded.events().addSource(each::logLine));
    observed.deployments().forEach(each -> each.reportSpansTo(premises().traces()::add));
    recorded.listenTo(observed.trace());
    Map<NodeId, String> destinations = new HashMap<>(); // never iterated
    for (ClientProcess each : observed.clientProcesses()) {
      destinations.put(WorkloadScope.clientId(each.workload(), each.address()), each.destination());
    }
    // The terminal is no application, and keeps no log of its requests.
    Predicate<Invocation> isMonitored = invocation -> !observed.isFromOperator(invocation);
    for (WorkloadTarget target : WorkloadTarget.all()) {
      boolean hasEntries = target.entryService(scenario).isPresent();
      History history = observed.history(target.name());
      HistoryObserver requests =
          recorded.clients(
              invocation ->
                  hasEntries
                      ? destinations.getOrDefault(invocation.client(), target.name())
                      : target.name(),
              target.has(WorkloadTarget.Feature.OWN_WRITE_LOG));
      history.observe(new FilteredObserver(isMonitored, requests));
      history.observe(new FilteredObserver(isMonitored, recorded.events()));
    }
    return List.of(this, premises().kubernetes());
  }

  private List<Machine> machines(Cluster observed) {
    List<Machine> machines = new ArrayList<>();
    for (Topology.Node node : scenario.topology().nodes()) {
      machines.add(
          new Machine(
              node.id(),
              node.roleName(),
              node.region(),
              node.version(),
              observed.handle(node.id()),
              observed.clocks().daemonOf(node.id())));
    }
    return machines;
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

  /** The live tables. */
  public List<Table> tables() {
    return recorded().tables();
  }

  /** Snapshots of the tables, for queries while the run continues. */
  public List<Table> snapshots() {
    return recorded().copies();
  }

  /**
   * The tables for a statement: a fresh poll for a status statement, otherwise {@link #snapshots}.
   */
  public List<Table> tablesFor(String statement) {
    return recorded().poll(statement, premises().nowNanos()).orElseGet(this::snapshots);
  }

  /** The view of the cluster for operator tools. */
  public Premises premises() {
    if (premises == null) {
      throw new IllegalStateException("no run has begun");
    }
    return premises;
  }

  /** Subscribes to every line that is logged from now on. */
  public void follow(Consumer<LogRecord> subscriber) {
    recorded().events().follow(subscriber);
  }

  /** Omits the audit lines of other commands from now on. */
  public void auditOnly(Predicate<FaultEvent> commands) {
    recorded().events().auditOnly(commands);
  }

  /** Leaves the shell only the dashboards of an application's team. */
  public void withholdDashboards() {
    withholdsDashboards = true;
  }

  public boolean withholdsDashboards() {
    return withholdsDashboards;
  }

  /** The current simulated time, in nanoseconds since the Unix epoch. */
  public long nowNanos() {
    return premises().dateNanos(null);
  }

  private SiteTables recorded() {
    if (tables == null) {
      throw new IllegalStateException("no run has begun");
    }
    return tables;
  }

  @Override
  public long estimatedBytes() {
    return tables().stream().mapToLong(Table::estimatedBytes).sum()
        + premises().traces().estimatedBytes();
  }
}
