package dev.skew.alerts.report;

import dev.skew.alerts.report.FaultResponse.Level;
import dev.skew.alerts.tuning.Tuning;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.map.report.MapSections;
import dev.skew.map.trial.Noise;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table.Row;
import dev.skew.world.fault.Quantities;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The sections of a tuning report on what the runs showed: missed faults and false positives. */
record TuneOutcomes(TuneReport report, TuneVerdicts verdicts) {

  /** Lists the independent groups. Groups with the most rules to change come first. */
  Section groups() {
    Tuning tuning = report.tuning();
    Section section = Section.of("Independent groups").counting(tuning.groups(), "group");
    if (tuning.groups().size() < 2) {
      return section;
    }
    Map<String, List<FaultResponse>> faults =
        report.matrix().stream().collect(Collectors.groupingBy(FaultResponse::group));
    Map<String, List<RuleTuning>> rules = new HashMap<>();
    for (RuleTuning rule : tuning.rules()) {
      for (String group : tuning.groupsOf(rule)) {
        rules.computeIfAbsent(group, key -> new ArrayList<>()).add(rule);
      }
    }
    List<Row> rows =
        tuning.groups().stream()
            .map(Tuning.GroupResult::name)
            .map(
                name ->
                    new Group(
                        name,
                        rules.getOrDefault(name, List.of()),
                        faults.getOrDefault(name, List.of())))
            .sorted(Comparator.comparingLong(Group::problems).reversed())
            .map(Group::row)
            .toList();
    return section.then(verdicts.table(List.of("group", "alerts", "to change", "faults"), rows));
  }

  private record Group(String name, List<RuleTuning> rules, List<FaultResponse> faults) {
    long problems() {
      return rules.stream().filter(each -> each.verdict().kind().isProblem()).count();
    }

    Row row() {
      return Row.of(
          name.isEmpty() ? "(every group)" : name,
          String.valueOf(rules.size()),
          String.valueOf(problems()),
          faults.isEmpty() ? "none aimed at it" : TuneSummary.faults(faults));
    }
  }

  Section gaps() {
    Section section = Section.of("Faults that do not always page");
    List<FaultResponse> all =
        report.matrices(verdicts.isDetailed()).values().stream().flatMap(List::stream).toList();
    if (all.isEmpty() || (report.tuning().history().isPresent() && report.evaluated().isEmpty())) {
      return section;
    }
    List<Row> rows = distinctGaps(all).stream().sorted(Gap.WORST_FIRST).map(Gap::row).toList();
    List<Level> levels = all.stream().map(FaultResponse::level).toList();
    return section
        .counting(rows, "fault")
        .then(verdicts.table(List.of(), rows))
        .then(
            Paragraph.onlyIf(
                !report.untested().isEmpty() && levels.contains(Level.MISSED),
                "Rules that were not tested might catch more."),
            Paragraph.onlyIf(
                !report.isRouted() && levels.contains(Level.WARNS), MapSections.INFERRED_PAGING));
  }

  /** Of the faults of one family with the same result, the largest stands for the others. */
  private Collection<Gap> distinctGaps(List<FaultResponse> responses) {
    Map<String, PlannedFault> planned = new HashMap<>();
    report.plan().stream()
        .flatMap(plan -> plan.scenarios().stream())
        .flatMap(each -> each.faults().stream())
        .forEach(fault -> planned.put(fault.name(), fault));
    Map<List<String>, Gap> shown = new LinkedHashMap<>();
    for (FaultResponse each : responses) {
      String name = each.fault().label();
      Optional<PlannedFault> fault = Optional.ofNullable(planned.get(name));
      String family = verdicts.isDetailed() ? name : fault.map(PlannedFault::family).orElse(name);
      gap(each)
          .ifPresent(
              result ->
                  shown.put(List.of(each.group(), family, result), new Gap(each, result, fault)));
    }
    return shown.values();
  }

  private record Gap(FaultResponse response, String result, Optional<PlannedFault> planned) {
    static final Comparator<Gap> WORST_FIRST =
        Comparator.comparing((Gap each) -> each.response.level())
            .thenComparing(Gap::hurtsUsers)
            .reversed();

    boolean hurtsUsers() {
      return planned.filter(PlannedFault::hurtsUsers).isPresent();
    }

    Row row() {
      return Row.of(
          TuneVerdicts.inGroup(response.fault().label(), response.group()),
          result,
          planned.map(PlannedFault::description).orElse("")
              + (hurtsUsers() ? " (hurts users)" : ""));
    }
  }

  private static Optional<String> gap(FaultResponse row) {
    return switch (row.level()) {
      case PAGES ->
          row.firstPage()
              .map(FaultResponse.Cell::found)
              .filter(found -> found.detectedCount() < found.total())
              .map(found -> "pages in " + found.detectedCount() + " of " + found.total());
      case WARNS -> Optional.of("only warns");
      case UNDELIVERED -> Optional.of("reaches nobody");
      case MISSED -> Optional.of("not detected");
      case NOT_TESTED -> Optional.of("not tested");
    };
  }

  Section noise() {
    List<RuleTuning> evaluated = report.evaluated();
    List<Row> rows = evaluated.stream().flatMap(each -> falsePositives(each).stream()).toList();
    Section section = Section.of("False positives").counting(rows, "rule");
    if (evaluated.isEmpty()) {
      return section;
    }
    String total =
        "False pages per week: " + TuningFormat.falsePositives(report.tuning().paged()) + ".";
    return section
        .then(verdicts.table(List.of("rule", "per week", "fires on"), rows))
        .then(
            Paragraph.of(rows.isEmpty() ? "No rule fired without a fault." : total),
            routineEvents());
  }

  private Optional<Row> falsePositives(RuleTuning rule) {
    List<String> sources =
        rule.score().noise().stream().filter(each -> each.firings() > 0).map(this::source).toList();
    if (sources.isEmpty()) {
      return Optional.empty();
    }
    String cause = rule.score().isAlwaysFiring() ? "a healthy cluster" : String.join(", ", sources);
    return Optional.of(
        Row.of(verdicts.name(rule), TuningFormat.falsePositives(rule.score()), cause));
  }

  private String source(Noise noise) {
    if (noise.event().equals(Noise.HISTORY)) {
      return "history (" + Sentences.count(noise.firings(), "time") + ")";
    }
    String scenario =
        noise.scenario().equals(report.tuning().scenario()) ? "" : noise.scenario() + " ";
    return "%s%s (%d in %s)"
        .formatted(scenario, noise.event(), noise.firings(), Sentences.count(noise.runs(), "run"));
  }

  private Paragraph routineEvents() {
    List<String> events =
        report.tuning().baseline().stream()
            .map(each -> each.event() + " " + Quantities.number(each.perWeek()))
            .distinct()
            .toList();
    return Paragraph.of(
        events.isEmpty()
            ? "No routine events were simulated."
            : "Routine events per week: " + String.join(", ", events) + ".");
  }
}
