package dev.skew.serve.cli.alert;

import dev.skew.map.trial.Seeds;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.SeedRange;
import dev.skew.serve.job.TuningOutcome;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Says what {@code --write} has written, and how to validate it.
 *
 * @param options the options that a validation repeats, each with a leading space
 */
record WriteNotice(
    String program, List<Path> tunedRules, String options, boolean hasHistory, Console console) {

  /** Takes the path that the option names, and the files that were written there. */
  void print(
      RuleOutput output, Path named, List<Path> written, FinishedTuning tuning, Seeds tuned) {
    TuningOutcome outcome = tuning.outcome();
    String target = String.valueOf(written.size() == 1 ? written.get(0) : named);
    if (!output.rules().templates().isEmpty()) {
      console.printf("%nWritten to %s: %s.%n", target, output.describeValues(tuning));
    } else if (!outcome.advised()) {
      console.printf("%nRules written to %s, unchanged.%n", target);
    } else if (!outcome.simulated()) {
      console.printf("%nRecommended rules written to %s.%n", target);
    } else {
      suggestValidation(target, tunedRules.contains(named) ? List.of() : tunedRules, tuned);
    }
  }

  private void suggestValidation(String target, List<Path> earlierRules, Seeds tuned) {
    SeedRange used = new SeedRange(tuned.first(), tuned.last());
    String against =
        earlierRules.stream()
            .map(path -> " --against " + DisplayText.quoted(path.toString()))
            .collect(Collectors.joining());
    console.printf(
        "%nRecommended rules written to %s. To validate them on new seeds:%n  %s tune %s%s --seeds %d..%d%n",
        target,
        program,
        DisplayText.quoted(target),
        against + options,
        used.last() + 1,
        used.last() + used.count());
    if (hasHistory) {
      console.println("Repeat the history options to include its false positives.");
    }
  }
}
