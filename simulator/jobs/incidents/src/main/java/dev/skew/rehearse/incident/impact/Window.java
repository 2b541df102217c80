package dev.skew.rehearse.incident.impact;

import static dev.skew.rehearse.incident.impact.Evidence.NEAR;

import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The start and the end of an impact, checked against the durations that the document states. */
record Window(Optional<Fact<Long>> start, Optional<Fact<Long>> end) {

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final long HOUR = Duration.ofHours(1).toNanos();

  /** A stated duration. */
  private record Length(Sentence sentence, long nanos) {

    /** Whole and half hours are usually rounded. */
    boolean isExact() {
      return nanos < HOUR || nanos % (HOUR / 2) != 0;
    }

    boolean fits(long length) {
      return Math.abs(length - nanos) <= (isExact() ? NEAR : Math.min(nanos / 6, HOUR / 2));
    }

    /** Whether the agreement is too close to be chance. */
    boolean confirms(long length) {
      return isExact() && Math.abs(length - nanos) <= Math.min(NEAR, nanos / 20);
    }

    String misfit() {
      return "The document states a duration of %s (%s)."
          .formatted(Quantities.duration(Duration.ofNanos(nanos)), sentence.place());
    }
  }

  static Window read(Evidence evidence) {
    Optional<Fact<Long>> start = StartReader.read(evidence);
    Window window =
        new Window(start, EndReader.read(evidence, start.map(Fact::value)))
            .checkedIfBrief(evidence);
    List<Length> lengths = lengths(evidence, Cue.DURATION);
    Window checked =
        lengths.isEmpty() ? window.checkedByResponse(evidence) : window.checked(lengths, evidence);
    Optional<Fact<Long>> end =
        checked.end.or(() -> checked.start.flatMap(at -> EndReader.guess(evidence, at.value())));
    Window timed =
        new Window(checked.start.map(evidence::withTimeOfDay), end.map(evidence::withTimeOfDay));
    return evidence
        .any(Cue.EPISODES)
        .map(each -> timed.doubted("There were several episodes (" + each.place() + ")."))
        .orElse(
            evidence.clock().timeline().isDateAssumed()
                ? timed.doubted("The rows have no date, so that of the document is used.")
                : timed);
  }

  private static List<Length> lengths(Evidence evidence, Cue cue) {
    return evidence.sentences().stream()
        .filter(each -> each.row() < 0 || each.hasAny(Cue.RELIEF))
        .filter(each -> !each.has(Cue.DELAY) && !each.has(Cue.EPISODES))
        .sorted(Comparator.comparing(Sentence::part))
        .flatMap(each -> each.values(cue).map(span -> new Length(each, span.span().toNanos())))
        .filter(each -> each.nanos() > 0 && each.nanos() <= ImpactAnswers.MAX_LENGTH.toNanos())
        .toList();
  }

  private Window checked(List<Length> lengths, Evidence evidence) {
    Length length = lengths.get(0);
    if (start.isEmpty() || end.isEmpty()) {
      return new Window(
          start.or(() -> end.map(at -> derived(at, -length.nanos(), length, evidence))),
          end.or(() -> start.map(at -> derived(at, length.nanos(), length, evidence))));
    }
    long actual = end.get().value() - start.get().value();
    if (lengths.stream().allMatch(each -> each.confirms(actual))
        && !fitsEarlier(length, evidence)) {
      return new Window(start.map(Fact::undoubted), end.map(Fact::undoubted));
    }
    return lengths.stream().anyMatch(each -> each.fits(actual))
        ? this
        : fitted(length, evidence).orElse(doubted(length.misfit()));
  }

  /** Whether the duration also leads from an earlier symptom exactly to a row. */
  private boolean fitsEarlier(Length length, Evidence evidence) {
    long from = start.orElseThrow().value();
    return evidence
        .between(from - length.nanos(), from - NEAR - 1)
        .anyMatch(
            event ->
                event.isSymptom()
                    && evidence.clock().rowAt(evidence.at(event) + length.nanos()) >= 0);
  }

