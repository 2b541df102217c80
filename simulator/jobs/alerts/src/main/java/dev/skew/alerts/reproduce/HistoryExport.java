package dev.skew.alerts.reproduce;

import dev.skew.alerts.tuning.Tuning;
import dev.skew.history.episode.Mark;
import dev.skew.history.ruletest.MomentWriter;
import dev.skew.history.ruletest.NoTestException;
import dev.skew.history.ruletest.TestedRule;
import dev.skew.history.threshold.Moment;
import dev.skew.kernel.text.YamlText;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.meter.Sentences;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The moments of a history that decided the verdict on a rule, for a file of promtool tests.
 *
 * @param name the name of the rule in the report
 * @param undecided the number of its episodes that no test rests on, because nobody has marked them
 */
public record HistoryExport(
    String name, String fileName, Rule.Alerting rule, List<Moment> moments, int undecided) {
  private static final int MAX_STEM_LENGTH = 100;

  /** Which version of each rule is tested. */
  public enum Version {
    CURRENT,
    RECOMMENDED
  }

  /**
   * The tests of one rule.
   *
   * @param text the file; empty if no moment gave a test
   * @param omissions each says which test is missing, and why
   */
  public record Result(Optional<String> text, int tests, List<String> omissions) {}

  /** One export for each rule that was tested on history, in file order. */
  public static List<HistoryExport> allOf(Tuning tuning, Version version) {
    Set<String> taken = new HashSet<>(); // never iterated
    List<HistoryExport> all = new ArrayList<>();
    for (Tuning.RuleTuning each : tuning.rules()) {
      String fileName = fileName(each.rule().name(), taken);
      Rule.Alerting rule =
          each.advice()
              .filter(advice -> version == Version.RECOMMENDED)
              .map(advice -> advice.variant().rule())
              .orElse(each.rule());
      each.history()
          .ifPresent(
              history ->
                  all.add(
                      new HistoryExport(
                          each.name(),
                          fileName,
                          rule,
                          history.momentsOf(rule),
                          history.marks().with(Mark.UNDECIDED).size())));
    }
    return all;
  }

  /** Names may differ only in case, or in characters that a file name leaves out. */
  static String fileName(String alert, Set<String> taken) {
    String safe = alert.replaceAll("\\W+", "-").replaceAll("^-|-$", "");
    String stem =
        safe.isEmpty() ? "alert" : safe.substring(0, Math.min(safe.length(), MAX_STEM_LENGTH));
    String unique = stem;
    for (int suffix = 2; !taken.add(unique.toLowerCase(Locale.ROOT)); suffix++) {
      unique = stem + "-" + suffix;
    }
    return unique + ".history.tests.yml";
  }

  /**
   * Computes the tests.
   *
   * @param groups all rules of the files
   * @param ruleFiles their paths, relative to the test file
   */
  public Result tests(List<RuleGroup> groups, List<String> ruleFiles) {
    try {
      return tests(TestedRule.find(rule, groups), ruleFiles);
    } catch (NoTestException e) {
      return new Result(Optional.empty(), 0, List.of(name + ": no tests: " + e.getMessage()));
    }
  }

  private Result tests(TestedRule tested, List<String> ruleFiles) throws NoTestException {
    if (moments.isEmpty()) {
      throw new NoTestException(
          undecided > 0 ? untested() : "the tuning found no deciding incident, fault or near miss");
    }
    StringBuilder text = new StringBuilder(header(tested, ruleFiles));
    List<String> omissions = new ArrayList<>();
    for (Moment moment : moments) {
      text.append('\n');
      try {
        text.append(MomentWriter.test(tested, moment));
      } catch (NoTestException e) {
        String omission =
            "%s: no test of the %s: %s".formatted(name, noun(moment.kind()), e.getMessage());
        omissions.add(omission);
        text.append(YamlText.comment(omission));
      }
    }
    int tests = moments.size() - omissions.size();
    if (undecided > 0) {
      omissions.add(name + ": " + untested());
    }
    return new Result(
        tests == 0 ? Optional.empty() : Optional.of(text.toString()), tests, omissions);
  }

  private String untested() {
    return "no test rests on its " + Sentences.count(undecided, "undecided episode");
  }

  private String header(TestedRule tested, List<String> ruleFiles) throws NoTestException {
    List<String> order = tested.groupOrder();
    // promtool expands wildcards in the paths.
    List<String> patterns =
        ruleFiles.stream().map(path -> path.replaceAll("[\\[*?]", "[$0]")).toList();
    return YamlText.comment(
            "Tests of %s on recorded history, written by skew tune.".formatted(name))
        + YamlText.comment("Run them with: promtool test rules " + fileName)
        + "rule_files: %s\n".formatted(YamlText.json(patterns))
        + "evaluation_interval: %s\n".formatted(Durations.format(tested.intervalMillis()))
        + (order.isEmpty() ? "" : "group_eval_order: %s\n".formatted(YamlText.json(order)))
        + "tests:\n";
  }

  private static String noun(Moment.Kind kind) {
    return switch (kind) {
      case INCIDENT -> "incident";
      case FAULT -> "fault";
      case NEAR_MISS -> "near miss";
    };
  }
}
