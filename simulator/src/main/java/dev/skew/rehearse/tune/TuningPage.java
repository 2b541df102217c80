package dev.skew.rehearse.tune;

import static dev.skew.rehearse.review.HtmlPage.escaped;

import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.review.HtmlPage;
import dev.skew.rehearse.tune.Score.Found;
import dev.skew.rehearse.tune.Tuning.Addition;
import dev.skew.rehearse.tune.Tuning.Advice;
import dev.skew.rehearse.tune.Tuning.OfRule;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A tuning as a page that needs nothing from elsewhere, with a plot of each rule's settings. */
public final class TuningPage {

  private final StringBuilder page = new StringBuilder();

  private TuningPage() {}

  /**
   * The whole page.
   *
   * @param file name of the rule file
   * @param judged what was required of it
   */
  public static String of(String file, Tuning tuning, List<Requirement.Judged> judged) {
    return new TuningPage().write(file, tuning, judged);
  }

  private String write(String file, Tuning tuning, List<Requirement.Judged> judged) {
    String title = file + " in " + tuning.scenario();
    page.append(HtmlPage.head(title)).append("<h1>").append(escaped(title)).append("</h1>\n");
    faults(tuning);
    rules(tuning.rules());
    tuning.against().ifPresent(each -> against(tuning.whole(), each.old()));
    tuning.rules().forEach(this::settings);
    additions(tuning.additions());
    if (!judged.isEmpty()) {
      heading("Requirements", "requirement", "met", "measured");
      judged.forEach(each -> row(each.what(), each.isMet() ? "yes" : "no", each.found()));
      page.append("</table>\n");
    }
    page.append(
        ("<footer>Seeds %d to %d, each run with and without a fault (%,d runs). "
                + "Brackets show 95 %% confidence intervals. Settings were selected on seeds up"
                + " to %d and validated on the rest.</footer>%n</main>%n</html>%n")
            .formatted(
                tuning.seeds().first(),
                tuning.seeds().last(),
                tuning.futures(),
                tuning.seeds().lastOfChoice()));
    return page.toString();
  }

  private void heading(String title, String... columns) {
    page.append("<h2>").append(title).append("</h2>\n<table><tr>");
    for (String column : columns) {
      page.append("<th>").append(column);
    }
    page.append("</tr>\n");
  }

  private void row(String... cells) {
    page.append("<tr>");
    for (String cell : cells) {
      page.append("<td>").append(escaped(cell));
    }
    page.append("</tr>\n");
  }

  private void faults(Tuning tuning) {
    heading(
        "Recall and time to detect",
        "fault",
        "recall",
        "p50",
        "p95",
        "p99",
        "medal",
        "first alert");
    tuning
        .whole()
        .found()
        .forEach(
            (fault, found) ->
                row(
                    fault.label(),
                    Figures.share(found.recall()),
                    Figures.delay(found.delay(50)),
                    Figures.delay(found.delay(95)),
                    Figures.delay(found.delay(99)),
                    Medal.forDetection(found.delay(50)).label(),
                    tuning.firstBy().getOrDefault(fault, "-")));
    page.append("</table>\n");
  }

  private void rules(List<OfRule> rules) {
    heading(
        "Rules that fired",
        "rule",
        "fault",
        "recall",
        "p50",
        "p95",
        "false positives/week",
        "precision",
        "flaps");
    rules.stream().filter(rule -> rule.silence().isEmpty()).forEach(this::rule);
    page.append("</table>\n");
    if (rules.stream().anyMatch(rule -> rule.silence().isPresent())) {
      heading("Rules that never fired", "rule", "reason");
      rules.forEach(rule -> rule.silence().ifPresent(silence -> row(rule.name(), silence.words())));
      page.append("</table>\n");
    }
  }

  private void rule(OfRule rule) {
    Score score = rule.score();
    String inVain = Figures.inVain(score);
    if (!score.findsAnything()) {
      row(rule.name(), "none", "", "", "", inVain, "", "");
    }
    score
        .found()
        .forEach(
            (fault, found) -> {
              if (found.times() > 0) {
                row(
                    rule.name(),
                    fault.label(),
                    Figures.share(found.recall()),
                    Figures.delay(found.delay(50)),
                    Figures.delay(found.delay(95)),
                    inVain,
                    Figures.share(score.precision()),
                    Figures.number(found.flaps()));
              }
            });
  }

  private void against(Score present, Score old) {
    heading(
        "Comparison with the baseline rules", "fault", "detected", "baseline", "p50", "baseline");
    present.found().forEach((fault, found) -> compared(fault, found, old.found().get(fault)));
    page.append("</table>\n<p>False positives per week: ")
        .append(Figures.inVain(present))
        .append(", was ")
        .append(Figures.inVain(old))
        .append("</p>\n");
  }

  private void compared(NamedFault fault, Found found, @Nullable Found before) {
    if (before != null && found.times() + before.times() > 0) {
      row(
          fault.label(),
          found.times() + " of " + found.of(),
          Integer.toString(before.times()),
          Figures.delay(found.delay(50)),
          Figures.delay(before.delay(50)));
    }
  }

  private void additions(Map<NamedFault, Addition> additions) {
    if (additions.isEmpty()) {
      return;
    }
    heading(
        "Built-in rules that detect the missed faults",
        "fault",
        "rule",
        "expr",
        "for",
        "recall",
        "p50");
    additions.forEach(
        (fault, addition) -> {
          Found found = addition.of(fault);
          row(
              fault.label(),
              addition.rule().name() + " from " + addition.file(),
              PromqlEngine.format(addition.rule().expression()),
              Durations.format(addition.rule().forMillis()),
              Figures.share(found.recall()),
              Figures.delay(found.delay(50)));
        });
    page.append("</table>\n");
  }

  /** What other settings would have done, where that makes a difference. */
  private void settings(OfRule rule) {
    if (!rule.score().findsAnything() && rule.advice().isEmpty()) {
      return;
    }
    page.append("<h2>").append(escaped(rule.name())).append("</h2>\n").append(FrontPlot.of(rule));
    if (rule.advice().isPresent()) {
      Advice advice = rule.advice().get();
      page.append("<p>Recommended: <code>")
          .append(escaped(String.join(", ", Figures.changes(rule, advice.version()))))
          .append(
              "</code></p>\n<table><tr><th>fault<th>detected<th>baseline<th>p50<th>baseline"
                  + "</tr>\n");
      advice
          .after()
          .found()
          .forEach((fault, found) -> compared(fault, found, advice.before().found().get(fault)));
      page.append("</table>\n");
    }
  }
}
