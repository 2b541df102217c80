package dev.skew.observe.ruletest;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.SkippedRule;
import dev.skew.observe.promql.Mode;
import java.util.List;

/**
 * A rule test file.
 *
 * @param ruleFiles glob patterns, relative to the file
 * @param intervalMillis the evaluation interval, which overrides that of every group
 * @param groupOrder names of groups in evaluation order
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
   * Parses the text of a file.
   *
   * @param name the file name for error messages
   * @throws BadFileException with every problem
   */
  public static RuleTestFile read(String name, String text, Mode mode) throws BadFileException {
    return new RuleTestReader(name, mode).read(text);
  }

  /**
   * Runs all tests. A check of a skipped alert fails, even if it expects no alert.
   *
   * @param groups the rule groups of its rule files, in order
   */
  public RuleTestReport run(List<RuleGroup> groups, List<SkippedRule> skipped) {
    return new RuleTestRunner(this, groups, skipped).run();
  }
}
