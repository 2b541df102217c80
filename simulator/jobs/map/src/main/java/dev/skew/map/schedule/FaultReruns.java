package dev.skew.map.schedule;

import dev.skew.map.coverage.Components;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FailureReader;
import dev.skew.map.coverage.FaultRun;
import dev.skew.map.coverage.Harm;
import dev.skew.map.plan.SystemPlanner;
import dev.skew.map.plan.SystemVariants;
import dev.skew.map.trial.RaisedAlert;
import dev.skew.map.trial.Strains;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.map.trial.TuningTrial;
import dev.skew.observe.alert.Rule;
import dev.skew.rehearse.assume.Alternative;
import dev.skew.rehearse.assume.Aspect;
import dev.skew.rehearse.assume.SettingName;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.meter.Signal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reruns one fault under the alternatives that lie on its path.
 *
 * <ol>
 *   <li>Each group of alternatives runs as a whole.
 *   <li>If that changes the result, its members run alone, to find those that matter.
 *   <li>Other timeouts strain other parts of the system, so the alternatives there run on top of
 *       them.
 * </ol>
 */
final class FaultReruns {
  /** The members of a larger group are named together. */
  private static final int MAX_NARROWED = 4;

  /**
   * The runs of one variant.
   *
   * @param applied all of its alternatives, including those that the fault did not meet
   * @param strains the strains of its first run, and of any variant that it builds on
   */
  private record Tried(List<Alternative> applied, List<FaultRun> runs, Strains strains) {
    Tried after(Tried earlier) {
      return new Tried(applied, runs, strains.plus(earlier.strains));
    }
  }

  private final SystemPlanner planner;
  private final SystemVariants variants;
  private final MapMethod method;
  private final Map<TrialOutcome.Key, TrialOutcome> idle;
  private final TuningTrial trial;
  private final FaultRun first;
  private final ApplicableFault fault;
  private final FaultPath path;
  private final List<List<Alternative>> groups;

  /** Takes the trial of the first seed, and its outcome under the assumed settings. */
  FaultReruns(
      SystemPlanner planner,
      SystemVariants variants,
      MapMethod method,
      Map<TrialOutcome.Key, TrialOutcome> idle,
      TuningTrial trial,
      TrialOutcome outcome) {
    this.planner = planner;
    this.variants = variants;
    this.method = method;
    this.idle = idle;
    this.trial = trial;
    this.first = new FaultRun(outcome);
    this.fault = planner.faults().named(trial.label());
    boolean breaksName = trial.fault().orElseThrow().kind().equals(FaultClass.DNS);
    this.path =
        new FaultPath(
            variants.graph(),
            outcome.strains(),
            Optional.of(fault.component()).filter(any -> breaksName));
    this.groups = groupsThatMatter();
  }

  TuningTrial trial() {
    return trial;
  }

  /** The fewest runs that it takes. Their results can call for more. */
  int fewestRuns() {
    return groups.size();
  }

  private List<List<Alternative>> groupsThatMatter() {
    Components components = planner.components();
    boolean hasResult =
        first.isValid()
            && !components.isAdded(fault.component())
            && !components.isUnreached(fault.component());
    return variants.groups().stream()
        .filter(
            group ->
                hasResult && group.stream().anyMatch(each -> path.mayMeet(each) && canMatter(each)))
        .toList();
  }

  /** Returns the first outcome with its reruns. */
  TrialOutcome run() {
    return first.outcome().with(reruns());
  }

  private List<TrialOutcome.Rerun> reruns() {
    List<Tried> all = new ArrayList<>();
    for (List<Alternative> group : groups) {
      List<Tried> own = narrowed(run(group));
      all.addAll(own);
      if (isTimeLimit(group.get(0))) {
        all.addAll(runOnTopOf(own.get(0)));
      }
    }
    return all.stream()
        .filter(each -> isUsable(each) && !met(each).isEmpty())
        .map(
            each ->
                new TrialOutcome.Rerun(
                    met(each), each.runs.stream().map(FaultRun::outcome).toList()))
        .toList();
  }

  private static boolean isTimeLimit(Alternative alternative) {
    return alternative.name().aspect() == Aspect.TIMEOUT
        || alternative.name().aspect() == Aspect.WAIT;
  }

  /**
   * Returns false if the fault pages, and the alternative can only keep the page or end the harm.
   */
  private boolean canMatter(Alternative alternative) {
    SettingName name = alternative.name();
    boolean hitsOneComponent = planner.components().kinds().containsKey(fault.component());
    // The map also reports the size of the harm, and calls a page without any needless.
    boolean mayAddHarm = name.aspect() == Aspect.TTL || first.harm().level() == Harm.Level.NONE;
    if (mayAddHarm || !hitsOneComponent || !pagesWith(alert -> true)) {
      return true;
    }
    boolean keepsResult =
        switch (name.aspect()) {
          case RETRIES -> alternative.assumed().is("0") && path.failsOutright(name);
          case OPTIONAL ->
              alternative.other().is("true") && path.failsQuickly(name) && fault.risk().isEmpty();
          case ABANDONED ->
              pagesWith(page -> signalsOf(page).noneMatch(Signal.REQUEST_DURATION::equals));
          default -> false;
        };
    return !keepsResult && !pagesForCrash();
  }

  /**
   * Whether a crashed server is reported by its own scrapes, which no setting of a caller changes.
   */
  private boolean pagesForCrash() {
    return trial.fault().orElseThrow().kind().equals(FaultClass.CRASH)
        && pagesWith(this::reportsOwnServer);
  }

