package dev.skew.incidents.analysis;

import static dev.skew.incidents.change.UntestableItemException.refuseIf;

import dev.skew.incidents.change.ActionItem;
import dev.skew.incidents.change.AlertingChange;
import dev.skew.incidents.document.Documents;
import dev.skew.incidents.verdict.ImpactComparison;
import dev.skew.incidents.verdict.MeanFigures;
import dev.skew.incidents.verdict.PageComparison;
import dev.skew.incidents.verdict.RunFigures;
import dev.skew.incidents.verdict.SeedDifference;
import dev.skew.incidents.verdict.StepComparison;
import dev.skew.rehearse.incident.ImpactRecorder;
import dev.skew.rehearse.scenario.StepRole;
import dev.skew.rehearse.scenario.Story;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.rehearse.simulation.StepResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Runs action items with as many seeds as their verdicts need. All share the runs as it happened.
 */
final class ItemTrials {
  private static final String KEPT_RESPONSES =
      "What a response waits for comes later or never, so the responses are assumed to keep their times.";

  private final ItemReplay replay;
  private final long firstSeed;
  private final SimulationRunner runner;
  private final long impactNanos;
  private final Optional<Double> recordedPage;
  private final boolean acceptsBuiltInRules;
  private final List<String> failures;
  private final List<String> consequences;
  private final List<RunFigures> base = new ArrayList<>();

  /** The figures of one run, and why it says nothing about pages, if so. */
  private record Trial(RunFigures figures, Optional<String> unexercised) {}

  /**
   * Starts from the first run as it happened.
   *
   * @param recordedPage the time of the recorded page, in seconds after the first fault
   * @param acceptsBuiltInRules whether the user has chosen them to compare a new alert with
   * @param consequences the names of the steps that are known to come from the faults
   */
  ItemTrials(
      ItemRun first,
      Optional<Double> recordedPage,
      boolean acceptsBuiltInRules,
      List<String> consequences,
      SimulationRunner runner) {
    this.acceptsBuiltInRules = acceptsBuiltInRules || !first.replay().pageAlerts().isEmpty();
    this.consequences = consequences;
    this.replay = first.replay();
    this.firstSeed = first.run().report().seed();
    this.runner = runner;
    this.impactNanos =
        first
            .run()
            .impact()
            .observed()
            .filter(
                any -> first.requests().incident().affected() > ImpactComparison.TOO_FEW_AFFECTED)
            .map(ImpactRecorder.Observed::startNanos)
            .orElse(replay.faultNanos());
    double lead = Documents.seconds(impactNanos - replay.faultNanos());
    this.recordedPage = recordedPage.map(delay -> delay - lead);
    this.failures = first.run().warnings();
    base.add(first.figures(impactNanos, this::isTeamsAlert));
  }

  /** If a story waits for a built-in alert, the team is taken to have had only that one. */
  private boolean isTeamsAlert(String name) {
    return replay.pageAlerts().isEmpty() || replay.pageAlerts().contains(name);
  }

  ItemOutcome asItHappened() {
    return ItemOutcome.asItHappened(new MeanFigures(base).ofUsualSeeds(), recordedPage);
  }

  private List<RunFigures> base(int seeds) {
    while (base.size() < seeds) {
      ItemRun run = ItemRun.of(replay, replay.asItHappened(), firstSeed + base.size(), runner);
      base.add(run.requireTested().figures(impactNanos, this::isTeamsAlert));
    }
    return List.copyOf(base.subList(0, seeds));
  }

  /** Throws an {@link UntestableItemException} if the replay cannot test the item. */
  ItemResult test(ActionItem item) {
    return complete(variant(item), new TreeMap<>());
  }

  /** Tests an item as {@link #test} does, but gives up after one seed if that shows no gain. */
  ItemResult screen(ActionItem item) {
    ItemVariant variant = variant(item);
    // Not every seed loses writes, and only one that does can show that they are saved.
    List<RunFigures> candidates = base(SeedDifference.MIN_SEEDS);
    int index =
        candidates.indexOf(
            Collections.max(candidates, Comparator.comparingLong(RunFigures::lostWrites)));
    Trial trial = run(variant, index);
    ItemResult first = compare(variant, List.of(candidates.get(index)), List.of(trial));
    return first.impact().isPromising()
            || variant.changesPaging()
            || first.steps().verdict().isPresent()
        ? complete(variant, new TreeMap<>(Map.of(index, trial)))
        : first;
  }

