package dev.skew.serve.cli.assess;

import dev.skew.rehearse.scenario.NodeSettings.Profile;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.BatchProgress;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.JobsOption;
import dev.skew.serve.cli.console.TextOrJson;
import dev.skew.serve.cli.help.Example;
import dev.skew.system.etcd.fidelity.FidelityReport;
import dev.skew.system.etcd.fidelity.RecordingException;
import dev.skew.system.etcd.fidelity.RecordingSet;
import dev.skew.system.etcd.fidelity.SimulatedExperiments;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares simulated clusters with recordings of real ones. */
@Command(
    name = "fidelity",
    description = {
      "Compare the simulation with measurements of a real etcd cluster.",
      "",
      "Repeats each recorded experiment with the cluster size, delay, packet loss "
          + "and failure mode in its CSV file. Prints the sample count, p50, p90 and p99 "
          + "of each metric, and the Kolmogorov-Smirnov distance with its p-value. Exits "
          + "0 if the differences are consistent with sampling error and every checked "
          + "behavior is reproduced."
    })
@Example(
    purpose = "Repeat the experiments that crash a member of a three-node cluster",
    line = "skew fidelity --only crash3")
public final class FidelityCommand extends CliCommand {

  private static final int MAX_SEEDS = 10_000;

  @Parameters(
      paramLabel = "DIR",
      arity = "0..1",
      description = "Directory of recorded CSV files (default: the built-in recordings).")
  private @Nullable Path directory;

  @Option(
      names = "--machines",
      paramLabel = "PROFILE",
      description =
          "Machine profile, as in nodes.profile: lab (the host of the built-in recordings), typical or"
              + " constant (default: ${DEFAULT-VALUE}).")
  private String machines = Profile.LAB.label();

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description = "Number of seeds per experiment (default: ${DEFAULT-VALUE}).")
  private int seeds = 20;

  @Mixin private JobsOption jobs = new JobsOption();

  @Mixin private TextOrJson format = new TextOrJson();

  @Option(
      names = "--only",
      paramLabel = "TEXT",
      description = "Run only experiments whose name contains TEXT.")
  private @Nullable String only;

  @Override
  public Integer call() {
    if (seeds < 1 || seeds > MAX_SEEDS) {
      throw new BadInputException("--seeds must be between 1 and " + MAX_SEEDS + ", got " + seeds);
    }
    int threads = jobs.threads();
    Profile profile = profile();
    RecordingSet recordings = read();

    BatchProgress progress =
        new BatchProgress(
            console, recordings.experiments().size(), "experiment", services.wallNanos());
    progress.show();
    FidelityReport report =
        SimulatedExperiments.study(profile, seeds, threads, progress::onDone).run(recordings);
    console.clearLive();

    String output = format.isJson() ? report.toJson() : report.toText();
    console.println(output.strip());
    return report.passes() ? ExitCode.MET : ExitCode.FAILED;
  }

  private Profile profile() {
    for (Profile profile : Profile.values()) {
      if (profile.label().equals(machines)) {
        return profile;
      }
    }
    List<String> names = Stream.of(Profile.values()).map(Profile::label).toList();
    throw new BadInputException(
        "--machines must be one of " + String.join(", ", names) + ", got '" + machines + "'");
  }

  private RecordingSet read() {
    RecordingSet recordings;
    try {
      recordings = directory == null ? RecordingSet.builtIn() : RecordingSet.read(directory);
    } catch (RecordingException e) {
      throw new BadInputException(e.problems());
    }
    if (only == null) {
      return recordings;
    }
    RecordingSet selected = recordings.only(only);
    if (selected.experiments().isEmpty()) {
      List<String> names = recordings.experiments().stream().map(each -> each.name()).toList();
      throw new BadInputException(
          "--only: no experiment name contains '%s'; available experiments:\n  %s"
              .formatted(only, String.join("\n  ", names)));
    }
    return selected;
  }
}
