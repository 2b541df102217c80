package example.lock;

import dev.skew.kernel.SimTime;
import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.rehearse.meter.HealthCheck;
import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.meter.MeterContext;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.world.node.NodeContext;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.node.ServerSoftware;
import dev.skew.world.node.WalDisk;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The lock servers of one run. */
final class LockDeployment extends Deployment {

  static final MeasureType OVERDUE =
      MeasureType.of("overdue-leases", Measure.Unit.COUNT, "locks held 2s past their lease");

  private static final Metric LEASES = Metric.gauge("lock_leases", "Number of held locks.");

  private static final Metric EXPIRED =
      Metric.counter("lock_expired_leases_total", "Number of leases that expired.");

  private final Set<NodeId> stalled = new TreeSet<>();

  LockDeployment(LockSystem system, Cluster cluster) {
    super(system, cluster);
  }

  void setStalled(NodeId node, boolean isStalled) {
    if (isStalled) {
      stalled.add(node);
    } else {
      stalled.remove(node);
    }
  }

  @Override
  public ServerSoftware install(Topology.Node node) {
    Duration lease = cluster.scenario().machinery().section(LockSystem.Settings.class).lease();
    WalDisk<Object> disk = cluster.newDisk(node.id(), written -> {});
    return new ServerSoftware() {
      @Override
      public NodeProcess boot(NodeContext context, int life) {
        return new LockServer(context, lease.toNanos(), () -> stalled.contains(node.id()));
      }

      @Override
      public WalDisk<?> disk() {
        return disk;
      }
    };
  }

  @Override
  public Exporter exporter(Cluster.Host host, MachineClock clock) {
    return sink -> {
      if (cluster.process(host.id()) instanceof LockServer server) {
        sink.sample(LEASES, Labels.EMPTY, server.keys().size());
        sink.sample(EXPIRED, Labels.EMPTY, server.expired());
      }
    };
  }

  @Override
  public @Nullable Meter meter(MeasureType type, MeterContext context) {
    return type.equals(OVERDUE) ? atNanos -> overdue() : null;
  }

  @Override
  public HealthCheck health() {
    return new HealthCheck() {
      @Override
      public boolean isHealthy(long atNanos) {
        return overdue() == 0;
      }
    };
  }

  @Override
  public RecoveryCheck recoveryCheck() {
    return atNanos ->
        members().stream()
            .filter(node -> overdueOn(node) > 0)
            .map(node -> RecoveryProblem.server(node, "holds locks past their lease"))
            .toList();
  }

  private int overdue() {
    return members().stream().mapToInt(this::overdueOn).sum();
  }

  private int overdueOn(NodeId node) {
    return cluster.process(node) instanceof LockServer server
        ? server.expiredFor(2 * SimTime.SECOND).size()
        : 0;
  }
}
