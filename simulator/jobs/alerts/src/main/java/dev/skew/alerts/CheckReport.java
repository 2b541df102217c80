package dev.skew.alerts;

import dev.skew.alerts.report.CheckedRules;
import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.lint.Finding;
import dev.skew.observe.pager.Routing;
import dev.skew.project.WiringReport;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The result of checking a set of rules.
 *
 * @param files the files, in the order of the request
 * @param coverage which alerts can be exercised, and which a routing delivers
 * @param wiring the audit of the monitoring files, if there is one
 */
public record CheckReport(
    List<LintedFile> files, CheckedRules coverage, Optional<WiringReport> wiring) {

  /** A file with its findings and lint notes, by position. */
  public record LintedFile(RuleFile rules, List<Finding> findings) {}

  /** The findings and lint notes of a file of the request. */
  public List<Finding> findingsOf(RuleFile rules) {
    return files.stream()
        .filter(each -> each.rules().equals(rules))
        .findFirst()
        .orElseThrow()
        .findings();
  }

  /**
   * Writes the fields for one input, which can hold rules, a routing, both or neither.
   *
   * @param now the start of the year in which the routing must deliver each alert at some time
   */
  public void writeTo(
      JsonObject json, Optional<RuleFile> rules, Optional<Routing> routing, Instant now) {
    CheckedRules.writeFindings(
        json, rules.map(this::findingsOf).orElse(List.of()), CheckReport::writeFinding);
    rules.ifPresent(file -> coverage.writeCoverage(json, file));
    routing.ifPresent(each -> coverage.delivery(each, now.toEpochMilli()).writeTo(json));
  }

  private static void writeFinding(JsonObject json, Finding finding) {
    json.put("check", finding.check())
        .put("line", finding.problem().line())
        .put("column", finding.problem().column())
        .put("field", finding.problem().path())
        .put("reason", finding.problem().message())
        .put("problem", finding.problem().toString())
        .put("better", finding.suggestion());
  }
}
