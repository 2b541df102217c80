package dev.skew.map.report;

import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.Premise;
import dev.skew.map.coverage.Variation;
import dev.skew.rehearse.assume.Alternative;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says how the result of a fault depends on assumed settings and on premises. */
public final class ConditionText {
  /** A smaller difference in the share of harmed requests is not worth a remark. */
  private static final double NOTABLE_SHARE = 0.25;

  private ConditionText() {}

  /**
   * For example, {@code pages only if api's calls to postgres time out (3s)}. Empty if nothing
   * flips it.
   */
  public static Optional<String> of(Failure failure) {
    return Stream.concat(ofSettings(failure).stream(), ofPremises(failure).stream())
        .reduce((settings, premises) -> settings + "; " + premises);
  }

  private static Optional<String> ofPremises(Failure failure) {
    String result = failure.mayBeGap() ? "pages" : "is noticed";
    return failure.premises().stream()
        .map(all -> all.stream().map(ConditionText::clause).collect(Collectors.joining(" and ")))
        .reduce((one, other) -> one + ", or " + other)
        .map(condition -> result + " only if " + condition);
  }

  static String clause(Premise premise) {
    return switch (premise.kind()) {
      case TARGET -> "Prometheus scrapes " + premise.subject();
      case DELIVERY -> premise.subject() + " is loaded and delivered";
      case PAGER -> premise.subject() + " goes to a pager";
      case METRICS -> "the metrics of " + premise.subject() + " behave as Skew assumes";
    };
  }

  private static Optional<String> ofSettings(Failure failure) {
    List<Variation> flips =
        failure.flips().stream()
            .filter(
                each ->
                    !failure.isConditional() || each.failure().isUnpaged() != failure.isUnpaged())
            .toList();
    if (flips.isEmpty()) {
      return Optional.empty();
    }
    boolean isBetterAsAssumed = failure.standing().compareTo(flips.get(0).failure().standing()) > 0;
    return Optional.of(isBetterAsAssumed ? needed(failure, flips) : sufficient(flips));
  }

  /** Of each variation, at least one change must be untrue. */
  private static String needed(Failure failure, List<Variation> flips) {
    return flips.stream()
        .map(each -> Alternative.notAllHold(each.changes()))
        .distinct()
        .collect(Collectors.joining(", and ", goodResult(failure) + " only if ", ""));
  }

  /** Any variation is enough, with all of its changes. */
  private static String sufficient(List<Variation> flips) {
    Map<String, String> byResult = new LinkedHashMap<>();
    for (Variation each : flips) {
      byResult.merge(
          goodResult(each.failure()),
          Alternative.allHold(each.changes()),
          (one, next) -> one + ", or " + next);
    }
    return byResult.entrySet().stream()
        .map(each -> each.getKey() + " only if " + each.getValue())
        .collect(Collectors.joining("; "));
  }

  private static String goodResult(Failure failure) {
    if (failure.response() == Failure.Response.PAGES) {
      return "pages";
    }
    return failure.risk().isPresent() && !failure.isUnnoticedRisk() ? "is noticed" : "spares users";
  }

  /** The condition, or else an alternative with much more harm, as an addition to a sentence. */
  static String remark(Failure failure) {
    return of(failure).or(() -> greaterHarm(failure)).map(text -> "; " + text).orElse("");
  }

  private static Optional<String> greaterHarm(Failure failure) {
    double least = failure.hurts() ? failure.harm().share() + NOTABLE_SHARE : 0;
    return failure.variations().stream()
        .filter(each -> each.failure().hurts() && each.failure().harm().share() >= least)
        .max(Comparator.comparingLong(each -> Math.round(10 * each.failure().harm().share())))
        .map(
            each ->
                MapText.harm(each.failure().harm()) + " if " + Alternative.allHold(each.changes()));
  }
}
