package dev.skew.rehearse.incident.impact;

import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The start and the end of an impact, checked against the durations that the document states. */
record Window(Optional<Fact<Long>> start, Optional<Fact<Long>> end) {

  private static final long HOUR = Duration.ofHours(1).toNanos();

  /** A stated duration. */
  private record Length(Sentence sentence, long nanos) {

    /** Whole and half hours are usually rounded. */
    boolean isExact() {
      return nanos < HOUR || nanos % (HOUR / 2) != 0;
    }

    boolean fits(long length) {
      return Math.abs(length - nanos)
          <= (isExact() ? Evidence.NEAR : Math.min(nanos / 6, HOUR / 2));
    }

    String misfit() {
      return "The document states a duration of %s (%s)."
          .formatted(Quantities.duration(Duration.ofNanos(nanos)), sentence.place());
    }
  }

  static Window read(Evidence evidence) {
    Optional<Fact<Long>> start = StartReader.read(evidence);
    Window window = new Window(start, EndReader.read(evidence, start.map(Fact::value)));
    List<Length> lengths = lengths(evidence, Cue.DURATION);
    Window checked =
        lengths.isEmpty() ? window.checkedByResponse(evidence) : window.checked(lengths, evidence);
    Window timed =
        new Window(
            checked.start.map(evidence::withTimeOfDay), checked.end.map(evidence::withTimeOfDay));
    return evidence
        .any(Cue.EPISODES)
        .map(each -> timed.doubted("There were several episodes (" + each.place() + ")."))
        .orElse(timed);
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
    long from = start.get().value();
    long to = end.get().value();
    if (lengths.stream().anyMatch(each -> each.fits(to - from))) {
      return this;
    }
    // Another row may be the start or the end that the author had in mind.
    Optional<Fact<Long>> otherStart =
        rowNear(
            to - length.nanos(),
            evidence,
            each -> each.hasAny(Cue.TROUBLE) || each.has(Cue.CHANGE));
    Optional<Fact<Long>> otherEnd =
        rowNear(
            from + length.nanos(),
            evidence,
            each -> each.hasAny(Cue.RELIEF) || EndReader.isAction(each));
    if (length.isExact()
        && length.nanos() > Evidence.NEAR
        && evidence.any(Cue.EPISODES).isEmpty()
        && otherStart.isPresent() != otherEnd.isPresent()) {
      String doubt = "This row fits the stated duration, but the timeline suggests ";
      return new Window(
          otherStart
              .map(at -> at.doubted(doubt + evidence.cite(start.get()) + "."))
              .or(this::start),
          otherEnd.map(at -> at.doubted(doubt + evidence.cite(end.get()) + ".")).or(this::end));
    }
    return doubted(length.misfit());
  }

  private static Optional<Fact<Long>> rowNear(
      long at, Evidence evidence, Predicate<Sentence> test) {
    return evidence
        .between(at - Evidence.NEAR, at + Evidence.NEAR)
        .filter(test)
        .min(Comparator.comparingLong(event -> Math.abs(evidence.at(event) - at)))
        .map(evidence::time);
  }

  private static Fact<Long> derived(
      Fact<Long> known, long shift, Length length, Evidence evidence) {
    long at = known.value() + shift;
    return length
        .sentence()
        .fact(
            at,
            length.isExact() && known.doubt().isEmpty()
                ? ""
                : "This is estimated from the stated duration.")
        .inRow(evidence.clock().rowAt(at));
  }

  /** A time to repair must lead to the end from the start, a report or the declaration. */
  private Window checkedByResponse(Evidence evidence) {
    List<Length> lengths = lengths(evidence, Cue.RESPONSE_TIME).stream().limit(10).toList();
    if (lengths.isEmpty() || start.isEmpty() || end.isEmpty()) {
      return this;
    }
    long to = end.get().value();
    boolean fits =
        Stream.of(start.stream(), evidence.times(Cue.FIRST_REPORT), evidence.times(Cue.RESPONSE))
            .flatMap(times -> times)
            .anyMatch(from -> lengths.stream().anyMatch(each -> each.fits(to - from.value())));
    return fits ? this : new Window(start, end.map(at -> at.doubted(lengths.get(0).misfit())));
  }

  private Window doubted(String doubt) {
    return new Window(start.map(at -> at.doubted(doubt)), end.map(at -> at.doubted(doubt)));
  }
}
