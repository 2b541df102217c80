package dev.skew.alerts.report;

import dev.skew.alerts.change.RuleChanges;
import dev.skew.alerts.gate.TuningGate;
import dev.skew.alerts.tuning.Tuning;
import dev.skew.alerts.tuning.UntestedRules;
import dev.skew.judge.gate.Gate;
import dev.skew.judge.gate.Requirement;
import dev.skew.kernel.text.JsonObject;
import dev.skew.map.coverage.ScrapeFacts;
import dev.skew.map.plan.TuningPlan;
import dev.skew.map.plan.UntestedRule;
import dev.skew.map.report.MapCommands;
import dev.skew.map.trial.TuningTrial;
import dev.skew.monitoring.input.ChartTemplate;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.lint.DeliveryCheck;
import dev.skew.observe.lint.Finding;
import dev.skew.observe.lint.RuleLint;
import dev.skew.observe.pager.Routing;
import dev.skew.project.FilesUsed;
import dev.skew.project.WiringReport;
import dev.skew.rehearse.adopt.AssumedBinding;
import dev.skew.rehearse.adopt.ProfileProposal;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.runs.document.HtmlWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The result of tuning a set of rules.
 *
 * @param findings lint findings
 * @param gateResults the results of the gate
 * @param isRouted whether the user gave a routing configuration
 * @param plan empty if the user chose the scenarios
 * @param proposal a profile under which more rules can be tested
 * @param commands empty without a map, and on a server
 * @param examples the run that best shows each fault of the map
 * @param wiring the audit of the monitoring files, if there is one
 * @param templates the templates of Helm charts from which rules were read
 */
