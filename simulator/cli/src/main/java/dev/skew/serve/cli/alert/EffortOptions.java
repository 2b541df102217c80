package dev.skew.serve.cli.alert;

import dev.skew.alerts.TuneRequest;
import dev.skew.map.coverage.MapStage;
import dev.skew.runs.job.OptionStyle;
import dev.skew.serve.job.TimeBudgetText;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code tune} that choose how much of a coverage map is simulated. */
final class EffortOptions {
  @Option(
      names = "--exhaustive",
      description =
          "Simulate every run of a coverage map in full, instead of only the part that decides its result.")
  private boolean isExhaustive;

  @Option(
      names = "--time-budget",
      paramLabel = "DURATION",
      description =
          "Stop a coverage map after this time, such as 2m, and report which faults were not run. The next call continues from the cache.")
  private @Nullable String timeBudget;

  @Option(
      names = "--until",
      paramLabel = "STAGE",
      description =
          "End a coverage map after a stage: losses (the total loss of each component), provisional (every fault, with the assumed settings) or complete (the default).")
  private MapStage until = MapStage.COMPLETE;

  TuneRequest.Effort read() {
    try {
      return new TuneRequest.Effort(
          isExhaustive, Optional.ofNullable(timeBudget).map(TimeBudgetText::parse), until);
    } catch (IllegalArgumentException e) {
      throw OptionStyle.FLAGS.invalid("time-budget", e.getMessage());
    }
  }
}
