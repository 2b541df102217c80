package dev.skew.rehearse.adopt;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.monitor.ScrapedTarget;
import dev.skew.rehearse.monitor.Stack;
import dev.skew.rehearse.monitor.SystemSeries;
import dev.skew.rehearse.scenario.MetricPresets;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names under which a set of rules is tested. Only its views are thread-safe. */
public final class Adoption {
  private final MonitoringProfile declared;
  private final Optional<Scenario> system;
  private final SystemSeries.Lister lister;
  private final IdentityHashMap<Rule.Alerting, RuleTracer> tracers = new IdentityHashMap<>();
  private final boolean adopts;
  private final boolean hasRuntimes;
  private final Labels rulerLabels;
  private final MetricChoice choice;
  private final AdoptedExporters exporters;
  private final NamedExamples.Shared shared;
  private final Evidence evidence = new Evidence();
  private final List<AdoptedAlert> alerts = new ArrayList<>();
  private final IdentityHashMap<Rule.Alerting, AdoptedAlert> byRule = new IdentityHashMap<>();

  /** Adopts the metric names and label values that the rules select and the profile leaves open. */
  public static Adoption of(List<RuleGroup> groups, MonitoringProfile declared) {
    return new Adoption(groups, List.of(), declared, /* adopts= */ true, Model.DEFAULT);
  }

  /** Adopts nothing. */
  public static Adoption asWritten(List<RuleGroup> groups, MonitoringProfile declared) {
    return new Adoption(groups, List.of(), declared, /* adopts= */ false, Model.DEFAULT);
  }

  /**
   * Matches the rules against the series of a team's own system, under its profile and model. It
   * adopts only the names that these leave open, and simulates the start of the system.
   */
  public static Adoption onSystem(
      List<RuleGroup> groups, List<RuleGroup> earlier, Scenario system, boolean adopts) {
    return onSystem(groups, earlier, system, adopts, SystemSeries::byTarget);
  }

  /** Matches the rules against a team's own system, whose series the given lister provides. */
  public static Adoption onSystem(
      List<RuleGroup> groups,
      List<RuleGroup> earlier,
      Scenario system,
      boolean adopts,
      SystemSeries.Lister lister) {
    return new Adoption(
        groups, earlier, system.monitoring(), adopts, system.model(), Optional.of(system), lister);
  }

  /**
   * @param earlier another version of the rules, which is tested in the same runs. Only {@link
   *     #of(Rule.Alerting)} and {@link #views} know its alerts.
   */
  public Adoption(
      List<RuleGroup> groups,
      List<RuleGroup> earlier,
      MonitoringProfile declared,
      boolean adopts,
      Model model) {
    this(groups, earlier, declared, adopts, model, Optional.empty(), SystemSeries::byTarget);
  }

  private Adoption(
      List<RuleGroup> groups,
      List<RuleGroup> earlier,
      MonitoringProfile declared,
      boolean adopts,
      Model model,
      Optional<Scenario> system,
      SystemSeries.Lister lister) {
    this.lister = lister;
    this.declared = declared;
    this.system = system;
    this.adopts = adopts;
    this.hasRuntimes = ModelFeature.RUNTIME_DETAILS.isIn(model);
    this.rulerLabels = adopts ? RulerLabels.of(groups) : Labels.EMPTY;
    List<Rule.Alerting> rules = new ArrayList<>();
    List<RuleTracer.Trace> traces = new ArrayList<>();
    Set<Selection> selections = new LinkedHashSet<>();
    for (List<RuleGroup> version : List.of(groups, earlier)) {
      RuleTracer tracer = new RuleTracer(RulerLabels.addedTo(version, rulerLabels));
      for (Rule.Alerting rule : AlertingConfig.of(version).alerts()) {
        RuleTracer.Trace trace = tracer.of(rule);
        tracers.put(rule, tracer);
        rules.add(rule);
        traces.add(trace);
        evidence.add(tracer.fileOf(rule), trace);
        selections.addAll(adopts ? trace.selections() : List.of());
      }
    }

    Predicate<String> isRead =
        SelectorCoverage.metricsReadBy(groups).or(SelectorCoverage.metricsReadBy(earlier));
    KnownSeries asDeclared = new KnownSeries(system, lister, declared, isRead, hasRuntimes);
    Set<String> metrics = ReferenceSeries.metrics(declared);
    Set<String> spellings = withPresets(metrics);
    this.choice =
        new MetricChoice(
            asDeclared,
            system.isEmpty()
                ? asDeclared
                : new KnownSeries(Optional.empty(), lister, declared, isRead, hasRuntimes),
            selections,
            name -> !spellings.contains(name) && evidence.isMisspelled(name, spellings));
    this.exporters = AdoptedExporters.of(asDeclared, selections);
    MonitoringProfile profile = exporters.addTo(choice.profile());
    KnownSeries known =
        profile.equals(declared)
            ? asDeclared
            : new KnownSeries(system, lister, profile, isRead, hasRuntimes);
    this.shared =
        new NamedExamples.Shared(
            known,
            known.scrapeMillisByJob(),
            adopts ? spellings : metrics,
            assumedByMetric(),
            choice::versionsFor);

    addAlerts(rules, traces);

    alerts.subList(AlertingConfig.of(groups).alerts().size(), alerts.size()).clear();
  }

