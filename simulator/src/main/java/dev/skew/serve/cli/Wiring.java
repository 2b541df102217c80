package dev.skew.serve.cli;

import dev.skew.kernel.text.Problem;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.NodeSettings;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.serve.cli.console.BadInputException;
import dev.skew.system.etcd.fidelity.FidelityReport;
import dev.skew.system.etcd.fidelity.RecordingSet;
import dev.skew.system.etcd.fidelity.SimulatedExperiments;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The production implementations of the commands' services. */
final class Wiring {

  private Wiring() {}

  static SimulationRunner runner() {
    return new Simulation();
  }

  static FidelityReport study(
      RecordingSet recordings,
      NodeSettings.Profile machines,
      int seeds,
      int jobs,
      Consumer<String> progress) {
    return SimulatedExperiments.study(machines, seeds, jobs, progress).run(recordings);
  }

  static Scenario parse(String file, String text, @Nullable Model model) throws BadInputException {
    try {
      return ScenarioReader.read(file, text, model);
    } catch (ScenarioException e) {
      throw new BadInputException(e.problems().stream().map(Problem::toString).toList());
    }
  }
}
