package dev.skew.serve.cli;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import dev.skew.kernel.text.YamlText;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.Finding;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.tune.NamedFault;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.ledger.Estimate;
import dev.skew.rehearse.tune.Figures;
import dev.skew.rehearse.tune.Requirement;
import dev.skew.rehearse.tune.Score;
import dev.skew.rehearse.tune.Score.Found;
import dev.skew.rehearse.tune.Silence;
import dev.skew.rehearse.tune.Tuning;
import dev.skew.rehearse.tune.Tuning.Addition;
import dev.skew.rehearse.tune.Tuning.Advice;
import dev.skew.rehearse.tune.Tuning.Comparison;
import dev.skew.rehearse.tune.Tuning.OfRule;
import dev.skew.serve.cli.Console.Paint;
import dev.skew.serve.result.TuneReport;
import dev.skew.serve.result.Words;
import java.io.PrintStream;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A judgement of rules for people: what is found, by whom, in vain, and what would be better. */
final class TuneText {

  private static final String RULE = "%s %-15s %-18s %6s %6s  %-20s %6s";

  private final Console console;
  private final PrintStream out;

  TuneText(Console console) {
    this.console = console;
    this.out = console.out();
  }

  void write(TuneReport report) {
    Tuning tuning = report.tuning();
    out.println(console.paint(Paint.STRONG, report.file() + " in " + tuning.scenario()));
    out.printf(
        "Seeds %d..%d, each with and without a fault: %s, %s of virtual time.%n",
        tuning.seeds().first(),
        tuning.seeds().last(),
        Words.count(tuning.futures(), "run"),
        Words.waiting(tuning.virtualMillis() / 1000.0));
    if (tuning.cutShort() > 0) {
      out.printf(
          "%s stopped early on an invariant violation; results up to that point are "
              + "included.%n",
          Words.count(tuning.cutShort(), "run"));
    }
    findings(report.findings());
    faults(tuning);
    int width = tuning.rules().stream().mapToInt(each -> each.name().length()).max().orElse(0);
    rules(tuning.rules(), width);
    silent(tuning.rules(), width);
    receivers(tuning.receivers());
    tuning.against().ifPresent(each -> against(tuning.whole(), each));
    advice(tuning);
    requirements(report.judged());
  }

  private void title(String title) {
    out.println();
    out.println(console.paint(Paint.STRONG, title));
  }

  @FormatMethod
  private void row(@FormatString String format, Object... cells) {
    out.println("  " + String.format(format, cells).stripTrailing());
  }

  private void findings(List<Finding> findings) {
    if (!findings.isEmpty()) {
      title("Lint findings");
      findings.forEach(
          each -> row("line %-4d %s", each.problem().line(), each.problem().message()));
    }
  }

  private void faults(Tuning tuning) {
    title("Recall and time to detect");
    String form = "%-16s %9s  %-18s %6s %6s %6s  %-7s %s";
    row(form, "fault", "detected", "recall", "p50", "p95", "p99", "medal", "first alert");
    tuning
        .whole()
        .found()
        .forEach(
            (fault, found) ->
                row(
                    form,
                    fault.label(),
                    found.times() + " of " + found.of(),
                    Figures.share(found.recall()),
                    Figures.delay(found.delay(50)),
                    Figures.delay(found.delay(95)),
                    Figures.delay(found.delay(99)),
                    Medal.forDetection(found.delay(50)).label(),
                    tuning.firstBy().getOrDefault(fault, "-")));
  }

  private void rules(List<OfRule> rules, int width) {
    title("Rules that fired");
    row(
        RULE,
        padded("rule", width),
        "fault",
        "recall",
        "p50",
        "p95",
        "false positives/week",
        "reset");
    for (OfRule rule : rules) {
      if (rule.silence().isEmpty()) {
        rule(rule, width);
      }
    }
  }

  private void rule(OfRule rule, int width) {
    Score score = rule.score();
    String name = rule.name();
    String inVain = Figures.inVain(score);
    String reset = Figures.delay(score.reset(50));
    if (!score.findsAnything()) {
      row(RULE, padded(name, width), "none", "", "", "", inVain, "");
    }
    for (Map.Entry<NamedFault, Found> each : score.found().entrySet()) {
      Found found = each.getValue();
      if (found.times() > 0) {
        row(
            RULE,
            padded(name, width),
            each.getKey().label(),
            Figures.share(found.recall()),
            Figures.delay(found.delay(50)),
            Figures.delay(found.delay(95)),
            inVain,
            reset);
        name = "";
        inVain = "";
        reset = "";
      }
    }
  }

  private void silent(List<OfRule> rules, int width) {
    if (rules.stream().anyMatch(rule -> rule.silence().isPresent())) {
      title("Rules that never fired");
      for (OfRule rule : rules) {
        Optional<Silence> silence = rule.silence();
        silence.ifPresent(
            each ->
                row(
                    "%s %s",
                    padded(rule.name(), width),
                    (each.isTested() ? "" : "not tested: ") + each.reason()));
      }
    }
  }

  private static String padded(String name, int width) {
    return name + " ".repeat(Math.max(width - name.length(), 0));
  }