public record TuneReport(
    String file,
    List<Finding> findings,
    Tuning tuning,
    List<Requirement.RequirementResult> gateResults,
    boolean isRouted,
    Optional<TuningPlan> plan,
    List<UntestedRule> unsimulated,
    Optional<ProfileProposal> proposal,
    Optional<MapCommands> commands,
    Map<String, TuningTrial> examples,
    Optional<WiringReport> wiring,
    List<ChartTemplate> templates,
    FilesUsed filesUsed) {
  /** A report that is not detailed has the matrices and names of at most this many groups. */
  static final int MAX_GROUPS = 3;

  public static TuneReport of(
      RuleFile file,
      Tuning tuning,
      Gate gate,
      Optional<TuningPlan> plan,
      MonitoringProfile profile,
      Routing routing,
      Optional<WiringReport> wiring,
      Map<String, TuningTrial> examples) {
    List<UntestedRule> untested = UntestedRules.in(file, tuning, plan);
    TuningGate check = new TuningGate(gate, tuning, untested);
    List<Requirement.RequirementResult> results =
        new ArrayList<>(
            check.evaluate(
                () ->
                    new DeliveryCheck(routing, ReferenceSeries.coverage(file.groups(), profile))));
    wiring.flatMap(check::checkWiring).ifPresent(results::add);
    return new TuneReport(
        file.name(),
        RuleLint.findings(file, ReferenceSeries.lintContext(file.groups(), profile)),
        tuning,
        List.copyOf(results),
        gate.isRouted(),
        plan,
        untested,
        UntestedRules.despiteHistory(untested, tuning).isEmpty()
                || isHistoryOnly(plan)
                || adopts(plan)
                || tuning.map().isPresent()
            ? Optional.empty()
            : ProfileProposal.find(file.groups(), profile),
        Optional.empty(),
        examples,
        wiring,
        List.of(),
        FilesUsed.NONE);
  }

  /** The report with what only the caller of the job knows. */
  public TuneReport with(
      List<ChartTemplate> charts, Optional<MapCommands> mapCommands, FilesUsed used) {
    return new TuneReport(
        file,
        findings,
        tuning,
        gateResults,
        isRouted,
        plan,
        unsimulated,
        proposal,
        mapCommands,
        examples,
        wiring,
        charts,
        used);
  }

  /** How the recommendations are written. */
  public RuleChanges changes() {
    return new RuleChanges(tuning, templates);
  }

  /** Whether no simulation was asked for. */
  boolean isHistoryOnly() {
    return isHistoryOnly(plan);
  }

  private static boolean isHistoryOnly(Optional<TuningPlan> plan) {
    return plan.filter(TuningPlan::isHistoryOnly).isPresent();
  }

  /** A plan that has adopted names already tests what a proposed profile would. */
  private static boolean adopts(Optional<TuningPlan> plan) {
    return plan.stream()
        .flatMap(each -> each.adoption().alerts().stream())
        .anyMatch(each -> !each.names().isEmpty() || !each.assumed().isEmpty());
  }

  ScrapeFacts scrapes() {
    return plan.flatMap(each -> each.adoption().system())
        .map(ScrapeFacts::of)
        .orElse(new ScrapeFacts(List.of(), List.of()));
  }

  /** The rules that neither the simulation nor the history could test. */
  public List<UntestedRule> untested() {
    return UntestedRules.despiteHistory(unsimulated, tuning);
  }

  /** Whether a time budget or an interruption stopped the tuning before its last run. */
  public boolean isPartial() {
    return tuning.isPartial();
  }

  /** Whether the gate passes. */
  public boolean isMet() {
    return gateResults.stream().allMatch(Requirement.RequirementResult::isMet);
  }

  public String title() {
    return plan.isPresent() && tuning.map().isEmpty()
        ? file
        : (file.isEmpty() ? "The built-in rules" : file) + " in " + tuning.scenario();
  }

  /** The rules that the runs evaluated on data, without heartbeats. */
  List<Tuning.RuleTuning> evaluated() {
    return UntestedRules.evaluated(tuning.rules(), unsimulated);
  }

  public List<FaultResponse> matrix() {
    return FaultResponse.matrix(tuning, unsimulated);
  }

  /** The rows of the matrix by scenario and group, in the order of the plan. */
  public Map<String, List<FaultResponse>> matrices(boolean isDetailed) {
    if (tuning.map().isPresent() || (!isDetailed && tuning.groups().size() > MAX_GROUPS)) {
      return Map.of();
    }
    Map<String, String> scenarios = new LinkedHashMap<>();
    for (PlannedScenario scenario : plan.map(TuningPlan::scenarios).orElse(List.of())) {
      scenario.faults().forEach(fault -> scenarios.put(fault.name(), scenario.name()));
    }
    List<String> order = List.copyOf(scenarios.keySet());
    Map<String, List<FaultResponse>> blocks = new LinkedHashMap<>();
    for (FaultResponse row :
        matrix().stream()
            .sorted(
                Comparator.comparing(FaultResponse::group)
                    .thenComparing(each -> order.indexOf(each.fault().label())))
            .toList()) {
      String scenario = scenarios.getOrDefault(row.fault().label(), tuning.scenario());
      blocks
          .computeIfAbsent(TuneVerdicts.inGroup(scenario, row.group()), key -> new ArrayList<>())
          .add(row);
    }
    return blocks;
  }

  /** The bindings that tested rules rest on, although nobody has confirmed them. */
  List<AssumedBinding> assumed() {
    return tuning.rules().stream()
        .flatMap(each -> each.facts().assumed().stream())
        .map(each -> isHistoryOnly() ? each.withoutPlan() : each)
        .distinct()
        .sorted(Comparator.comparing(AssumedBinding::metric))
        .toList();
  }

  /** Returns an empty string if the user's profile has all of the bindings, marked as assumed. */
  static String confirmingProfile(List<AssumedBinding> bindings) {
    String entries =
        bindings.stream()
            .filter(each -> !each.yaml().isEmpty())
            .map(each -> "  - " + each.yaml() + "\n")
            .collect(Collectors.joining());
    boolean isPlanned = bindings.stream().anyMatch(AssumedBinding::namesPlannedService);
    String comment = isPlanned ? "  " + AssumedBinding.PLANNED_SERVICE + "\n" : "";
    return entries.isEmpty() ? "" : "metrics:\n" + entries + comment;
  }

  /**
   * A self-contained page.
   *
   * @param wantsRules whether the user has asked for rules with the recommendations applied
   */
  public String html(boolean wantsRules) {
    return HtmlWriter.page(new TuneDocument(this, /* isDetailed= */ true, wantsRules).forPage());
  }

  /** Writes only the field {@code plan}, for a tuning that has not run. */
  public static void writePlan(JsonObject json, TuningPlan plan) {
    json.putObjects("plan", plan.scenarios(), TuneReportJson::scenario);
  }

  /** Writes the fields of one object. */
  public void writeTo(JsonObject json) {
    TuneReportJson.write(json, this);
  }
}
