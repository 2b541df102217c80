package dev.skew.rehearse.incident.draft;

import dev.skew.kernel.text.Problem;
import dev.skew.rehearse.incident.RecordedImpact;
import dev.skew.rehearse.incident.ReplayBasis;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.draft.SystemTerms.Setting;
import dev.skew.rehearse.incident.impact.Fact;
import dev.skew.rehearse.incident.impact.FactSummary;
import dev.skew.rehearse.incident.impact.Impact;
import dev.skew.rehearse.incident.impact.ImpactAnswers;
import dev.skew.rehearse.incident.impact.Topic;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.training.review.EntryKind;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A scenario drafted from an incident timeline. It is immutable, and its YAML is always valid: a
 * suggestion that the scenario cannot run becomes an annotation.
 */
public final class Draft {

  private static final Pattern ENTRY_PATH = Pattern.compile("timeline\\[(\\d+)].*");

  /** The origin of a row's command. */
  public enum Origin {
    /** The row's {@code fault} field. */
    GIVEN,
    SUGGESTED,
    /** Confirmed, changed or removed by the user. */
    CONFIRMED,
    /** The metrics confirm the row, and give its time and size. */
    METRICS
  }

  /**
   * The result for one row.
   *
   * @param row its index in the timeline
   * @param command empty for an annotation; {@code end row-3} for a recovery. Several are joined by
   *     semicolons.
   * @param reason the assumptions, or why there is no command; can be empty
   * @param isAction whether it is a responder's action
   */
  public record Step(int row, String command, Origin origin, String reason, boolean isAction) {}

  /**
   * A fault of the catalog that can be named as the cause.
   *
   * @param description the description, at the size that the catalog gives it
   * @param others its names on other components
   */
  public record Proposal(String name, String description, String component, List<String> others) {}

  private final DraftInputs inputs;
  private final DraftPlan plan;
  private final String yaml;
  private final Scenario scenario;

  private Draft(DraftInputs inputs, DraftPlan plan, String yaml, Scenario scenario) {
    this.inputs = inputs;
    this.plan = plan;
    this.yaml = yaml;
    this.scenario = scenario;
  }

  public static Draft of(Timeline timeline) {
    return build(DraftInputs.of(timeline));
  }

  /** The ID of the timeline entry for a row's first command. */
  public static String entryId(int row) {
    return Commands.id(row, 0);
  }

  /** The ID of the timeline entry for a finding that no row describes. */
  public static String findingId(int index) {
    return "metrics-" + (index + 1);
  }

  /**
   * The virtual time of a timeline's offset 0 in a scenario that was drafted from it, or whose
   * start puts the run at its time; 0 in any other.
   */
  public static long incidentStartNanos(Timeline timeline, Scenario scenario) {
    Map<String, Long> entries = new HashMap<>();
    scenario.timeline().forEach(entry -> entries.put(entry.id(), entry.window().from().toNanos()));
    OptionalLong byEntry =
        IntStream.range(0, timeline.rows().size())
            .filter(row -> entries.containsKey(entryId(row)))
            .mapToLong(
                row ->
                    entries.getOrDefault(entryId(row), 0L) - timeline.rows().get(row).offsetNanos())
            .findFirst();
    boolean isDraft = DraftedScenario.isDraft(scenario);
    boolean isDated = !scenario.start().equals(Scenario.DEFAULT_START);
    Duration maxLead = isDated ? Duration.ofDays(366) : scenario.duration();
    return timeline
        .start()
        .map(start -> Duration.between(scenario.start(), start))
        .filter(
            lead ->
                isDraft
                    ? lead.abs().compareTo(maxLead) <= 0
                    : isDated && overlaps(timeline, lead, scenario))
        .map(Duration::toNanos)
        .orElse(byEntry.orElse(0));
  }

  /** Whether any part of a timeline lies within a run that starts some time before it. */
  private static boolean overlaps(Timeline timeline, Duration lead, Scenario scenario) {
    Duration first = lead.plusNanos(timeline.rows().get(0).offsetNanos());
    Duration last = lead.plusNanos(timeline.rows().get(timeline.rows().size() - 1).offsetNanos());
    return !last.isNegative() && first.compareTo(scenario.duration()) < 0;
  }

  /** The entries that are not part of an incident: benign ones, and the setup of a draft. */
  public static List<TimelineEntry> routineEntries(Scenario scenario) {
    boolean isDraft = DraftedScenario.isDraft(scenario);
    return scenario.timeline().stream()
        .filter(entry -> entry.benign() || (isDraft && isSetup(entry)))
        .toList();
  }

  /** A transfer of leadership that comes from neither a row nor a finding. */
  private static boolean isSetup(TimelineEntry entry) {
    String command = FaultGrammar.render(entry.script());
    return entry.id().isEmpty()
        && SystemTerms.all().stream()
            .filter(system -> system.has(Setting.LEADER))
            .anyMatch(system -> command.startsWith(system.text(Setting.LEADER)));
  }

  /** Any text is accepted, and reduced to a scenario name. */
  public Draft named(String name) {
    return build(inputs.named(name));
  }