  private boolean reportsOwnServer(Page page) {
    return signalsOf(page).findAny().isEmpty()
        && planner
            .components()
            .namedIn(page.alert.firing().labels().get("instance"))
            .contains(fault.component());
  }

  private Stream<Signal> signalsOf(Page page) {
    return planner.rules().testable().stream()
        .filter(each -> each.rule().equals(page.rule))
        .flatMap(each -> each.readings().stream())
        .flatMap(each -> each.signal().stream());
  }

  private record Page(Rule.Alerting rule, RaisedAlert alert) {}

  /** Whether each version of the rules sends such a page. */
  private boolean pagesWith(Predicate<Page> test) {
    return planner.rules().versions().entrySet().stream()
        .allMatch(
            version ->
                first.caused(version.getKey(), first.idleAmong(idle)).stream()
                    .filter(RaisedAlert::isPaging)
                    .map(alert -> new Page(version.getValue().alerts().get(alert.rule()), alert))
                    .anyMatch(test));
  }

  /** The members of a group that change the result alone, or else the group. */
  private List<Tried> narrowed(Tried group) {
    List<Alternative> members = met(group);
    if (members.size() < 2 || members.size() > MAX_NARROWED || !flips(group)) {
      return List.of(group);
    }
    List<Tried> alone =
        members.stream().map(each -> run(List.of(each))).filter(this::flips).toList();
    return alone.isEmpty() ? List.of(group) : alone;
  }

  /**
   * First varies the other limits that waiting requests now reach, and then varies how abandoned
   * requests are counted. That matters even if the result has already flipped, because it decides
   * which rule would page.
   */
  private List<Tried> runOnTopOf(Tried limits) {
    if (met(limits).isEmpty()) {
      return List.of();
    }
    List<Tried> all = new ArrayList<>();
    List<Alternative> lifted =
        Stream.of(Aspect.WAIT, Aspect.WORKERS)
            .flatMap(aspect -> groupsOnPathOf(limits, aspect))
            .flatMap(List::stream)
            .filter(each -> !SystemVariants.limitsServer(each))
            .toList();
    if (!lifted.isEmpty() && !flips(limits)) {
      all.add(run(plus(limits.applied, lifted)).after(limits));
    }
    if (!flips(limits)) {
      groupsOnPathOf(limits, Aspect.SCRAPES)
          .forEach(group -> all.add(run(plus(limits.applied, group)).after(limits)));
    }
    groupsOnPathOf(limits, Aspect.ABANDONED)
        .filter(group -> flips(limits) || canMatter(group.get(0)))
        .forEach(group -> all.add(run(plus(plus(limits.applied, lifted), group)).after(limits)));
    return all;
  }

  private Stream<List<Alternative>> groupsOnPathOf(Tried tried, Aspect aspect) {
    FaultPath changed = path.with(tried.strains);
    return variants.groups().stream()
        .filter(
            group ->
                group.stream().anyMatch(each -> each.name().aspect() == aspect)
                    && group.stream().anyMatch(changed::mayMeet));
  }

  private static List<Alternative> plus(List<Alternative> some, List<Alternative> more) {
    return Stream.concat(some.stream(), more.stream()).distinct().toList();
  }

  /** One run without a page makes a gap, but a page or the lack of harm may need a second seed. */
  private Tried run(List<Alternative> applied) {
    TuningTrial varied =
        trial.withVariant(variants.with(applied.stream().map(Alternative::other).toList()));
    List<FaultRun> runs = new ArrayList<>(List.of(run(varied)));
    FaultRun one = runs.get(0);
    if (one.isValid()
        && !failuresOf(runs).stream().allMatch(Failure::isUnpaged)
        && method.needsMoreSeeds(one, one.idleAmong(idle))) {
      runs.add(run(varied.withSeed(trial.seed() + 1)));
    }
    return new Tried(applied, runs, one.outcome().strains());
  }

  private FaultRun run(TuningTrial varied) {
    return new FaultRun(method.run(varied, idle));
  }

  /**
   * The alternatives that came into play, with or without the change. A flip always has some, even
   * if the strains do not show which.
   */
  private List<Alternative> met(Tried tried) {
    FaultPath both = path.with(path.strains().plus(tried.strains()));
    List<Alternative> met = tried.applied.stream().filter(each -> both.meets(each.name())).toList();
    return met.isEmpty() && flips(tried)
        ? tried.applied.stream().filter(both::mayMeet).toList()
        : met;
  }

  private static boolean isUsable(Tried tried) {
    return tried.runs.stream().allMatch(FaultRun::isValid);
  }

  private boolean flips(Tried tried) {
    return isUsable(tried) && !standingsOf(tried.runs).equals(standingsOf(List.of(first)));
  }

  private List<Failure.Standing> standingsOf(List<FaultRun> runs) {
    return failuresOf(runs).stream().map(Failure::standing).toList();
  }

  /** One failure for each version of the rules. */
  private List<Failure> failuresOf(List<FaultRun> runs) {
    List<TrialOutcome> idleRuns = runs.stream().map(each -> each.idleAmong(idle)).toList();
    return planner.rules().versions().entrySet().stream()
        .map(
            version ->
                FailureReader.provisional(
                        planner.components(), idleRuns, version.getKey(), version.getValue())
                    .observed(fault, runs))
        .toList();
  }
}