  /** A recovery right after the start is rarely the end, if the document does not call it that. */
  private Window checkedIfBrief(Evidence evidence) {
    if (start.isEmpty() || end.isEmpty() || evidence.times(Cue.ENDS).findAny().isPresent()) {
      return this;
    }
    long to = end.get().value();
    long length = to - start.get().value();
    long since = length < MINUTE ? start.get().value() : to + 1;
    return length <= NEAR && evidence.between(since, to + HOUR).anyMatch(Sentence::isSymptom)
        ? endDoubted("This is very soon after the start; the impact may have lasted longer.")
        : this;
  }

  /** Moves the start or the end to the row that the author of a duration had in mind. */
  private Optional<Window> fitted(Length length, Evidence evidence) {
    if (!length.isExact() || length.nanos() <= NEAR || evidence.any(Cue.EPISODES).isPresent()) {
      return Optional.empty();
    }
    Fact<Long> from = start.orElseThrow();
    Fact<Long> to = end.orElseThrow();
    Predicate<Sentence> begins = each -> each.hasAny(Cue.TROUBLE) || each.has(Cue.CHANGE);
    Predicate<Sentence> ends = each -> each.hasAny(Cue.RELIEF) || each.isAction();
    Optional<Window> withStart =
        moved(from, to.value() - length.nanos(), evidence, begins)
            .map(at -> new Window(Optional.of(at), end));
    Optional<Window> withEnd =
        moved(to, from.value() + length.nanos(), evidence, ends)
            .map(at -> new Window(start, Optional.of(at)));
    return to.doubt().isEmpty() ? withStart.or(() -> withEnd) : withEnd.or(() -> withStart);
  }

  /** A fitting event near an offset, or any row exactly there. A clear label does not move. */
  private static Optional<Fact<Long>> moved(
      Fact<Long> time, long at, Evidence evidence, Predicate<Sentence> test) {
    if (time.doubt().isEmpty()
        && Stream.of(Cue.BEGINS, Cue.ENDS)
            .flatMap(evidence::times)
            .anyMatch(each -> Evidence.agree(each.value(), time.value()))) {
      return Optional.empty();
    }
    return evidence
        .times(at - NEAR, at + NEAR, test)
        .min(Comparator.comparingLong(event -> Math.abs(event.value() - at)))
        .or(() -> evidence.rows(at, at).findFirst())
        .map(
            row ->
                evidence.doubted(
                    row, "This row fits the stated duration, but the timeline suggests", time));
  }

  private static Fact<Long> derived(
      Fact<Long> known, long shift, Length length, Evidence evidence) {
    long at = known.value() + shift;
    boolean isCertain = length.isExact() && known.doubt().isEmpty();
    return length
        .sentence()
        .fact(at, isCertain ? "" : "This is estimated from the stated duration.")
        .inRow(evidence.clock().rowAt(at));
  }

  /** A time to repair must lead to the end from the start, a report or the declaration. */
  private Window checkedByResponse(Evidence evidence) {
    List<Length> lengths = lengths(evidence, Cue.RESPONSE_TIME).stream().limit(10).toList();
    if (lengths.isEmpty() || start.isEmpty()) {
      return this;
    }
    Length length = lengths.get(0);
    if (end.isEmpty()) {
      return new Window(start, start.map(at -> derived(at, length.nanos(), length, evidence)))
          .endDoubted("This is estimated from the time to repair.");
    }
    long to = end.get().value();
    boolean fits =
        Stream.of(start.stream(), evidence.times(Cue.FIRST_REPORT), evidence.times(Cue.RESPONSE))
            .flatMap(times -> times)
            .anyMatch(from -> lengths.stream().anyMatch(each -> each.fits(to - from.value())));
    return fits ? this : fitted(length, evidence).orElse(endDoubted(length.misfit()));
  }

  private Window endDoubted(String doubt) {
    return new Window(start, end.map(at -> at.doubted(doubt)));
  }

  private Window doubted(String doubt) {
    return new Window(start.map(at -> at.doubted(doubt)), end.map(at -> at.doubted(doubt)));
  }
}
