package dev.skew.system.pekko.cluster;

import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.system.pekko.TestCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A finished run of Pekko nodes, with their log lines. */
record PekkoRun(Report report, List<Line> lines) {

  record Line(double seconds, String node, String message) {}

  /**
   * @param rest the further keys of the scenario
   */
  static PekkoRun of(int nodes, int seconds, String rest) {
    TestCode.install();
    String text =
        """
        name: test
        duration: %ds
        topology: { nodes: [{ role: pekko, count: %d }, { role: client }] }
        %s
        """
            .formatted(seconds, nodes, rest);
    List<Line> lines = new ArrayList<>();
    RunListener listener =
        new RunListener() {
          @Override
          public Optional<TraceListener> traceListener() {
            return Optional.of(
                (atNanos, event) -> {
                  if (event instanceof PekkoEvent.Logged logged) {
                    lines.add(
                        new Line(
                            (double) atNanos / 1e9, logged.node().name(), logged.line().message()));
                  }
                });
          }
        };
    try {
      RunRequest request = RunRequest.of(ScenarioReader.read("test.yaml", text), 1);
      return new PekkoRun(new Simulation().run(request, listener), lines);
    } catch (ScenarioException e) {
      throw new AssertionError(e.getMessage(), e);
    }
  }

  List<Line> linesWith(String text) {
    return lines.stream().filter(line -> line.message().contains(text)).toList();
  }

  List<String> violations() {
    return report.violations().stream()
        .map(each -> each.invariant() + ": " + each.detail())
        .toList();
  }

  double measure(String name) {
    return report.measures().getOrDefault(name, Double.NaN).doubleValue();
  }
}
