package dev.skew.serve.prometheus;

import dev.skew.observe.alert.RuleStatus;
import dev.skew.observe.lint.Finding;
import dev.skew.observe.lint.RuleLint;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What there is to say of queries and rules that are accepted: why they have no answer, and what
 * they do not mean. Clients show them as Prometheus's own infos, with line and column.
 */
final class Remarks {

  private final MissingSeries missing;
  private final long scrapeMillis;

  Remarks(SeriesSource source, long scrapeMillis) {
    this.missing = new MissingSeries(source);
    this.scrapeMillis = scrapeMillis;
  }

  /**
   * Those on a query.
   *
   * @param text that the expression was read from
   * @param answers what a part of it yields at the time that is asked for
   */
  List<String> on(
      Expr expression, String text, PromqlResult result, Function<Expr, PromqlResult> answers) {
    List<String> remarks = new ArrayList<>();
    if (EmptyAnswer.isEmpty(result)) {
      missing
          .in(expression)
          .or(() -> search(expression, answers))
          .ifPresent(reason -> remarks.add(reason.words() + place(reason.where(), text)));
    }
    boolean isExplained = !remarks.isEmpty();
    for (Finding each : RuleLint.findings(expression, text, scrapeMillis)) {
      // The series themselves say better than the text why none has a partner.
      if (!isExplained || !each.check().equals("no-partner")) {
        remarks.add(
            "%s (%d:%d)".formatted(words(each), each.problem().line(), each.problem().column()));
      }
    }
    return remarks;
  }

  /** To explain is worth no second error, and no more time than the query may take. */
  private static Optional<Reason> search(Expr expression, Function<Expr, PromqlResult> answers) {
    try {
      return new EmptyAnswer(answers).in(expression);
    } catch (PromqlException e) {
      return Optional.empty();
    }
  }

  /** Those on a rule, as it stands in a list of rules. */
  List<String> on(RuleStatus rule) {
    List<String> remarks = new ArrayList<>();
    missing
        .in(rule.rule().expression())
        .ifPresent(reason -> remarks.add("returns no data: " + reason.words()));
    RuleLint.findings(rule.rule(), rule.group(), scrapeMillis)
        .forEach(each -> remarks.add(words(each)));
    return remarks;
  }

  private static String words(Finding finding) {
    return finding.problem().message() + "; better: " + finding.better();
  }

  private static String place(Expr where, String text) {
    String before = text.substring(0, Math.min(where.span().start(), text.length()));
    long line = 1 + before.chars().filter(c -> c == '\n').count();
    return " (%d:%d)".formatted(line, before.length() - before.lastIndexOf('\n'));
  }
}
