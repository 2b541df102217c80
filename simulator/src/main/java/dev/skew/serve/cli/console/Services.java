package dev.skew.serve.cli.console;

import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.NodeSettings;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.serve.result.FinishedRun;
import dev.skew.system.etcd.fidelity.FidelityReport;
import dev.skew.system.etcd.fidelity.RecordingSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies of the commands.
 *
 * @param version of this program
 * @param program how it was started, for commands that the user may copy
 * @param wallNanos the wall clock, only for measuring elapsed time
 */
public record Services(
    SimulationRunner runner,
    ScenarioParser parser,
    Study study,
    String version,
    String program,
    LongSupplier wallNanos) {

  /** Turns the text of a scenario file into a scenario. */
  @FunctionalInterface
  public interface ScenarioParser {

    /**
     * Parses a scenario.
     *
     * @param file its name, for messages
     * @param model overrides the file's own; null for no override
     * @throws BadInputException with all its problems
     */
    Scenario parse(String file, String text, @Nullable Model model) throws BadInputException;
  }

  /** Repeats recorded experiments on simulated clusters. */
  @FunctionalInterface
  public interface Study {

    FidelityReport run(
        RecordingSet recordings,
        NodeSettings.Profile machines,
        int seeds,
        int jobs,
        Consumer<String> progress);
  }

  /** Runs a simulation and measures its wall time. */
  public FinishedRun run(RunRequest request, RunListener listener) {
    long startNanos = wallNanos.getAsLong();
    return new FinishedRun(runner.run(request, listener), wallNanos.getAsLong() - startNanos);
  }
}