  /** How it lists the series of a team's system. */
  public SystemSeries.Lister lister() {
    return lister;
  }

  private Map<String, AssumedBinding> assumedByMetric() {
    return choice.assumed().stream()
        .collect(Collectors.toMap(AssumedBinding::metric, each -> each));
  }

  private void addAlerts(List<Rule.Alerting> rules, List<RuleTracer.Trace> traces) {
    for (int i = 0; i < rules.size(); i++) {
      AdoptedAlert written =
          alert(rules.get(i), traces.get(i), Naming.NONE, Naming.NONE, new Refusals());
      alerts.add(adopts ? named(written) : written);
    }
    List<Naming.Step> common = commonSteps();
    alerts.replaceAll(each -> sharing(each, common));
    if (system.isEmpty() && hasSeveralGroups()) {
      alerts.forEach(AdoptedAlert::markAsOneOfMany);
    }
    alerts.forEach(each -> byRule.put(each.rule(), each));
  }

  /** A product has several exporters with similar names, so a near miss of one is no mistake. */
  private static Set<String> withPresets(Set<String> metrics) {
    Set<String> all = new TreeSet<>(metrics);
    MetricPresets.NAMES.stream()
        .filter(name -> !MetricPresets.PRODUCTS.contains(name))
        .forEach(
            name -> MetricPresets.bindingsOf(name).forEach(each -> all.addAll(each.sampleNames())));
    return all;
  }

  private boolean hasSeveralGroups() {
    return alerts.stream()
            .filter(each -> each.coverage().isTestable())
            .map(AdoptedAlert::group)
            .filter(name -> !name.isEmpty())
            .distinct()
            .count()
        > 1;
  }

  private RuleTracer tracer(Rule.Alerting rule) {
    return Objects.requireNonNull(tracers.get(rule));
  }

  private AdoptedAlert alert(
      Rule.Alerting rule, RuleTracer.Trace trace, Naming naming, Naming own, Refusals refusals) {
    NamedExamples examples =
        new NamedExamples(shared, trace.selections(), tracer(rule).groups(trace.rules()), naming);
    return new AdoptedAlert(rule, trace, examples, own, refusals);
  }

  /** A rule that matches as it is keeps Skew's names, unless faults may not hit what it selects. */
  private AdoptedAlert named(AdoptedAlert written) {
    NamingDraft draft =
        new NamingDraft(
            shared.known(),
            evidence,
            tracer(written.rule()).fileOf(written.rule()),
            written.trace());
    if (draft.naming().steps().isEmpty() && draft.refusals().isEmpty()) {
      return written;
    }
    AdoptedAlert named =
        alert(written.rule(), written.trace(), draft.naming(), draft.naming(), draft.refusals());
    boolean isOptional =
        system.isEmpty()
            && draft.naming().steps().stream()
                .anyMatch(
                    each ->
                        !each.source().service().isEmpty() && !each.to().equals(WantedValue.PART));
    return written.isBetterThan(named) || (isOptional && written.coverage().gaps().isEmpty())
        ? written
        : named;
  }