  private void receivers(Map<String, Score> receivers) {
    if (receivers.isEmpty()) {
      return;
    }
    title("Notifications");
    String form = "%-16s %-15s %-18s %6s %6s  %s";
    row(form, "receiver", "fault", "recall", "p50", "p95", "false positives/week");
    receivers.forEach(
        (name, score) -> {
          String inVain = Figures.rate(score.falseAlarmsPerWeek());
          String who = name;
          if (!score.findsAnything()) {
            row(form, who, "none", "", "", "", inVain);
          }
          for (Map.Entry<NamedFault, Found> each : score.found().entrySet()) {
            Found found = each.getValue();
            if (found.times() == 0) {
              continue;
            }
            row(
                form,
                who,
                each.getKey().label(),
                Figures.share(found.recall()),
                Figures.delay(found.delay(50)),
                Figures.delay(found.delay(95)),
                inVain);
            who = "";
            inVain = "";
          }
        });
  }

  private void against(Score present, Comparison comparison) {
    title("Comparison with the baseline rules");
    String form = "%-16s %-22s %-18s %s";
    row(form, "fault", "detected", "p50", "change in time undetected");
    present
        .found()
        .forEach(
            (fault, found) -> {
              Found before = comparison.old().found().get(fault);
              if (before != null) {
                row(
                    form,
                    fault.label(),
                    "%d of %d, was %d".formatted(found.times(), found.of(), before.times()),
                    "%s, was %s"
                        .formatted(Figures.delay(found.delay(50)), Figures.delay(before.delay(50))),
                    Optional.ofNullable(comparison.blindSeconds().get(fault))
                        .map(TuneText::longer)
                        .orElse("-"));
              }
            });
    row(
        "false positives/week: %s, was %s",
        Figures.rate(present.falseAlarmsPerWeek()),
        Figures.rate(comparison.old().falseAlarmsPerWeek()));
  }

  private static String longer(Estimate seconds) {
    return seconds.mean() == 0
        ? "none"
        : String.format(
            Locale.ROOT, "%+.0f s [%.0f, %.0f]", seconds.mean(), seconds.low(), seconds.high());
  }

  private void advice(Tuning tuning) {
    Tuning.Seeds seeds = tuning.seeds();
    title("Recommendations");
    boolean isAny = false;
    for (OfRule rule : tuning.rules()) {
      if (rule.advice().isPresent()) {
        isAny = true;
        advice(rule, rule.advice().get());
      }
    }
    Set<Rule.Recording> recorded = new HashSet<>();
    tuning.additions().forEach((fault, addition) -> addition(fault, addition, recorded));
    tuning
        .missed()
        .forEach(
            fault ->
                row(
                    "# %s: no built-in rule detects this fault without false positives",
                    fault.label()));
    if (isAny || !tuning.additions().isEmpty()) {
      out.printf(
          "%nSelected on seeds %d..%d; the figures above are from held-out seeds %d..%d.%n",
          seeds.first(), seeds.lastOfChoice(), seeds.lastOfChoice() + 1, seeds.last());
    } else {
      row("No other threshold or 'for' duration was significantly better.");
    }
  }

  /** A rule behind what it reads; {@code recorded} holds what stands above already. */
  private void addition(NamedFault fault, Addition addition, Set<Rule.Recording> recorded) {
    Found found = addition.of(fault);
    for (Rule.Recording each : addition.reads()) {
      if (!recorded.add(each)) {
        continue;
      }
      row("- record: %s", YamlText.blockValue(each.name()));
      row("  expr: %s", YamlText.blockValue(PromqlEngine.format(each.expression())));
    }
    row("- alert: %s  # from %s", addition.rule().name(), addition.file());
    row("  expr: %s", YamlText.blockValue(PromqlEngine.format(addition.rule().expression())));
    row("  for: %s", Durations.format(addition.rule().forMillis()));
    row(
        "    # %s: detected %d of %d; median time to detect %s",
        fault.label(), found.times(), found.of(), Figures.delay(found.delay(50)));
    row("    # false positives: %d", addition.score().inVain());
  }

  private void advice(OfRule rule, Advice advice) {
    row("- alert: %s", YamlText.blockValue(rule.name()));
    Figures.changes(rule, advice.version()).forEach(change -> row("  %s", change));
    advice
        .after()
        .found()
        .forEach(
            (fault, found) -> {
              Found before = advice.before().found().get(fault);
              if (before != null && found.times() + before.times() > 0) {
                row(
                    "    # %s: detected %d of %d, was %d; median time to detect %s, was %s",
                    fault.label(),
                    found.times(),
                    found.of(),
                    before.times(),
                    Figures.delay(found.delay(50)),
                    Figures.delay(before.delay(50)));
              }
            });
    row("    # false positives: %d, was %d", advice.after().inVain(), advice.before().inVain());
  }

  private void requirements(List<Requirement.Judged> judged) {
    if (!judged.isEmpty()) {
      title("Requirements");
      for (Requirement.Judged each : judged) {
        String verdict =
            each.isMet() ? console.paint(Paint.GOOD, "met") : console.paint(Paint.BAD, "not met");
        row("%s: %s, measured %s", each.what(), verdict, each.found());
      }
    }
  }
}
