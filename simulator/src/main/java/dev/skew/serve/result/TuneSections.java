package dev.skew.serve.result;

import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.adopt.ProfileProposal;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.advice.Tuning;
import dev.skew.rehearse.tune.advice.Tuning.RuleTuning;
import dev.skew.rehearse.tune.advice.TuningPlan;
import dev.skew.rehearse.tune.advice.UntestedRule;
import dev.skew.rehearse.tune.report.FaultResponse;
import dev.skew.rehearse.tune.report.FaultResponse.Level;
import dev.skew.rehearse.tune.report.Gate;
import dev.skew.rehearse.tune.report.Requirement;
import dev.skew.rehearse.tune.report.TuningFormat;
import dev.skew.rehearse.tune.trial.Noise;
import dev.skew.world.fault.Quantities;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The text and tables of a tuning report, except for its matrix. */
public final class TuneSections {

  /** Longer lists are summarized unless the report is detailed. */
  private static final int MAX_LISTED = 10;

  private static final int MAX_EXAMPLES = 3;

  private final TuneReport report;
  private final Tuning tuning;
  private final boolean isDetailed;
  private final List<RuleTuning> evaluated;

  public TuneSections(TuneReport report, boolean isDetailed) {
    this.report = report;
    this.tuning = report.tuning();
    this.isDetailed = isDetailed;
    this.evaluated = FaultResponse.evaluated(tuning, report.untested());
  }

  /** A summary of the rules and runs. */
  public List<String> introduction() {
    List<String> lines = new ArrayList<>();
    if (evaluated.isEmpty()) {
      lines.add("No rule could be tested, so this report says nothing about their quality.");
    } else {
      lines.add(
          "Evaluated %d of %s."
              .formatted(
                  evaluated.size(), DisplayText.count(tuning.rules().size(), "alerting rule")));
    }
    if (tuning.runs() > 0) {
      lines.add(
          "Seeds %d..%d: %s, %s of virtual time."
              .formatted(
                  tuning.seeds().first(),
                  tuning.seeds().last(),
                  DisplayText.count(tuning.runs(), "run"),
                  DisplayText.roughDuration(tuning.virtualMillis() / 1000.0)));
    }
    if (tuning.abortedRuns() > 0) {
      lines.add(
          DisplayText.count(tuning.abortedRuns(), "run")
              + " stopped early on an invariant violation; results up to that point are included.");
    }
    return lines;
  }

  /** The sections that follow the matrix, without empty ones. */
  public List<TuneSection> sections() {
    List<TuneSection> all = new ArrayList<>(List.of(gaps()));
    if (isDetailed && report.plan().isPresent()) {
      all.add(plan(report.plan().get()));
    }
    if (isDetailed || report.plan().isEmpty()) {
      all.add(TuneStatistics.faults(report));
    }
    if (isDetailed) {
      all.add(TuneStatistics.rules(evaluated));
    }
    if (isDetailed || report.plan().isEmpty()) {
      all.add(TuneStatistics.receivers(tuning));
    }
    all.addAll(List.of(noise(), undelivered(), silent(), untested(), findings()));
    tuning.against().ifPresent(each -> all.add(TuneStatistics.comparison(tuning.overall(), each)));
    if (!evaluated.isEmpty() || !tuning.additions().isEmpty()) {
      all.add(TuneRecommendations.of(tuning));
    }
    all.addAll(List.of(notes(), requirements()));
    return all.stream().filter(TuneSection::hasContent).toList();
  }

  /** The faults of a plan and the length of its runs. */
  public static TuneSection plan(TuningPlan plan) {
    TuneSection section = TuneSection.of("Plan", "fault", "description");
    for (PlannedScenario each : plan.scenarios()) {
      each.faults().forEach(fault -> section.row(fault.name(), fault.description()));
      section.addParagraph(
          "%s: faults start after %s and last %s."
              .formatted(
                  each.name(),
                  Durations.format(each.timing().warmUpMillis()),
                  Durations.format(each.timing().faultMillis())));
    }
    if (plan.scenarios().isEmpty()) {
      section.addParagraph(
          "No rule can be tested; skew check shows which selectors match nothing.");
    }
    return section;
  }

