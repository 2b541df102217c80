package dev.skew.serve.cli.alert;

import dev.skew.history.threshold.SearchPolicy;
import dev.skew.runs.job.OptionStyle;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code tune} for settings that are chosen on recorded history. */
final class SearchOptions {

  @Option(
      names = "--page-budget",
      paramLabel = "RATE",
      description =
          "False pages that one rule may cause (default: 2/week). If you set this, recurring "
              + "episodes outside your incidents are noise even for a rule that has no incident.")
  private @Nullable String budget;

  @Option(
      names = "--holdout",
      paramLabel = "PERCENT",
      description =
          "Share of the history, at its end, that is set aside to check the recommended "
              + "settings (default: 33%%).")
  private @Nullable String holdout;

  SearchPolicy read() {
    SearchPolicy budgeted =
        apply("page-budget", budget, SearchPolicy.DEFAULT, SearchPolicy::withBudget);
    return apply("holdout", holdout, budgeted, SearchPolicy::withHoldout);
  }

  private static SearchPolicy apply(
      String option,
      @Nullable String text,
      SearchPolicy policy,
      BiFunction<SearchPolicy, String, SearchPolicy> change) {
    try {
      return text == null ? policy : change.apply(policy, text);
    } catch (IllegalArgumentException e) {
      throw OptionStyle.FLAGS.invalid(option, e.getMessage());
    }
  }
}
