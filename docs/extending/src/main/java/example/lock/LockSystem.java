package example.lock;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.incident.metrics.AnalysisSpec;
import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.rehearse.scenario.ObjectShape;
import dev.skew.rehearse.scenario.Scalars;
import dev.skew.rehearse.scenario.Section;
import dev.skew.rehearse.scenario.Shape;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.rehearse.scene.NodeShape;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.system.SimulatedSystem;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Registers the lock service with every layer that needs to know it. */
public final class LockSystem implements SimulatedSystem {

  record Settings(Duration lease) {}

  private static final Settings DEFAULTS = new Settings(Duration.ofSeconds(10));

  private static final Shape<Settings> SETTINGS =
      ObjectShape.of("locks", DEFAULTS, "Lock service settings.")
          .field(
              "lease",
              Scalars.duration(Duration.ofSeconds(1), Duration.ofHours(1)),
              Settings::lease,
              "Time after which a lock is released.")
          .makeRecord();

  @Override
  public String name() {
    return "lock";
  }

  @Override
  public int metricsPort() {
    return 7400;
  }

  @Override
  public Optional<Section<?>> section() {
    return Optional.of(new Section<>("locks", SETTINGS, DEFAULTS, "Lock service settings."));
  }

  @Override
  public Optional<WorkloadTarget> target() {
    return Optional.of(new WorkloadTarget("locks", name(), "the lock service", List.of()));
  }

  @Override
  public Deployment deploy(Cluster cluster) {
    return new LockDeployment(this, cluster);
  }

  @Override
  public List<FaultType<?>> faults() {
    return List.of(StallExpiry.TYPE);
  }

  @Override
  public Optional<AnalysisSpec> analysisSpec() {
    return Optional.of(LockAnalysis.spec());
  }

  @Override
  public List<Labels> exportedSeries() {
    return List.of(
        Labels.of(Labels.NAME, "lock_leases"), Labels.of(Labels.NAME, "lock_expired_leases_total"));
  }

  @Override
  public List<MeasureType> measures() {
    return List.of(LockDeployment.OVERDUE);
  }

  @Override
  public Map<String, List<String>> events() {
    return Map.of("lease-expired", List.of("key"));
  }

  @Override
  public NodeShape nodeShape() {
    return NodeShape.DIAMOND;
  }

  @Override
  public String roleLabel() {
    return "lock server";
  }

  @Override
  public List<ToolSpec> tools() {
    return List.of(
        new ToolSpec(
            "lockctl",
            "list held locks",
            "ssh NODE lockctl\n",
            name(),
            shell -> call -> lockctl(shell.hosts(), call)));
  }

  private static Turn lockctl(Hosts hosts, Call call) {
    NodeId host = call.host();
    if (host == null) {
      return Turn.fail(1, "lockctl: run it on a node: ssh NODE lockctl");
    }
    return hosts.reach(host, host) == Hosts.Reach.ANSWERS
            && hosts.machine(host).process() instanceof LockServer server
        ? Turn.print(String.join("\n", server.keys()))
        : Turn.fail(1, "lockctl: the server does not respond");
  }
}