  private TuneSection gaps() {
    TuneSection section = TuneSection.of("Faults that do not always page");
    Map<String, String> descriptions = new HashMap<>();
    report.plan().stream()
        .flatMap(plan -> plan.scenarios().stream())
        .flatMap(each -> each.faults().stream())
        .forEach(fault -> descriptions.put(fault.name(), fault.description()));
    for (FaultResponse row :
        report.matrix().stream()
            .sorted(Comparator.comparing(FaultResponse::level).reversed())
            .toList()) {
      String name = row.fault().label();
      gap(row).ifPresent(gap -> section.row(name, gap, descriptions.getOrDefault(name, "")));
    }
    if (!report.untested().isEmpty()
        && report.matrix().stream().anyMatch(row -> row.level() == Level.MISSED)) {
      section.addParagraph("Rules that were not tested might catch more.");
    }
    if (!report.isRouted()
        && report.matrix().stream().anyMatch(row -> row.level() == Level.WARNS)) {
      section.addParagraph(
          "Paging is inferred from the severity label; use --routing for your own routes.");
    }
    return section;
  }

  private Optional<String> gap(FaultResponse row) {
    return switch (row.level()) {
      case PAGES ->
          FaultResponse.detection(tuning.paged(), row.fault())
              .filter(found -> found.detectedCount() < found.total())
              .map(found -> "pages in " + found.detectedCount() + " of " + found.total());
      case WARNS -> Optional.of("only warns");
      case UNDELIVERED -> Optional.of("reaches nobody");
      case MISSED -> Optional.of("nothing fires");
      case NOT_TESTED -> Optional.of("not tested");
    };
  }

  private TuneSection noise() {
    TuneSection section = TuneSection.of("False positives", "rule", "per week", "fires on");
    for (RuleTuning rule : tuning.rules()) {
      List<String> sources =
          rule.score().noise().stream()
              .filter(each -> each.firings() > 0)
              .map(this::source)
              .toList();
      if (!rule.isHeartbeat() && !sources.isEmpty()) {
        section.row(
            rule.name(),
            TuningFormat.falsePositives(rule.score()),
            rule.score().isAlwaysFiring() ? "a healthy cluster" : String.join(", ", sources));
      }
    }
    if (!evaluated.isEmpty()) {
      section.addParagraph(
          section.rows().isEmpty()
              ? "No rule fired without a fault."
              : "False pages per week: " + TuningFormat.falsePositives(tuning.paged()) + ".");
      List<String> events =
          tuning.baseline().stream()
              .map(each -> each.event() + " " + Quantities.number(each.perWeek()))
              .distinct()
              .toList();
      section.addParagraph(
          events.isEmpty()
              ? "No routine events were simulated."
              : "Routine events per week: " + String.join(", ", events) + ".");
    }
    return section;
  }

  private String source(Noise noise) {
    if (noise.event().equals(Noise.HISTORY)) {
      return "history (" + DisplayText.count(noise.firings(), "time") + ")";
    }
    String scenario = noise.scenario().equals(tuning.scenario()) ? "" : noise.scenario() + " ";
    return "%s%s (%d in %s)"
        .formatted(
            scenario, noise.event(), noise.firings(), DisplayText.count(noise.runs(), "run"));
  }

  private TuneSection undelivered() {
    TuneSection section = TuneSection.of("Notifications that were not sent");
    evaluated.forEach(
        rule ->
            TuningFormat.undelivered(rule)
                .forEach(reason -> section.addParagraph(rule.name() + ": " + reason)));
    return section;
  }

  private TuneSection silent() {
    TuneSection section = TuneSection.of("Rules that never fired");
    for (RuleTuning rule : evaluated) {
      rule.silence()
          .ifPresent(
              each ->
                  section.addParagraph(
                      rule.name() + ": " + (each.isTested() ? each.reason() : each.describe())));
    }
    return section;
  }

