package dev.skew.system.pekko.lab;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.system.pekko.api.Member;
import dev.skew.system.pekko.cluster.PekkoEvent;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.topology.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Skew's side of a trial. */
final class SimulatedTrial implements RunListener {

  private static final int JOIN_INTERVAL_SECONDS = 6;
  private static final int FAULT_SECOND = 50;

  private final List<TrialLog.Line> lines = new ArrayList<>();
  private final List<Integer> nodesByAge = new ArrayList<>();

  private SimulatedTrial() {}

  /** The results of the first seeds. */
  static List<TrialResult> results(LabFault fault, int seeds) throws IOException {
    List<TrialResult> results = new ArrayList<>();
    for (int seed = 1; seed <= seeds; seed++) {
      TrialLog log = run(fault, seed);
      log.save("seed-" + seed);
      results.add(log.result());
    }
    return results;
  }

  static TrialLog run(LabFault fault, long seed) {
    SimulatedTrial trial = new SimulatedTrial();
    RunRequest request = RunRequest.of(TestScenarios.read(scenario(fault)), seed);
    Report report = new Simulation().run(request, trial);

    assertThat(report.virtualNanos()).as("the end of the run").isEqualTo(request.endNanos());
    assertThat(report.refusals()).isEmpty();
    assertThat(trial.nodesByAge).as("the nodes by age").isSorted().hasSize(LabFault.NODES);
    return new TrialLog(fault, trial.lines);
  }

  private static String scenario(LabFault fault) {
    String settings =
        fault.settings().entrySet().stream()
            .map(setting -> ", " + setting.getKey() + ": " + setting.getValue())
            .collect(joining());
    return """
        name: %s
        duration: %ds
        topology:
          nodes: [{ role: pekko, count: %d }]
        hosts:
          default: { restart: { onFailure: false } }
        pekko:
          settings: { pekko.cluster.seed-nodes: [first]%s }
        expect:
          - { invariant: one-singleton, verdict: open }
        timeline:
        """
            .formatted(
                fault.label(),
                FAULT_SECOND + LabFault.OBSERVED.toSeconds(),
                LabFault.NODES,
                settings)
        + IntStream.range(1, LabFault.NODES).mapToObj(SimulatedTrial::lateStart).collect(joining())
        + TestScenarios.entry(FAULT_SECOND, fault.chaosCommand());
  }

  private static String lateStart(int node) {
    return TestScenarios.entry(
        0,
        "chaos node crash --kind kill --nodes pekko-%d --duration %ds"
            .formatted(node, node * JOIN_INTERVAL_SECONDS));
  }

  @Override
  public Optional<TraceListener> traceListener() {
    return Optional.of(this::onEvent);
  }

  private void onEvent(long atNanos, TraceEvent event) {
    double seconds = (double) atNanos / SimTime.SECOND - FAULT_SECOND;
    if (event instanceof PekkoEvent.Logged logged) {
      add(seconds, logged.node(), "[" + logged.line().level() + "] " + logged.line().message());
    } else if (event instanceof PekkoEvent.StatusChanged changed
        && changed.status() == Member.Status.UP) {
      nodesByAge.add(numberOf(changed.node()));
    } else if (event instanceof MachineChanged changed
        && nodesByAge.contains(numberOf(changed.node()))) {
      add(seconds, changed.node(), describe(changed));
    }
  }

  private static String describe(MachineChanged changed) {
    return switch (changed.status()) {
      case "down" -> TrialLog.ENDED;
      case "paused" -> TrialLog.PAUSED;
      case "running" -> TrialLog.RESUMED;
      default -> throw new AssertionError("no process of a trial may restart: " + changed);
    };
  }

  private void add(double seconds, NodeId node, String text) {
    lines.add(new TrialLog.Line(seconds, numberOf(node), text));
  }

  private static int numberOf(NodeId node) {
    return Integer.parseInt(node.name().substring("pekko-".length()));
  }
}