  /** The steps that no alert contradicts. */
  private List<Naming.Step> commonSteps() {
    Map<List<Object>, Set<Naming.Step>> byKey = new LinkedHashMap<>();
    alerts.stream()
        .filter(each -> each.coverage().isTestable())
        .flatMap(each -> each.ownNaming().steps().stream())
        .forEach(step -> byKey.computeIfAbsent(step.key(), key -> new LinkedHashSet<>()).add(step));
    return byKey.values().stream().filter(each -> each.size() == 1).flatMap(Set::stream).toList();
  }

  /** Common names let alerts inhibit each other and be routed as in production. */
  private AdoptedAlert sharing(AdoptedAlert alert, List<Naming.Step> common) {
    if (common.isEmpty() || !alert.coverage().isTestable()) {
      return alert;
    }
    Set<String> selected = new TreeSet<>();
    alert.trace().selections().forEach(each -> selected.addAll(each.labels()));
    Naming naming =
        alert
            .ownNaming()
            .with(
                common.stream()
                    .filter(
                        step ->
                            system.isPresent()
                                || LabelKinds.isNamespace(step.label())
                                || LabelKinds.isInstallation(step.label())
                                || step.label().equals("job"))
                    .filter(step -> !selected.contains(step.label()) || namesService(step))
                    .toList());
    naming = naming.with(labelsOfJobs(naming));
    if (naming.equals(alert.naming())) {
      return alert;
    }
    AdoptedAlert sharing =
        alert(alert.rule(), alert.trace(), naming, alert.ownNaming(), alert.refusals());
    return alert.isBetterThan(sharing) ? alert : sharing;
  }

  /** The target labels that a system's profile copies from a job's name follow an adopted one. */
  private List<Naming.Step> labelsOfJobs(Naming naming) {
    List<Naming.Step> steps = new ArrayList<>();
    for (Naming.Step job : naming.steps()) {
      shared.known().targets().stream()
          .map(ScrapedTarget::discovered)
          .filter(each -> system.isPresent() && job.label().equals("job") && job.isTarget())
          .filter(each -> Source.of(each).equals(job.source()))
          .limit(1)
          .flatMap(each -> each.settings(profile()).labels().entrySet().stream())
          .filter(each -> each.getValue().equals("${job}"))
          .forEach(
              each ->
                  steps.add(
                      new Naming.Step(job.source(), true, each.getKey(), job.from(), job.to())));
    }
    return steps;
  }

  private boolean namesService(Naming.Step step) {
    return system.isPresent() && step.to().equals(step.source().service());
  }

  /** The team's own system, with the user's profile; empty if the rules are tested alone. */
  public Optional<Scenario> system() {
    return system;
  }

  /** The user's own profile, which alone is evidence for lint findings. */
  public MonitoringProfile declared() {
    return declared;
  }

  /** The user's profile with the chosen presets and assumed bindings, for all runs. */
  public MonitoringProfile profile() {
    return shared.known().profile();
  }

  /** The alerts, in the order of the rules. */
  public List<AdoptedAlert> alerts() {
    return Collections.unmodifiableList(alerts);
  }

  /** An alert of the adopted rules, which must be the same object. */
  public AdoptedAlert of(Rule.Alerting rule) {
    return Objects.requireNonNull(byRule.get(rule), rule.name());
  }

  /** The assumed bindings that testable alerts read. */
  public List<AssumedBinding> assumed() {
    return alerts.stream()
        .filter(each -> each.coverage().isTestable())
        .flatMap(each -> each.assumed().stream())
        .distinct()
        .sorted(Comparator.comparing(AssumedBinding::metric))
        .toList();
  }

  /** The stack that the metric names of the rules show, or else those of the user's profile. */
  public Optional<Stack.Match> stack() {
    return StackChoice.of(alerts).or(this::declaredStack);
  }

  private Optional<Stack.Match> declaredStack() {
    return Stack.ofBindings(declared.metrics().allBindings(Model.DEFAULT));
  }

