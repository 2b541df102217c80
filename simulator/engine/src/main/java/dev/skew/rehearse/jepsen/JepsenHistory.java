package dev.skew.rehearse.jepsen;

import dev.skew.rehearse.jepsen.OpWriter.Op;
import dev.skew.rehearse.jepsen.OpWriter.OpType;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.LedgerSource;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the operations on all data stores and the faults of a run as they happen. Identical runs
 * produce identical text.
 */
public final class JepsenHistory implements RunListener {

  private final OpWriter out;
  private final Processes processes = new Processes();
  private final List<StoreOperations> stores = new ArrayList<>();
  private long reachedNanos;

  public JepsenHistory(Appendable out) {
    this.out = new OpWriter(out);
  }

  @Override
  public List<Onlooker> onlookers(Cluster cluster) {
    for (Deployment system : cluster.deployments()) {
      system.checks().ifPresent(checks -> follow(cluster, system, checks));
    }
    cluster
        .trace()
        .listen(
            (atNanos, event) -> onFault(atNanos, (FaultEvent) event), List.of(FaultEvent.class));
    return List.of();
  }

  private void follow(Cluster cluster, Deployment system, Deployment.Checks checks) {
    String target = system.system().target().orElseThrow().name();
    StoreOperations operations =
        new StoreOperations(
            target, checks.options(), LedgerSource.registersOf(system), processes, out);
    cluster.history(target).observe(operations);
    stores.add(operations);
  }

  private void onFault(long atNanos, FaultEvent event) {
    if (event instanceof FaultEvent.Injected fault) {
      writeFault(atNanos, "start", fault, fault.nodes());
    } else if (event instanceof FaultEvent.Cleared fault) {
      writeFault(atNanos, "stop", fault, fault.nodes());
    }
  }

  /** Jepsen pairs the operations of its nemesis, although both of a pair are of the type info. */
  private void writeFault(long atNanos, String function, FaultEvent fault, List<NodeId> nodes) {
    Op op = new Op(OpType.INFO, Edn.keyword("nemesis"), function, Edn.string(fault.description()));
    Edn names = Edn.setOf(nodes.stream().map(NodeId::name).toList());
    out.write(atNanos, op, List.of());
    out.write(atNanos, op, List.of(new Edn.Field("nodes", names)));
  }

  @Override
  public void onCheckpoint(Checkpoint checkpoint) {
    reachedNanos = checkpoint.atNanos();
  }

  /** Completes the operations that are still open. Call it after the run. */
  public void end() {
    stores.forEach(each -> each.end(reachedNanos));
  }

  /** Whether any client has sent an operation to a data store. */
  public boolean hasOperations() {
    return !processes.isEmpty();
  }
}
