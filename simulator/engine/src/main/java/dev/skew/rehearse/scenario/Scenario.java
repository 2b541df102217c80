package dev.skew.rehearse.scenario;

import dev.skew.kernel.Checks;
import dev.skew.kernel.Seed;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.nemesis.PlannedEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All inputs of a run except its seed.
 *
 * @param name the name, as shown in reports and lists
 * @param teaches a one-line takeaway; may be empty
 * @param start the wall-clock time at virtual time 0
 * @param duration the run's length in virtual time
 * @param timeline the faults and actions that have a fixed time, in file order
 * @param remedies the auto-remediations
 * @param expect the expectations that the run must meet
 * @param drill the drill settings; empty if it is not a drill
 * @param model the version of the simulation model that runs it
 * @param monitoring the Prometheus configuration
 * @param baseline weekly rates of routine events, where they differ from the defaults
 * @param history how much healthy history the monitoring system has at the start
 * @param assumptions what the scenario takes for granted, as sentences; they do not affect a run
 * @param replay what it reproduces of an incident; empty if it does not say
 * @param story the timeline as steps, also those that wait; empty if it only has timed commands
 * @param teamRules the team's rules, if a step or a remedy waits for one of them
 */
public record Scenario(
    String name,
    String description,
    String teaches,
    Instant start,
    Duration duration,
    Topology topology,
    Machinery machinery,
    List<Workload> workloads,
    List<TimelineEntry> timeline,
    List<Remedy> remedies,
    List<Expectation> expect,
    Optional<DrillPart> drill,
    Model model,
    MonitoringProfile monitoring,
    Map<String, Double> baseline,
    Duration history,
    List<String> assumptions,
    Optional<Replayed> replay,
    Story story,
    List<RuleGroup> teamRules) {

  /** The longest run. */
  static final Duration MAX_DURATION = Duration.ofDays(31);

  /** The {@link #start} of a file that gives none. */
  public static final Instant DEFAULT_START = Instant.parse("2026-01-01T00:00:00Z");

  /** The longest {@link #history}. */
  public static final Duration MAX_HISTORY = Duration.ofDays(30);

  /** The most {@link #assumptions} in a file. */
  public static final int MAX_ASSUMPTIONS = 50;

  /** The most characters of one of them. */
  public static final int MAX_ASSUMPTION_LENGTH = 500;

  public Scenario {
    machinery = machinery.withFormerDefaults(model);
    assumptions = List.copyOf(assumptions);
    workloads = List.copyOf(workloads);
    timeline = List.copyOf(timeline);
    remedies = List.copyOf(remedies);
    expect = List.copyOf(expect);
    teamRules = List.copyOf(teamRules);
    baseline = Collections.unmodifiableMap(new TreeMap<>(baseline));
    Checks.check(
        story.isEmpty() || story.timeline().equals(timeline),
        "the timeline is not that of the story");
    if (history.isNegative() || history.compareTo(MAX_HISTORY) > 0) {
      throw new IllegalArgumentException("history must be between 0 and 30 days, got " + history);
    }
  }

  /** A scenario that is not the replay of an incident. */
  public Scenario(
      String name,
      String description,
      String teaches,
      Instant start,
      Duration duration,
      Topology topology,
      Machinery machinery,
      List<Workload> workloads,
      List<TimelineEntry> timeline,
      List<Remedy> remedies,
      List<Expectation> expect,
      Optional<DrillPart> drill,
      Model model,
      MonitoringProfile monitoring,
      Map<String, Double> baseline,
      Duration history,
      List<String> assumptions) {
    this(
        name,
        description,
        teaches,
        start,
        duration,
        topology,
        machinery,
        workloads,
        timeline,
        remedies,
        expect,
        drill,
        model,
        monitoring,
        baseline,
        history,
        assumptions,
        Optional.empty(),
        Story.NONE,
        List.of());
  }

  /** A scenario without assumptions. */
  public Scenario(
      String name,
      String description,
      String teaches,
      Instant start,
      Duration duration,
      Topology topology,
      Machinery machinery,
      List<Workload> workloads,
      List<TimelineEntry> timeline,
      List<Remedy> remedies,
      List<Expectation> expect,
      Optional<DrillPart> drill,
      Model model,
      MonitoringProfile monitoring,
      Map<String, Double> baseline,
      Duration history) {
    this(
        name,
        description,
        teaches,
        start,
        duration,
        topology,
        machinery,
        workloads,
        timeline,
        remedies,
        expect,
        drill,
        model,
        monitoring,
        baseline,
        history,
        List.of());
  }

  /** A scenario without history. */
  public Scenario(
      String name,
      String description,
      String teaches,
      Instant start,
      Duration duration,
      Topology topology,
      Machinery machinery,
      List<Workload> workloads,
      List<TimelineEntry> timeline,
      List<Remedy> remedies,
      List<Expectation> expect,
      Optional<DrillPart> drill,
      Model model,
      MonitoringProfile monitoring,
      Map<String, Double> baseline) {
    this(
        name,
        description,
        teaches,
        start,
        duration,
        topology,
        machinery,
        workloads,
        timeline,
        remedies,
        expect,
        drill,
        model,
        monitoring,
        baseline,
        Duration.ZERO);
  }

  /** A scenario of the default model. */
  public Scenario(
      String name,
      String description,
      String teaches,
      Instant start,
      Duration duration,
      Topology topology,
      Machinery machinery,
      List<Workload> workloads,
      List<TimelineEntry> timeline,
      List<Remedy> remedies,
      List<Expectation> expect,
      Optional<DrillPart> drill) {
    this(
        name,
        description,
        teaches,
        start,
        duration,
        topology,
        machinery,
        workloads,
        timeline,
        remedies,
        expect,
        drill,
        Model.DEFAULT,
        MonitoringProfile.DEFAULT,
        Map.of());
  }

  /**
   * A copy with the same trace at a lower cost, for callers that ignore the verdict. Expectations
   * of invariants remain, because they decide whether a violation stops the run.
   */
  public Scenario withoutMeasuredExpectations() {
    List<Expectation> invariants =
        expect.stream()
            .filter(each -> each.probe() instanceof Expectation.Probe.OfInvariant)
            .toList();
    return withExpect(invariants);
  }

  /** The cause that a seed selects; empty if the timeline has no alternatives. */
  public Optional<String> cause(long seed) {
    return PlannedEntry.cause(timeline, new Seed(seed));
  }

  /**
   * The drill's debrief for a seed, as paragraphs: that of its cause, the general one and the
   * assumptions.
   */
  public List<String> debrief(long seed) {
    return Stream.concat(
            drill.stream().flatMap(part -> part.debriefOf(cause(seed).orElse("")).stream()),
            Assumptions.paragraph(assumptions).stream())
        .toList();
  }

  /** Whether it is a course drill with decoys, unrelated warnings, harmless deploys and history. */
  public boolean hasNoise() {
    return model.hidesCauses()
        && drill.filter(part -> part.level().isPresent() && part.noise()).isPresent();
  }

  /** Whether its services are more than a call graph: they have endpoints, kinds or runtimes. */
  public boolean hasApplication() {
    return !machinery.services().application().components().isEmpty();
  }

  /** Whether its drill withholds the dashboards of consistency and clocks from on-call. */
  public boolean withholdsDashboards() {
    return ModelFeature.TEAM_DASHBOARDS.isIn(model) && hasApplication();
  }

  /** The commands of its timeline, also those that wait. */
  public List<TimelineEntry> commands() {
    return story.isEmpty() ? timeline : story.commands();
  }

  /** Its own expectations, and those of its steps. */
  public List<Expectation> allExpectations() {
    Stream<Expectation> ofSteps = story.steps().stream().flatMap(each -> each.expect().stream());
    return Stream.concat(expect.stream(), ofSteps).toList();
  }

  public Scenario withExpect(List<Expectation> other) {
    return new ScenarioCopy(this).expect(other).build();
  }

  /** A copy with another monitoring profile. */
  public Scenario withMonitoring(MonitoringProfile other) {
    return new ScenarioCopy(this).monitoring(other).build();
  }

  /** A copy with another timeline, and without a story. */
  public Scenario withTimeline(List<TimelineEntry> other) {
    return new ScenarioCopy(this).timeline(other).build();
  }

  /** A copy with another story, and so with its timeline. */
  public Scenario withStory(Story other) {
    return new ScenarioCopy(this).story(other).build();
  }

  /** A copy with another length of history. It has the same trace, unless a step waits for it. */
  public Scenario withHistory(Duration other) {
    return new ScenarioCopy(this).history(other).build();
  }

  /**
   * The routing of runs that have no Alertmanager configuration. A drill that lists its pages gets
   * them promptly: the default group wait would use up a quarter of the time for gold detection.
   */
  public Routing routing() {
    return drill
        .filter(part -> !part.pages().isEmpty())
        .map(
            part -> part.warnings().isEmpty() ? Routing.prompt() : Routing.promptOnly(part.pages()))
        .orElseGet(model::routing);
  }

  /** The built-in rules of the model, adapted to the monitoring profile. */
  public List<RuleGroup> builtInRules() {
    if (monitoring.equals(MonitoringProfile.DEFAULT)) {
      return model.rules();
    }
    return model.parseRules(new BuiltInQueries(this)::adapt, monitoring.dialect());
  }

  /** The target of a workload; null for the null name, which means all workloads. */
  public Workload.@Nullable Target targetOf(@Nullable String workload) {
    return workload(workload).map(Workload::target).orElse(null);
  }

  public Optional<Workload> workload(@Nullable String workloadName) {
    return workloads.stream().filter(each -> each.name().equals(workloadName)).findFirst();
  }

  /**
   * The settings of the nodes, clocks, links and systems.
   *
   * @param sections the settings of systems, at most one of each class
   */
  public record Machinery(
      ClockSettings clocks,
      LinkSettings links,
      NodeSettings nodes,
      RetentionSettings retention,
      List<Object> sections) {

    public Machinery {
      sections = List.copyOf(sections);
    }

    /** Creates the machinery with the retention and hosts of the default model. */
    public Machinery(
        ConsensusSettings consensus,
        StoreSettings store,
        ReplicationSettings replication,
        ClockSettings clocks,
        LinkSettings links,
        NodeSettings nodes,
        CallGraph services) {
      this(
          clocks,
          links,
          nodes,
          Model.DEFAULT.machinery().retention(),
          withDefaults(List.of(consensus, store, replication, services)));
    }

    /** All sections in the order in which a file is read, so that equal settings are equal. */
    private static List<Object> withDefaults(List<Object> given) {
      return Section.all().stream()
          .<Object>map(Section::defaults)
          .map(
              usual ->
                  given.stream().filter(usual.getClass()::isInstance).findFirst().orElse(usual))
          .toList();
    }

    /** Adds the missing sections that have other defaults in a model than in the default model. */
    private Machinery withFormerDefaults(Model model) {
      List<Object> completed = new ArrayList<>(sections);
      for (SystemSchema system : SystemSchema.all()) {
        system
            .formerDefaults(model)
            .filter(former -> sections.stream().noneMatch(former.getClass()::isInstance))
            .ifPresent(completed::add);
      }
      return new Machinery(clocks, links, nodes, retention, completed);
    }

    /** The settings of a system: those listed here, or else the defaults of its {@link Section}. */
    public <T> T section(Class<T> type) {
      for (Object each : sections) {
        if (type.isInstance(each)) {
          return type.cast(each);
        }
      }
      return Section.all().stream()
          .map(Section::defaults)
          .filter(type::isInstance)
          .map(type::cast)
          .findFirst()
          .orElseThrow();
    }

    public ConsensusSettings consensus() {
      return section(ConsensusSettings.class);
    }

    public StoreSettings store() {
      return section(StoreSettings.class);
    }

    public ReplicationSettings replication() {
      return section(ReplicationSettings.class);
    }

    public CallGraph services() {
      return section(CallGraph.class);
    }
  }
}