  /** The stack whose runtime the planned application has. */
  public Optional<Stack.Match> plannedStack() {
    if (!hasRuntimes || system.isPresent()) {
      return Optional.empty();
    }
    return adopts ? stack() : declaredStack();
  }

  /** What a report says about the runtime of the planned application. */
  public Optional<String> runtimeNote() {
    return plannedStack()
        .map(
            each ->
                ("The verdicts assume the runtime %s for the application, because of the metric %s."
                        + " To change it, edit runtime in the plan that skew tune --save-plan DIR"
                        + " writes, and pass that file to --scenario.")
                    .formatted(each.stack().runtime(), each.text()));
  }

  /** The labels that Thanos Ruler is assumed to add to the series that it records. */
  public Labels rulerLabels() {
    return rulerLabels;
  }

  /** The groups of the testable alerts, largest first. */
  public List<AlertGroup> groups() {
    Map<String, List<AdoptedAlert>> byName = new TreeMap<>();
    alerts.stream()
        .filter(each -> each.coverage().isTestable())
        .forEach(each -> byName.computeIfAbsent(each.group(), key -> new ArrayList<>()).add(each));
    List<AlertGroup> groups = new ArrayList<>();
    byName.forEach((name, own) -> groups.add(new AlertGroup(name, own)));
    groups.sort(
        Comparator.comparing((AlertGroup each) -> each.name().isEmpty())
            .thenComparing(each -> -each.alerts().size()));
    return groups;
  }

  /**
   * The user's profile with the names of an alert, and those of its group that agree with them, to
   * reproduce a run without adoption. Empty if the user's profile is enough.
   */
  public Optional<String> profileText(Optional<Rule.Alerting> rule) {
    Optional<AdoptedAlert> alert = rule.map(this::of);
    String group =
        alert
            .map(AdoptedAlert::group)
            .filter(name -> !name.isEmpty())
            .or(() -> groups().stream().findFirst().map(AlertGroup::name))
            .orElse("");
    return Optional.of(profileText(alert.stream().toList(), testableIn(group)))
        .filter(
            text ->
                !text.equals(
                    ProfileText.of(
                        declared,
                        declared.mode(),
                        Naming.NONE,
                        AdoptedExporters.NONE,
                        List.of(),
                        /* isPlanned= */ false)));
  }

  /** The user's profile with the names of a group and of the alerts that belong to every group. */
  public String profileText(AlertGroup group) {
    return profileText(group.alerts(), testableIn(""));
  }

  /** The testable alerts of a group, with those that belong to every group. */
  private List<AdoptedAlert> testableIn(String group) {
    return alerts.stream()
        .filter(
            each ->
                each.coverage().isTestable()
                    && (each.group().isEmpty() || each.group().equals(group)))
        .toList();
  }

  private String profileText(List<AdoptedAlert> own, List<AdoptedAlert> general) {
    List<Naming.Step> steps = new ArrayList<>();
    Set<String> metrics = new TreeSet<>();
    for (AdoptedAlert each : Stream.concat(own.stream(), general.stream()).toList()) {
      steps.addAll(each.ownNaming().steps());
      metrics.addAll(each.metrics());
    }
    return ProfileText.of(
        declared,
        profile().mode(),
        Naming.NONE.with(steps),
        exporters,
        choice.linesFor(metrics),
        system.isEmpty());
  }

  /** The alerts of one version of the rules, divided by the names under which they see a run. */
  public List<RuleView> views(List<Rule.Alerting> rules) {
    Map<Naming, List<Rule.Alerting>> byNaming = new LinkedHashMap<>();
    rules.forEach(
        each -> byNaming.computeIfAbsent(of(each).naming(), key -> new ArrayList<>()).add(each));
    List<RuleView> views = new ArrayList<>();
    byNaming.forEach(
        (naming, own) -> {
          BitSet needed = new BitSet();
          own.forEach(each -> needed.or(of(each).trace().rules()));
          views.add(new RuleView(naming, own, tracer(own.get(0)).groups(needed)));
        });
    return views;
  }
}