  private ItemVariant variant(ActionItem item) {
    ItemVariant variant = replay.with(item);
    refuseIf(
        variant.changesNothing(),
        "the replayed system already has this; if the real one did not, correct the scenario");
    refuseIf(!failures.isEmpty(), String.join("; ", failures));
    return variant;
  }

  private ItemResult complete(ItemVariant variant, SortedMap<Integer, Trial> trials) {
    ItemResult result = withSeeds(SeedDifference.MIN_SEEDS, variant, trials);
    return result.needsMoreSeeds() ? withSeeds(SeedDifference.MAX_SEEDS, variant, trials) : result;
  }

  private ItemResult withSeeds(int seeds, ItemVariant variant, SortedMap<Integer, Trial> trials) {
    for (int i = 0; i < seeds; i++) {
      trials.computeIfAbsent(i, index -> run(variant, index));
    }
    return compare(variant, base(seeds), List.copyOf(trials.values()));
  }

  private Trial run(ItemVariant variant, int index) {
    ItemRun run = ItemRun.of(replay, variant, firstSeed + index, runner);
    List<StepResult> before = base(index + 1).get(index).steps();
    boolean keepsTimes = run.delaysResponse(before);
    if (keepsTimes) {
      // The responders would have noticed in another way, so the item keeps their times.
      Story story =
          PinnedSteps.of(
              variant.scenario().story(), before, step -> step.role() == StepRole.RESPONSE);
      run = ItemRun.of(replay, variant.with(story), firstSeed + index, runner);
    }
    run.requireTested();

    // The team did not have the built-in rules that run beside a new alert.
    Predicate<String> counts =
        name ->
            AlertingChange.NewAlert.isNew(name)
                || variant.item().has(AlertingChange.EditedRules.class)
                || (!replacesBuiltInRules(variant.item()) && isTeamsAlert(name));
    RunFigures figures = run.figures(impactNanos, counts);
    return new Trial(keepsTimes ? figures.withNote(KEPT_RESPONSES) : figures, run.unexercised());
  }

  private boolean replacesBuiltInRules(ActionItem item) {
    return item.changesRules() && !replay.hasOwnRules() && !acceptsBuiltInRules;
  }

  private ItemResult compare(ItemVariant variant, List<RunFigures> before, List<Trial> trials) {
    List<RunFigures> after = trials.stream().map(Trial::figures).toList();
    MeanFigures happened = new MeanFigures(before);
    // A change to the system that sets off a simulated rule says nothing about the recorded page.
    boolean usesRecord =
        replacesBuiltInRules(variant.item())
            || (variant.changesPaging() && happened.pageDelay().isEmpty());
    PageComparison pages =
        new PageComparison(
            happened, new MeanFigures(after), usesRecord ? recordedPage : Optional.empty());
    boolean lacksReference = replacesBuiltInRules(variant.item()) && recordedPage.isEmpty();
    return new ItemResult(
        variant,
        new ImpactComparison(before, after),
        pages,
        StepComparison.of(before, after, consequences),
        lacksReference,
        trials.stream().flatMap(each -> each.unexercised().stream()).findFirst(),
        replay.hasGrowingFault());
  }

  /** Says where the pages come from if the team gave no rules. */
  Optional<String> noteOnPages(List<ActionItem> items) {
    if (replay.hasOwnRules()
        || acceptsBuiltInRules
        || items.stream().noneMatch(ActionItem::changesRules)) {
      return Optional.empty();
    }
    return Optional.of(
        recordedPage
            .map(
                delay ->
                    "You gave no rules, so a new alert is compared with the recorded page, "
                        + MeanFigures.when(delay)
                        + ". Other pages come from the built-in rules.")
            .orElse(
                "There are neither rules of yours nor a recorded page, so a new alert is compared with the built-in rules."));
  }
}
