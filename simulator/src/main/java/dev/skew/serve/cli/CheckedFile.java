package dev.skew.serve.cli;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.lint.Finding;
import dev.skew.observe.lint.RuleLint;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.ruletest.RuleTestFile;
import dev.skew.rehearse.ledger.Decision;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.shell.Shell;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What there is to say of a file.
 *
 * @param problems for which it cannot be used
 * @param findings of rules that can be used, and do not do what they seem to
 */
record CheckedFile(Path file, List<String> problems, List<Finding> findings) {

  /**
   * Reads a file of any kind.
   *
   * @param scrapeMillis between two samples that rules read
   */
  static CheckedFile check(
      Path file, Services.ScenarioParser scenarios, @Nullable Model model, long scrapeMillis) {
    try {
      String text =
          InputFiles.text(InputFiles.locate(file, BuiltIns.Kind.values()), "an input file");
      String name = file.toString();
      switch (FileKind.of(text)) {
        case RULES -> {
          RuleFile rules = RuleFile.read(name, text, RuleFile.Dialect.DEFAULT);
          return new CheckedFile(file, List.of(), RuleLint.findings(rules, scrapeMillis));
        }
        case RULE_TESTS -> RuleTestFile.read(name, text, Mode.V3);
        case ROUTING -> Routing.read(name, text);
        case DECISION -> Decision.read(name, text);
        case RUNBOOK -> Runbook.read(name, text, Shell::complaintOn);
        case SCENARIO -> scenarios.parse(name, text, model);
      }
      return new CheckedFile(file, List.of(), List.of());
    } catch (BadInputException e) {
      return new CheckedFile(file, e.problems(), List.of());
    } catch (BadFileException e) {
      return new CheckedFile(
          file, e.problems().stream().map(Problem::toString).toList(), List.of());
    }
  }

  boolean isFine() {
    return problems.isEmpty() && findings.isEmpty();
  }
}