  /**
   * Confirms, changes or, with an empty command, removes the commands of rows.
   *
   * @throws IllegalArgumentException if a command is invalid or the scenario cannot run it
   */
  public Draft withCommands(Map<Integer, String> commands) {
    return build(inputs.withCommands(commands, plan.decisions()));
  }

  /**
   * The same incident with faster responders. No action moves before the fault that precedes it.
   */
  public Draft shiftActions(Duration sooner) {
    if (sooner.isNegative() || sooner.toDays() > 31) {
      throw new IllegalArgumentException("the shift must be between 0s and 31d");
    }
    return build(inputs.shifted(sooner));
  }

  /**
   * Takes the cluster and its load from metrics. A finding replaces the suggestion of the row that
   * describes it; the other findings become entries of their own.
   *
   * @param findings the findings of the analysis, or fitted ones
   */
  public Draft withMetrics(Analysis analysis, List<Finding> findings) {
    return withMetrics(analysis, findings, Map.of());
  }

  /**
   * Takes the cluster and its load from metrics, and replaces the commands of findings that no row
   * describes, by index. Empty removes one.
   */
  public Draft withMetrics(
      Analysis analysis, List<Finding> findings, Map<Integer, String> commands) {
    return build(inputs.with(AlignedMetrics.of(analysis, findings, commands, inputs.timeline())));
  }

  private static Draft build(DraftInputs inputs) {
    Planner planner = new Planner(inputs);
    while (true) {
      DraftPlan plan = planner.plan();
      ScenarioText.Written text = ScenarioText.of(plan);
      String yaml = text.yaml();
      try {
        return new Draft(inputs, plan, yaml, ScenarioReader.read(inputs.name() + ".yaml", yaml));
      } catch (ScenarioException e) {
        e.problems().forEach(problem -> reject(problem, text, plan, planner));
      }
    }
  }

  private static void reject(
      Problem problem, ScenarioText.Written text, DraftPlan plan, Planner planner) {
    Matcher path = ENTRY_PATH.matcher(problem.path());
    DraftEntry entry =
        path.matches() ? text.timeline().get(Integer.parseInt(path.group(1))).orElse(null) : null;
    if (entry == null) {
      throw new IllegalArgumentException(
          "cannot draft a scenario: " + problem.path() + ": " + problem.message());
    }
    if (entry.row() < 0 || entry.isOfImpact()) {
      throw new IllegalArgumentException(
          "cannot run `%s`: %s".formatted(entry.command(), problem.message()));
    }
    if (plan.decisions().get(entry.row()).origin() == Origin.CONFIRMED) {
      throw new IllegalArgumentException(problem.message());
    }
    planner.reject(entry.row(), problem.message());
  }

  /**
   * Replaces facts of the impact with the user's answers. If they name a fault of the catalog, the
   * metrics give the facts that they leave out.
   *
   * @throws IllegalArgumentException if an answer is invalid; the message starts with its topic
   */
  public Draft withAnswers(Map<Topic, String> answers) {
    if (answers.isEmpty()) {
      return this;
    }
    if (!ImpactAnswers.namesCatalogFault(answers)) {
      return build(inputs.answered(answers));
    }

    // The service selects the series, and an answer such as a length counts from the measured
    // start.
    Map<Topic, String> service = new EnumMap<>(answers);
    service.keySet().retainAll(Set.of(Topic.AFFECTED));
    return build(inputs.answered(service).measured().answered(answers));
  }

  /** The draft on which causes are tried. Its metrics, if any, give the facts of the impact. */
  public Draft withMeasuredImpact() {
    return inputs.metrics() == null ? this : build(inputs.measured());
  }

  /** Whether the metrics give the system and the faults, which they do unless a cause is named. */
  public boolean replaysFindings() {
    return inputs.metrics() != null && impact().chain().isEmpty();
  }

  /** What the scenario takes from the record, and what it leaves to the simulation. */
  public ReplayBasis basis() {
    return new DraftBasis(plan, scenario).describe();
  }

  /** The {@link #basis} of a given scenario; empty unless that is this draft under any name. */
  public Optional<ReplayBasis> basisOf(Scenario given) {
    boolean isSame =
        scenario.timeline().equals(given.timeline())
            && withoutSteps(named(given.name()).scenario).equals(withoutSteps(given));
    return isSame ? Optional.of(basis()) : Optional.empty();
  }

  /** The drafts of earlier releases have the same commands, but no steps. */
  private static Scenario withoutSteps(Scenario scenario) {
    boolean waits = !scenario.commands().equals(scenario.timeline());
    return waits ? scenario : scenario.withTimeline(scenario.timeline());
  }

  /**
   * Replays the incident on the system and workloads of the user's scenario.
   *
   * @param text a scenario without a {@code base}
   * @throws IllegalArgumentException if the scenario is invalid
   */
  public Draft on(String file, String text) {
    return build(inputs.on(TeamScenario.read(file, text)));
  }

  /** The scenario that was given to {@link #on}. */
  public Optional<Scenario> ownScenario() {
    return Optional.ofNullable(inputs.team()).map(TeamScenario::scenario);
  }

