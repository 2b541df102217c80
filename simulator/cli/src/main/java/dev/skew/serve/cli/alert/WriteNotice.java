package dev.skew.serve.cli.alert;

import dev.skew.map.trial.Seeds;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.job.TuningOutcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Says what {@code --write} has written, and how to validate it.
 *
 * @param repeatedArguments the unquoted words that the validation takes over from this tuning
 */
record WriteNotice(
    String program,
    List<Path> tunedRules,
    List<String> repeatedArguments,
    boolean hasHistory,
    Console console) {

  /**
   * Prints the notice.
   *
   * @param named the path that {@code --write} names
   * @param written the files that were written there
   */
  void print(
      RuleOutput output, Path named, List<Path> written, FinishedTuning tuning, Seeds tuned) {
    TuningOutcome outcome = tuning.outcome();
    String target = String.valueOf(written.size() == 1 ? written.get(0) : named);
    String place = describe(target);
    if (!output.rules().templates().isEmpty()) {
      console.printf("%nWritten to %s: %s.%n", place, output.describeValues(tuning));
    } else if (!outcome.advised() || output.isUnchanged(tuning)) {
      console.printf("%nRules written to %s, unchanged.%n", place);
    } else if (!outcome.simulated()) {
      console.printf("%nRecommended rules written to %s.%n", place);
    } else {
      suggestValidation(target, tunedRules.contains(named) ? List.of() : tunedRules, tuned);
    }
  }

  private void suggestValidation(String target, List<Path> earlierRules, Seeds tuned) {
    List<String> words = new ArrayList<>(List.of("tune", target));
    earlierRules.forEach(path -> words.addAll(List.of("--against", path.toString())));
    words.addAll(repeatedArguments);
    words.addAll(List.of("--seeds", rangeAfter(tuned)));
    console.printf(
        "%nRecommended rules written to %s. To validate them on new seeds:%n  %s %s%n",
        describe(target),
        program,
        words.stream().map(DisplayText::quoted).collect(Collectors.joining(" ")));
    if (hasHistory) {
      console.println("Repeat the history options to include its false positives.");
    }
  }

  /** As many seeds as the tuning had, none of which it has used. */
  private static String rangeAfter(Seeds tuned) {
    long count = tuned.last() - tuned.first() + 1;
    return (tuned.last() + 1) + ".." + (tuned.last() + count);
  }

  private static String describe(String path) {
    return path.equals(".") ? "the working directory" : path;
  }
}
