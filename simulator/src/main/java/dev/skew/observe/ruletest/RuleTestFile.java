package dev.skew.observe.ruletest;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.SkippedRule;
import dev.skew.observe.promql.Mode;
import java.util.List;

/**
 * A file of tests.
 *
 * @param ruleFiles patterns of names, relative to the file
 * @param intervalMillis at which all groups are evaluated, whatever interval they name
 * @param groupOrder names of groups that are evaluated first, in this order
 * @param isFuzzy whether values may differ in their last digit
 */
public record RuleTestFile(
    String name,
    Mode mode,
    List<String> ruleFiles,
    long intervalMillis,
    List<String> groupOrder,
    boolean isFuzzy,
    List<RuleTest> tests) {

  public RuleTestFile {
    ruleFiles = List.copyOf(ruleFiles);
    groupOrder = List.copyOf(groupOrder);
    tests = List.copyOf(tests);
  }

  /**
   * Reads the text of a file.
   *
   * @param name as problems show it
   * @throws BadFileException with every problem
   */
  public static RuleTestFile read(String name, String text, Mode mode) throws BadFileException {
    return new RuleTestReader(name, mode).read(text);
  }

  /**
   * Runs all tests.
   *
   * @param groups of the files that it names, in their order
   */
  public RuleTestReport run(List<RuleGroup> groups) {
    return run(groups, List.of());
  }

  /** A check of a skipped alert fails, even if it expects no alert. */
  public RuleTestReport run(List<RuleGroup> groups, List<SkippedRule> skipped) {
    return new RuleTestRunner(this, groups, skipped).run();
  }
}
