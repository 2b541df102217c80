package dev.skew.observe.table;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.Trace;
import dev.skew.observe.log.EventLog;
import dev.skew.observe.log.SiteClocks;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.HistoryObserver;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** All tables of a sandbox, filled while it runs. */
public final class SiteTables {

  /** How often agents poll their machines. */
  public static final long SAMPLE_INTERVAL_NANOS = 10 * SimTime.SECOND;

  private final SiteClocks clocks;
  private final List<Machine> machines;
  private final EventLog events;
  private final RequestLog requests;
  private final WriteLog writes;

  private final HeartbeatTable heartbeats = new HeartbeatTable();
  private final List<TableAgent> agents;
  private Predicate<NodeId> isMonitored = node -> true;

  /**
   * @param machines the machines, by node index
   */
  public SiteTables(SiteClocks clocks, List<Machine> machines) {
    this.clocks = clocks;
    this.machines = List.copyOf(machines);
    this.events = new EventLog(clocks);
    this.requests = new RequestLog(clocks);
    this.writes = new WriteLog(clocks);
    this.agents =
        Plugins.of(TableSource.class).stream().map(each -> each.tableAgent(this)).toList();
  }

  public SiteClocks clocks() {
    return clocks;
  }

  /** The machines, by node index. */
  public List<Machine> machines() {
    return machines;
  }

  public RequestLog requests() {
    return requests;
  }

  public WriteLog writes() {
    return writes;
  }

  public void listenTo(Trace trace) {
    trace.listen(events);
    agents.forEach(agent -> agent.listenTo(trace));
  }

  /** If the statement is a system's status statement, returns its tables with a fresh poll. */
  public Optional<List<Table>> poll(String statement, long atNanos) {
    for (TableSource source : Plugins.of(TableSource.class)) {
      if (source.statusQuery(statement).isPresent()) {
        TableAgent agent = source.tableAgent(this);
        machines.forEach(machine -> agent.sample(machine, atNanos, clocks.rightNanos(atNanos)));
        return Optional.of(agent.tables());
      }
    }
    return Optional.empty();
  }

  /** Returns the log behind the {@code events} table. */
  public EventLog events() {
    return events;
  }

  /** Returns all tables, sorted by name. */
  public List<Table> tables() {
    List<Table> all =
        new ArrayList<>(
            List.of(
                new EventTable(events),
                heartbeats,
                requests.requests(),
                writes.table(),
                requests.writes()));
    agents.forEach(agent -> all.addAll(agent.tables()));
    all.sort(Comparator.comparing(table -> table.schema().name()));
    return all;
  }

  public List<Table> copies() {
    return tables().stream().map(RowStore::copyOf).toList();
  }

  /**
   * Returns an observer that logs the client requests to one system.
   *
   * @param layer its name in the tables
   * @param hasOwnLog whether its servers log their writes themselves
   */
  public HistoryObserver clients(String layer, boolean hasOwnLog) {
    return clients(invocation -> layer, hasOwnLog);
  }

  /**
   * Returns an observer that logs the client requests to a system with several names, such as its
   * entry services.
   */
  public HistoryObserver clients(Function<Invocation, String> layerOf, boolean hasOwnLog) {
    return new ClientAgent(layerOf, clocks, requests, writes, hasOwnLog);
  }

  /** Leaves out the logs and polls of other machines. */
  public void monitorOnly(Predicate<NodeId> nodes) {
    isMonitored = nodes;
    events.collectOnly(nodes);
  }

  /** Polls every machine that has power with every agent. */
  public void sample(long atNanos) {
    long nowNanos = clocks.rightNanos(atNanos);
    for (Machine machine : machines) {
      if (isMonitored.test(machine.id())
          && (machine.handle() == null || machine.handle().isPowered())) {
        heartbeats.sample(machine, nowNanos);
        agents.forEach(agent -> agent.sample(machine, atNanos, nowNanos));
      }
    }
  }
}
