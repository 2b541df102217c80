package dev.skew.rehearse.incident.impact;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds when users began to be affected. */
final class StartReader {

  /** An earlier row within this time may be the start in unknown words. */
  private static final long RECENT = Duration.ofHours(3).toNanos();

  private static final long DAY = Duration.ofDays(1).toNanos();

  private final Evidence evidence;

  private StartReader(Evidence evidence) {
    this.evidence = evidence;
  }

  static Optional<Fact<Long>> read(Evidence evidence) {
    StartReader reader = new StartReader(evidence);
    return reader
        .stated()
        .or(reader::reported)
        .or(reader::responded)
        .map(reader::afterRecovery)
        .map(reader::withChange);
  }

  private static boolean isTrouble(Sentence event) {
    return event.hasAny(Cue.TROUBLE) && !event.hasAny(Cue.RELIEF);
  }

  private static boolean isOnset(Sentence event) {
    return event.has(Cue.ONSET)
        && (event.has(Cue.SYMPTOM) || event.has(Cue.FAULT) || !event.has(Cue.RESPONSE));
  }

  /** A start that the document calls one. */
  private Optional<Fact<Long>> stated() {
    return evidence
        .times(Cue.BEGINS)
        .findFirst()
        .map(start -> evidence.compared(start, evidence.times(Cue.BEGINS)))
        .map(
            start ->
                evidence.compared(
                    start,
                    evidence
                        .between(start.value() - DAY, start.value())
                        .filter(event -> event.isSymptom() || event.has(Cue.FIRST_REPORT))
                        .map(evidence::time)));
  }

  /** The first sign of trouble, in a row with a time of day if there is one. */
  private Optional<Fact<Long>> reported() {
    List<Sentence> all = evidence.events().stream().filter(StartReader::isTrouble).toList();
    List<Sentence> timed = all.stream().filter(each -> !evidence.isDateOnly(each.row())).toList();
    if (timed.isEmpty() || timed.get(0).equals(all.get(0))) {
      return reported(all);
    }
    return reported(timed)
        .map(
            start ->
                start.doubted(
                    "A row without a time of day reports trouble earlier ("
                        + all.get(0).place()
                        + ")."));
  }

  private Optional<Fact<Long>> reported(List<Sentence> trouble) {
    Optional<Fact<Long>> inText =
        evidence.stated().stream()
            .filter(each -> Cue.TROUBLE.contains(each.cue()))
            .map(StatedTimes.Stated::fact)
            .min(Comparator.comparing(Fact::value));
    if (trouble.isEmpty()) {
      return inText.map(this::noticed);
    }
    Sentence first = trouble.get(0);
    Fact<Long> start = evidence.time(first);
    if (inText.isPresent() && inText.get().value() < start.value() - Evidence.NEAR) {
      return Optional.of(evidence.compared(inText.get(), Stream.of(start)));
    }
    List<Sentence> opening =
        evidence
            .between(start.value(), start.value() + Evidence.NEAR)
            .filter(StartReader::isTrouble)
            .toList();
    boolean isCalledFirst = opening.stream().anyMatch(each -> each.has(Cue.FIRST_REPORT));
    Optional<Sentence> symptom = trouble.stream().filter(Sentence::isSymptom).findFirst();
    if (!isCalledFirst && symptom.isPresent() && isOnset(symptom.get())) {
      Fact<Long> onset = evidence.time(symptom.get());
      return Optional.of(
          opening.contains(symptom.get()) ? start : evidence.compared(onset, Stream.of(start)));
    }
    if (isOnset(first)) {
      return Optional.of(start);
    }
    Fact<Long> checked =
        evidence.compared(noticed(start), evidence.times(Cue.FIRST_REPORT).limit(1));
    return Optional.of(afterOtherRows(checked, isCalledFirst));
  }

  /** Moves or doubts a first report if the document says that it came late. */
  private Fact<Long> noticed(Fact<Long> report) {
    Sentence delay = evidence.any(Cue.DELAY).orElse(null);
    if (delay != null) {
      long length = delay.values(Cue.DELAY).findFirst().orElseThrow().span().toNanos();
      long at = report.value() - length;
      return length <= Evidence.NEAR
          ? report
          : delay
              .fact(
                  at, "This is estimated from the first report, at " + evidence.cite(report) + ".")
              .inRow(evidence.clock().rowAt(at));
    }
    return evidence
        .any(Cue.EARLIER)
        .map(
            late ->
                report.doubted("It may have begun before it was noticed (" + late.place() + ")."))
        .orElse(report);
  }

  /** Doubts a first report that other rows precede, or that nothing follows. */
  private Fact<Long> afterOtherRows(Fact<Long> report, boolean isCalledFirst) {
    long at = report.value();
    if (change(at).isPresent()) {
      return report;
    }
    Optional<Fact<Long>> before =
        evidence
            .between(at - DAY, at - Evidence.NEAR - 1)
            .filter(event -> event.has(Cue.CHANGE) || event.has(Cue.RESPONSE))
            .reduce((first, last) -> last)
            .map(evidence::time);
    if (before.isPresent()) {
      return report.doubted(
          "This is the first report; it may have begun at " + evidence.cite(before.get()) + ".");
    }
    if (!isCalledFirst && evidence.clock().hasRow(at - RECENT, at - Evidence.NEAR)) {
      return report.doubted("This is the first report; it may have begun with an earlier row.");
    }
    boolean isAlone =
        !evidence.clock().hasRow(at + 1, at + RECENT)
            && evidence.between(at + RECENT, Long.MAX_VALUE).anyMatch(StartReader::isTrouble);
    return !isCalledFirst && isAlone
        ? report.doubted("Nothing follows this report for hours; it may be about something else.")
        : report;
  }

  private Optional<Fact<Long>> responded() {
    return evidence
        .times(Cue.RESPONSE)
        .findFirst()
        .map(start -> start.doubted("This is when the response began; the impact began earlier."));
  }

  /** A recovery before the start is the end of trouble that was not recognized. */
  private Fact<Long> afterRecovery(Fact<Long> start) {
    return evidence
        .between(start.value() - DAY, start.value() - 1)
        .filter(event -> event.has(Cue.RECOVERED) || event.has(Cue.ENDS))
        .findFirst()
        .map(evidence::time)
        .map(end -> start.doubted("A recovery comes before it, at " + evidence.cite(end) + "."))
        .orElse(start);
  }

  private Optional<Sentence> change(long start) {
    return evidence
        .between(start - Evidence.NEAR, start)
        .filter(event -> event.has(Cue.CHANGE) && !event.hasAny(Cue.RELIEF))
        .reduce((first, last) -> last);
  }

  /** The impact starts with a change that comes just before it. A server's fault does not. */
  private Fact<Long> withChange(Fact<Long> start) {
    return change(start.value())
        .filter(
            change -> evidence.any(Cue.SYMPTOM).isPresent() || evidence.any(Cue.FAULT).isEmpty())
        .filter(change -> evidence.at(change) < start.value())
        .map(change -> change.fact(evidence.at(change), start.doubt()))
        .orElse(start);
  }
}
