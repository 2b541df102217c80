package dev.skew.serve.cli.input;

import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Services;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that select a complete run, by scenario and seed or by recording. */
public sealed class RunSource permits RunSelection {

  @ArgGroup private Source source = new Source();

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Random seed of the simulated run (default: 1).")
  private @Nullable Long seed;

  @Mixin private ModelOption model = new ModelOption();

  static final class Source {

    @Option(
        names = "--recording",
        paramLabel = "FILE",
        description = "Recording written by skew run --record.")
    private @Nullable Path recording;

    @Option(
        names = "--scenario",
        paramLabel = "FILE",
        description = "Scenario file or built-in name.")
    private @Nullable Path scenario;
  }

  /** Whether a scenario or a recording was specified. */
  public boolean isSpecified() {
    return source.recording != null || source.scenario != null;
  }

  /** The file or built-in name of the scenario; empty for a recording. */
  public Optional<Path> scenarioPath() {
    return Optional.ofNullable(source.scenario);
  }

  /** Whether the scenario is a file, and not a built-in name or a recording. */
  public boolean isScenarioFile() {
    return source.scenario != null && Files.isRegularFile(source.scenario);
  }

  /** Rejects {@code --model} when the command reads another source. */
  public void requireNoModel() {
    model.requireAbsent();
  }

  public InputRun open(Services services, Console console) {
    Path recording = source.recording;
    if (recording != null) {
      if (seed != null) {
        throw new BadInputException("--seed requires --scenario; a recording contains its seed");
      }
      model.requireAbsent();
      return RecordingFile.read(recording).open(services, console);
    }
    ScenarioFile file =
        readScenario()
            .orElseThrow(
                () ->
                    new BadInputException(
                        "no run specified; use --scenario FILE [--seed N] or --recording FILE"));
    return new InputRun(RunRequest.of(file.scenario(), seed()));
  }

  /**
   * Reads the file of {@code --scenario}. It can be a pipe, so call either this or {@link #open}.
   */
  public Optional<ScenarioFile> readScenario() {
    return Optional.ofNullable(source.scenario).map(file -> ScenarioFile.read(file, model.value()));
  }

  /** The seed of a run that does not come from a recording. */
  public long seed() {
    return seed == null ? 1 : seed;
  }
}
