package dev.skew.training.review;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.meter.Units;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds conflicting changes and long silences. */
final class Marks {

  private static final long CONFLICT_NANOS = 2 * SimTime.MINUTE;
  private static final long CHANNEL_SILENCE_NANOS = 5 * SimTime.MINUTE;
  private static final long FIRST_UPDATE_NANOS = 5 * SimTime.MINUTE;
  private static final long NEXT_UPDATE_NANOS = 20 * SimTime.MINUTE;

  private record Span(long fromNanos, long toNanos) {

    long nanos() {
      return toNanos - fromNanos;
    }

    String words() {
      return fromNanos / SimTime.SECOND == toNanos / SimTime.SECOND
          ? "at " + Units.stopwatch(fromNanos)
          : "between %s and %s".formatted(Units.stopwatch(fromNanos), Units.stopwatch(toNanos));
    }

    Mark mark(Mark.Kind kind, String text, String question) {
      return new Mark(kind, fromNanos, toNanos, text, question);
    }
  }

  private Marks() {}

  /** One mark for each series of changes that different responders made to one target. */
  static List<Mark> conflicts(List<Change> changes, Team team) {
    List<Change> made =
        changes.stream()
            .filter(each -> !each.isByTrainer() && each.failure().isEmpty())
            .filter(each -> team.knowsAuthorOf(each.command()))
            .toList();
    Map<String, Deque<Span>> byTarget = new TreeMap<>();
    for (int i = 0; i < made.size(); i++) {
      Change first = made.get(i);
      for (Change second : made.subList(i + 1, made.size())) {
        Span span = new Span(first.atNanos(), second.atNanos());
        boolean isByAnother =
            !team.authorOf(first.command()).equals(team.authorOf(second.command()));
        if (isByAnother && span.nanos() <= CONFLICT_NANOS) {
          first
              .sharedTarget(second)
              .map(target -> byTarget.computeIfAbsent(target, any -> new ArrayDeque<>()))
              .ifPresent(spans -> merge(spans, span));
        }
      }
    }
    List<Mark> marks = new ArrayList<>();
    byTarget.forEach((target, spans) -> spans.forEach(span -> marks.add(conflict(target, span))));
    return marks;
  }

  private static void merge(Deque<Span> spans, Span next) {
    boolean overlaps = !spans.isEmpty() && spans.getLast().toNanos() >= next.fromNanos();
    Span earlier = overlaps ? spans.removeLast() : next;
    spans.add(new Span(earlier.fromNanos(), Math.max(earlier.toNanos(), next.toNanos())));
  }

  private static Mark conflict(String target, Span span) {
    return span.mark(
        Mark.Kind.CONFLICT,
        "More than one person changed %s %s.".formatted(target, span.words()),
        "How were these changes coordinated, and how could the effect of each be seen?");
  }

  /** Takes the times at which responders wrote, and the period of the response. */
  static List<Mark> channelSilences(List<Long> written, long fromNanos, long toNanos) {
    return gaps(written, fromNanos, toNanos).stream()
        .filter(gap -> gap.nanos() > CHANNEL_SILENCE_NANOS)
        .map(
            gap ->
                gap.mark(
                    Mark.Kind.CHANNEL_SILENCE,
                    "No responder wrote in the channel %s.".formatted(gap.words()),
                    "How did the team share what it knew, and how would a newcomer have caught up?"))
        .toList();
  }

  /**
   * Takes the times of the status updates.
   *
   * @param calledNanos when the responders were first called; empty if never
   * @param playedNanos until when they could respond
   */
  static List<Mark> userSilences(
      List<Long> updates, ImpactPeriod period, Optional<Long> calledNanos, long playedNanos) {
    List<Mark> marks = new ArrayList<>();
    for (Span gap : gaps(updates, period.fromNanos(), Math.min(period.toNanos(), playedNanos))) {
      boolean isFirst = !updates.contains(gap.fromNanos());
      if (gap.nanos() > (isFirst ? FIRST_UPDATE_NANOS : NEXT_UPDATE_NANOS)) {
        boolean wasUnnoticed =
            isFirst && calledNanos.map(at -> gap.toNanos() - at <= FIRST_UPDATE_NANOS).orElse(true);
        marks.add(
            gap.mark(
                Mark.Kind.USER_SILENCE,
                "Users were affected and got no complete update %s.".formatted(gap.words()),
                wasUnnoticed
                    ? "What would have alerted the responders to the impact sooner?"
                    : "What would have made it easier to tell users what was known?"));
      }
    }
    return marks;
  }

  /** The parts into which some times divide a period. */
  private static List<Span> gaps(List<Long> times, long fromNanos, long toNanos) {
    List<Span> gaps = new ArrayList<>();
    long previous = fromNanos;
    for (long at : times) {
      if (at > previous && at < toNanos) {
        gaps.add(new Span(previous, at));
        previous = at;
      }
    }
    gaps.add(new Span(previous, toNanos));
    return gaps;
  }
}
