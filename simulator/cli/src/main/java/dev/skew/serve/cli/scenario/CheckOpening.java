package dev.skew.serve.cli.scenario;

import dev.skew.alerts.CheckReport;
import dev.skew.alerts.report.CheckedRules;
import dev.skew.judge.ValidationStep;
import dev.skew.kernel.text.Listing;
import dev.skew.kernel.text.Opening;
import dev.skew.kernel.text.Paint;
import dev.skew.kernel.text.Problem;
import dev.skew.observe.lint.Finding;
import dev.skew.project.WiringReport;
import dev.skew.rehearse.meter.Sentences;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The result of checking files, and what to do about it. */
record CheckOpening(List<CheckedFile> files, CheckReport report, DrillChecks drills) {

  private static final int MAX_NAMES = 3;

  /** For one file, its errors already say what to do, and so does a lone "ok". */
  boolean isNeeded() {
    return files.size() > 1 || (invalid().isEmpty() && (hasRules() || drills.fails()));
  }

  private List<CheckedFile> invalid() {
    return files.stream().filter(each -> !each.problems().isEmpty()).toList();
  }

  private boolean hasRules() {
    return files.stream().anyMatch(each -> each.rules().isPresent());
  }

  /** The opening, given the delivery of each routing by its file. */
  Opening of(Map<Path, CheckedRules.Delivery> deliveries) {
    List<Finding> findings =
        files.stream()
            .flatMap(each -> each.findings().stream())
            .filter(each -> !each.isNote())
            .sorted(Comparator.comparing(Finding::effect))
            .toList();
    Opening opening = new Opening();
    opening.result(
        Paint.STRONG,
        "Checked "
            + Sentences.count(files.size(), "file")
            + (invalid().isEmpty() ? "" : ", " + invalid().size() + " of them invalid")
            + (hasRules() ? ": " + Sentences.count(findings.size(), "lint finding") : "")
            + ".");
    report.wiring().flatMap(WiringReport::headline).ifPresent(opening::result);
    for (CheckedFile each : invalid()) {
      opening.fix(
          "Correct %s in %s, and check it again."
              .formatted(Sentences.count(each.problems().size(), "problem"), each.file()));
    }
    files.forEach(each -> addFixesOfWarnings(each, opening));
    report.wiring().ifPresent(wiring -> wiring.addFixesTo(opening));
    for (CheckedFile each : files) {
      if (drills.of(each.file()).filter(DrillChecks.Result::fails).isPresent()) {
        opening.fix("Correct " + each.file() + ", which fails when it is played.");
      }
      Optional.ofNullable(deliveries.get(each.file()))
          .map(CheckedRules.Delivery::undeliveredTitles)
          .filter(names -> !names.isEmpty())
          .ifPresent(
              names ->
                  opening.fix(
                      "Route these alerts to someone, unless they are meant to be silent: "
                          + Listing.of(names, MAX_NAMES)
                          + "."));
    }
    for (Finding each : findings) {
      opening.fix(
          "Fix %s:%d (%s); suggestion: %s"
              .formatted(
                  each.problem().file(), each.problem().line(), each.check(), each.suggestion()));
    }
    long untestable = report.coverage().untestable();
    if (untestable > 0) {
      opening.fix(
          "See below why Skew cannot exercise " + Sentences.count(untestable, "rule") + ".");
    }
    if (!opening.hasActions()) {
      opening.step("Nothing to fix in what was checked.");
    }
    if (hasRules() && invalid().isEmpty()) {
      boolean isAudited =
          report.wiring().filter(each -> !each.audit().servers().isEmpty()).isPresent();
      ValidationStep next = isAudited ? ValidationStep.HISTORY : ValidationStep.AUDIT;
      next.addTo(opening);
    }
    return opening;
  }

  private static void addFixesOfWarnings(CheckedFile checked, Opening opening) {
    for (Problem each : checked.warnings()) {
      opening.fix("Resolve the warning at %s:%d.".formatted(each.file(), each.line()));
    }
  }
}