  /** The impact that the run must reproduce. */
  public Impact impact() {
    return plan.impact().impact();
  }

  /** One summary for each topic. */
  public List<FactSummary> facts() {
    return FactSummary.of(impact(), inputs.timeline());
  }

  public ReplayKind kind() {
    return plan.impact().kind();
  }

  public List<FactSummary> questions() {
    return facts().stream().filter(fact -> fact.isOpen() && isNeeded(fact)).toList();
  }

  /** If rows give the fault, a missing fact matters only for checking an impact on users. */
  private boolean isNeeded(FactSummary fact) {
    if (kind() == ReplayKind.NONE || plan.impact().entry().isPresent()) {
      return true;
    }
    if (replaysFindings()) {
      return false;
    }
    boolean isChecked =
        impact().severity().isPresent()
            && List.of(Topic.AFFECTED, Topic.START, Topic.END).contains(fact.topic());
    return isChecked || fact.status() == FactSummary.Status.DOUBTFUL;
  }

  /** The faults that can be named as the cause, the likeliest first; none without services. */
  public List<Proposal> causes() {
    TeamScenario team = inputs.team();
    if (team != null && team.front().isEmpty()) {
      return List.of();
    }
    Impact impact = replaysFindings() ? inputs.measured().impact() : impact();
    Optional<String> affected = impact.affected().map(Fact::value);
    String service =
        (team == null
                ? affected.filter(ApplicationText::isAvailableInFull)
                : affected.flatMap(team::serviceCalled).or(team::front))
            .orElse(ApplicationText.DEFAULT_FRONT);
    return Mechanisms.ranked(
        inputs.causes(service),
        inputs.timeline().evidence(EntryKind.CAUSE, EntryKind.COMPLICATION));
  }

  /** The fault of the cause that hurts the users; empty if rows or metrics give the fault. */
  public Optional<Mechanism> mechanism() {
    return plan.impact().causes().stream().reduce((first, last) -> last);
  }

  /** A similar cause, from which the drafted system does not recover by itself. */
  public Optional<String> causeWithoutRecovery() {
    return plan.impact()
        .system()
        .filter(any -> !plan.impact().hasWeakness())
        .flatMap(CauseSystem::causeWithoutRecovery)
        .filter(other -> !other.equals(mechanism().orElseThrow().name()));
  }

  /** Says that the record calls a response ineffective which would end the cause. */
  public Optional<String> conflict() {
    return plan.impact().conflict(inputs.timeline());
  }

  /** The command that replays the impact; empty if rows or metrics give the fault. */
  public Optional<String> impactCommand() {
    return plan.impact().entry().map(DraftEntry::command);
  }

  /** The rows that contradict the state which earlier rows imply. */
  public List<String> contradictions() {
    return DraftAssumptions.contradictions(plan.decisions());
  }

  /** The impact in virtual time; empty if its start is unknown. */
  public Optional<RecordedImpact> recorded() {
    return recorded(plan.window()::virtualNanos);
  }

  /** The impact in another run, which maps the offsets of rows to virtual time in its own way. */
  public Optional<RecordedImpact> recorded(LongUnaryOperator toVirtualNanos) {
    return plan.impact().recorded(toVirtualNanos);
  }

  /** One step for each row of the timeline. */
  public List<Step> steps() {
    return IntStream.range(0, plan.rows().size()).mapToObj(this::step).toList();
  }

  private Step step(int row) {
    RowDecision decision = plan.decisions().get(row);
    return new Step(
        row, decision.command(), decision.origin(), decision.reason(), decision.isAction());
  }

  public String yaml() {
    return yaml;
  }

  public Scenario scenario() {
    return scenario;
  }

  /** The virtual time of a row. It can be outside the run. */
  public long virtualNanos(int row) {
    return plan.window().virtualNanos(plan.rows().get(row).offsetNanos());
  }

  /** The faults and actions that only the metrics show, as commands. */
  public List<String> commandsWithoutRow() {
    return plan.entries().stream()
        .filter(entry -> entry.row() < 0 && !entry.isOfImpact())
        .map(DraftEntry::command)
        .toList();
  }

  /** What the draft rests on and nobody has confirmed. */
  public List<String> warnings() {
    return plan.assumptions();
  }

  public boolean hasFaults() {
    return !DrillText.faults(plan).isEmpty();
  }

  /** Whether {@link #shiftActions} has anything to move. */
  public boolean hasActions() {
    return plan.entries().stream()
        .anyMatch(each -> each.part().isAction() || (each.end() != null && each.end().isAction()));
  }

  /**
   * A drill with the first five distinct faults, at most two minutes apart. They last until they
   * are repaired, and the text shown to the trainee does not name them.
   *
   * @throws IllegalArgumentException if the draft has no fault, or has a {@link #conflict}
   */
  public String drillYaml() {
    if (conflict().isPresent()) {
      throw new IllegalArgumentException(
          conflict().get() + " A drill would reward it; name another cause.");
    }
    return DrillText.of(plan);
  }
}
