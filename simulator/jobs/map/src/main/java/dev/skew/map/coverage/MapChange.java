package dev.skew.map.coverage;

import dev.skew.kernel.text.Keyword;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A failure that has another result than with the earlier rules or system.
 *
 * @param before empty if the earlier system has no such fault, or skipped it
 */
public record MapChange(Kind kind, Optional<Failure> before, Failure after) {
  /** Smaller changes in the time to page can come from the phase of an evaluation. */
  private static final long MIN_MILLIS = 45_000;

  /** The kinds of change, from the worst to the best. */
  public enum Kind implements Keyword {
    /** It hurts users or does other damage, and no longer pages. */
    LOSES_PAGE,
    /** It is new or was harmless, and now hurts users without a page. */
    NEW_GAP,
    PAGES_LATER,
    /** It does no harm, and now pages. */
    NEW_NOISE,
    LESS_NOISE,
    PAGES_SOONER,
    /** It no longer hurts users. */
    HARMLESS,
    GAINS_PAGE;

    /** Whether a failure now hurts users without a page. */
    public boolean opensGap() {
      return this == LOSES_PAGE || this == NEW_GAP;
    }
  }

  /** Compares the faults of two maps, except those that the earlier one could not test. */
  public static List<MapChange> between(CoverageMap old, CoverageMap now) {
    List<MapChange> all = new ArrayList<>();
    for (Failure after : CoverageMap.failuresOf(now.results().stream())) {
      Optional<FaultResult> earlier = old.result(after.name());
      Optional<Failure> before = earlier.flatMap(FaultResult::failure);
      boolean wasUntested =
          earlier.filter(each -> each.outcome() != FaultResult.Outcome.SKIPPED).isPresent();
      if (before.isPresent()) {
        kindOf(before.get(), after).ifPresent(kind -> all.add(new MapChange(kind, before, after)));
      } else if (after.mayBeGap() && !wasUntested) {
        all.add(new MapChange(Kind.NEW_GAP, before, after));
      }
    }
    all.removeIf(each -> each.kind.opensGap() && isOnlyTestOfRule(each.after, now));
    all.sort(Comparator.comparing(MapChange::kind));
    return all;
  }

  private static boolean isOnlyTestOfRule(Failure failure, CoverageMap map) {
    return map.result(failure.name()).orElseThrow().reason() == FaultResult.Reason.RULE_TEST;
  }

  private static Optional<Kind> kindOf(Failure before, Failure after) {
    boolean paged = before.response() == Failure.Response.PAGES;
    boolean pages = after.response() == Failure.Response.PAGES;
    if ((after.isUnpaged() && !before.isUnpaged()) || (after.mayBeGap() && !before.mayBeGap())) {
      return Optional.of(paged ? Kind.LOSES_PAGE : Kind.NEW_GAP);
    }
    if (before.hurts() && !after.hurts() && !after.stopsWork()) {
      return Optional.of(Kind.HARMLESS);
    }
    if (before.pagesWithoutHarm() != after.pagesWithoutHarm() && !after.hurts()) {
      return Optional.of(after.pagesWithoutHarm() ? Kind.NEW_NOISE : Kind.LESS_NOISE);
    }
    if (paged != pages) {
      return Optional.of(pages ? Kind.GAINS_PAGE : Kind.LOSES_PAGE);
    }
    return pages ? changeOfDelay(before, after) : Optional.empty();
  }

  private static Optional<Kind> changeOfDelay(Failure before, Failure after) {
    long laterMillis = after.pages().get(0).millis() - before.pages().get(0).millis();
    if (Math.abs(laterMillis) < MIN_MILLIS) {
      return Optional.empty();
    }
    return Optional.of(laterMillis > 0 ? Kind.PAGES_LATER : Kind.PAGES_SOONER);
  }
}