  private TuneSection untested() {
    TuneSection section = TuneSection.of("Rules not tested");
    boolean isSummary = !isDetailed && report.untested().size() > MAX_LISTED;
    Map<String, List<String>> byReason = new LinkedHashMap<>();
    Map<String, List<String>> byPrefix = new TreeMap<>();
    for (UntestedRule each : report.untested()) {
      if (isSummary && each.unknownMetric().isPresent()) {
        String prefix = each.unknownMetric().get().replaceFirst("([_:]).*", "$1*");
        byPrefix.computeIfAbsent(prefix, key -> new ArrayList<>()).add(each.rule());
      } else {
        byReason.computeIfAbsent(each.reason(), key -> new ArrayList<>()).add(each.rule());
      }
    }
    byReason.forEach(
        (reason, rules) ->
            section.addParagraph(String.join(", ", abridged(rules)) + ": " + reason));
    byPrefix.forEach(
        (prefix, rules) ->
            section.addParagraph(
                "Missing %s metrics: %s".formatted(prefix, String.join(", ", abridged(rules)))));
    if (!byPrefix.isEmpty()) {
      section.addParagraph("Use --details to list each rule with its selectors.");
    }
    report.proposal().ifPresent(each -> propose(each, section));
    if (report.proposal().isEmpty() && evaluated.isEmpty() && section.hasContent()) {
      section.addParagraph(
          "Use --profile to give simulated metrics your names, or skew backtest to evaluate the rules on your own history.");
    }
    return section;
  }

  private static void propose(ProfileProposal proposal, TuneSection section) {
    String gain =
        "the selectors of " + DisplayText.count(proposal.testable(), "rule") + " would match";
    if (proposal.builtIn().isPresent()) {
      section.addParagraph("With --profile " + proposal.builtIn().get() + ", " + gain + ".");
    } else {
      section.addParagraph("With this file as --profile, " + gain + ":");
      section.code().addAll(proposal.yaml().lines().toList());
    }
  }

  private List<String> abridged(List<String> items) {
    return isDetailed || items.size() <= MAX_EXAMPLES + 1
        ? items
        : Stream.concat(
                items.stream().limit(MAX_EXAMPLES),
                Stream.of("and " + (items.size() - MAX_EXAMPLES) + " more"))
            .toList();
  }

  private TuneSection findings() {
    TuneSection section = TuneSection.of("Lint findings");
    report.findings().forEach(each -> section.addParagraph(each.problem().toString()));
    return section;
  }

  /** Rules with the same note share a paragraph. */
  private TuneSection notes() {
    TuneSection section = TuneSection.of("Notes");
    Map<String, List<String>> rulesByNote = new LinkedHashMap<>();
    for (RuleTuning rule : tuning.rules()) {
      List<String> notes = new ArrayList<>(rule.notes());
      if (isDetailed && rule.advice().isEmpty()) {
        rule.bounds().forEach(bound -> notes.add(bound.text()));
      }
      notes.forEach(
          note -> rulesByNote.computeIfAbsent(note, key -> new ArrayList<>()).add(rule.name()));
    }
    rulesByNote.forEach(
        (note, rules) -> section.addParagraph(String.join(", ", abridged(rules)) + ": " + note));
    tuning.notes().forEach(section::addParagraph);
    if (report.plan().isPresent() && !evaluated.isEmpty()) {
      section.addParagraph(
          "Planned clusters are small and serve 2 to 4 requests/s. To test thresholds that depend on size or traffic, edit the files from --save-plan.");
    }
    return section;
  }

  private TuneSection requirements() {
    TuneSection section = TuneSection.of("Requirements");
    for (Requirement.RequirementResult each : report.gateResults()) {
      section.addParagraph(each.subject() + ": " + each.verdict());
      abridged(each.reasons()).forEach(reason -> section.addParagraph("  " + reason));
      if (each.subject().equals(Gate.ALL_TESTED) && !evaluated.isEmpty()) {
        section.addParagraph("  Use --allow-untested to check the tested rules only.");
      } else if (each.subject().equals(Gate.ALL_DELIVERED)) {
        section.addParagraph("  Fix the routing, or use --allow-undelivered if it is intended.");
      }
    }
    return section;
  }
}
