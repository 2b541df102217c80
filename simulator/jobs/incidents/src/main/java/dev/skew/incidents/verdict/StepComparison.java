package dev.skew.incidents.verdict;

import dev.skew.rehearse.simulation.StepResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The steps of a story that an action item takes away.
 *
 * @param gone the steps that happen with every seed without the item, and with no seed under it
 * @param consequences the names of the steps that are known to come from the faults
 * @param remaining the names of the consequences that emerge with some seed under the item
 */
public record StepComparison(
    List<StepResult> gone, List<String> consequences, List<String> remaining) {

  public StepComparison {
    gone = List.copyOf(gone);
    consequences = List.copyOf(consequences);
    remaining = List.copyOf(remaining);
  }

  public static StepComparison of(
      List<RunFigures> base, List<RunFigures> changed, List<String> consequences) {
    List<StepResult> gone =
        base.get(0).steps().stream()
            .filter(step -> always(base, step, each -> each.status().isReproduced()))
            .filter(step -> always(changed, step, StepComparison::isAbsent))
            .toList();
    List<String> remaining =
        changed.stream()
            .flatMap(run -> run.steps().stream())
            .filter(step -> step.status().isReproduced() && consequences.contains(step.name()))
            .map(StepResult::name)
            .distinct()
            .toList();
    return new StepComparison(gone, consequences, remaining);
  }

  private static boolean isAbsent(StepResult step) {
    if (step.status() != StepResult.Status.MISSED) {
      return false;
    }
    if (step.command().isEmpty()) {
      // An observation that follows an absent step was not looked for, so it may have happened.
      return step.isReached();
    }
    // A command that ran has happened, even if it no longer has its expected effect.
    return !step.isReached();
  }

  private static boolean always(
      List<RunFigures> runs, StepResult step, Predicate<StepResult> test) {
    return runs.stream()
        .allMatch(
            run ->
                run.steps().stream()
                    .filter(each -> each.name().equals(step.name()))
                    .anyMatch(test));
  }

  /** The verdict for an incident that harms no request; empty if all its consequences remain. */
  public Optional<ItemVerdict> verdict() {
    if (prevented() == 0) {
      return Optional.empty();
    }
    return Optional.of(
        remaining.isEmpty()
            ? new ItemVerdict(ItemVerdict.Effect.PREVENTS, "prevents")
            : new ItemVerdict(ItemVerdict.Effect.REDUCES, "reduces: " + preventedInWords()));
  }

  /**
   * Adds what the steps explain to a verdict on the requests.
   *
   * @param doubt why the replay may be unable to show an effect
   */
  public ItemVerdict qualify(ItemVerdict ofRequests, Optional<String> doubt) {
    if (ofRequests.effect() == ItemVerdict.Effect.NO_EFFECT && prevented() > 0) {
      return new ItemVerdict(
          ofRequests.effect(), "no effect on the requests as a whole, but " + preventedInWords());
    }
    return ofRequests.unless(doubt);
  }

  private long prevented() {
    return gone.stream().map(StepResult::name).filter(consequences::contains).count();
  }

  private String preventedInWords() {
    return "prevents %d of %d consequences".formatted(prevented(), consequences.size());
  }

  public List<String> texts() {
    return gone.stream().map(StepResult::text).toList();
  }
}
