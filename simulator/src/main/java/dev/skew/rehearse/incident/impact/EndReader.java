package dev.skew.rehearse.incident.impact;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds when users ceased to be affected. */
final class EndReader {

  private final Evidence evidence;
  private final long from;
  private final long to;

  private EndReader(Evidence evidence, long from, long to) {
    this.evidence = evidence;
    this.from = from;
    this.to = to;
  }

  static Optional<Fact<Long>> read(Evidence evidence, Optional<Long> start) {
    EndReader reader =
        new EndReader(
            evidence,
            start.map(at -> at + 1).orElse(Long.MIN_VALUE),
            start.map(at -> at + ImpactAnswers.MAX_LENGTH.toNanos()).orElse(Long.MAX_VALUE));
    return reader
        .stated()
        .or(reader::recovered)
        .or(reader::closed)
        .map(reader::withRepair)
        .or(reader::repaired);
  }

  private Stream<Fact<Long>> times(Cue cue) {
    return evidence.times(cue).filter(time -> time.value() >= from && time.value() <= to);
  }

  /** An end that the document calls one. */
  private Optional<Fact<Long>> stated() {
    return times(Cue.ENDS)
        .findFirst()
        .map(end -> evidence.compared(end, times(Cue.ENDS)))
        .map(end -> evidence.compared(end, times(Cue.MITIGATED).limit(1)));
  }

  /** The first full recovery that lasts. */
  private Optional<Fact<Long>> recovered() {
    List<Sentence> all =
        evidence
            .between(from, to)
            .filter(event -> event.has(Cue.RECOVERED) || event.has(Cue.MITIGATED))
            .toList();
    List<Sentence> full = all.stream().filter(event -> !event.has(Cue.INCOMPLETE)).toList();
    List<Fact<Long>> inText =
        evidence.stated().stream()
            .filter(each -> each.cue() == Cue.RECOVERED || each.cue() == Cue.MITIGATED)
            .map(StatedTimes.Stated::fact)
            .filter(time -> time.value() >= from && time.value() <= to)
            .toList();
    if (full.isEmpty()) {
      return inText.stream()
          .findFirst()
          .map(end -> evidence.compared(end, inText.stream()))
          .or(
              () ->
                  last(all.stream())
                      .map(end -> end.doubted("The recovery may not have been complete.")));
    }
    Fact<Long> first = evidence.time(full.get(0));
    Optional<Fact<Long>> relapse =
        last(
            evidence
                .between(first.value() + Evidence.NEAR + 1, to)
                .filter(event -> event.isSymptom() || event.has(Cue.PERSISTS)));
    if (relapse.isPresent()) {
      return Optional.of(
          full.stream()
              .map(evidence::time)
              .filter(end -> end.value() >= relapse.get().value())
              .findFirst()
              .map(
                  end ->
                      end.doubted(
                          "There was an earlier recovery, at " + evidence.cite(first) + "."))
              .orElse(
                  first.doubted(
                      "Trouble is reported again at " + evidence.cite(relapse.get()) + ".")));
    }
    Stream<Fact<Long>> others =
        full.stream()
            .filter(event -> !event.has(Cue.CONFIRMATION) && !event.has(Cue.CLOSED))
            .map(evidence::time);
    return Optional.of(evidence.compared(first, Stream.concat(others, inText.stream())));
  }

  /** The end of the incident, or the last repair if that is much earlier. */
  private Optional<Fact<Long>> closed() {
    return times(Cue.CLOSED)
        .findFirst()
        .map(end -> evidence.compared(end, times(Cue.CLOSED)))
        .map(
            end ->
                last(evidence.between(from, end.value()).filter(EndReader::isAction))
                    .filter(repair -> !Evidence.agree(repair.value(), end.value()))
                    .map(
                        repair ->
                            repair.doubted(
                                "This is the last repair; the incident was closed at "
                                    + evidence.cite(end)
                                    + "."))
                    .orElse(end));
  }

  /** The last repair. It is certain only as the one repair of a server's fault. */
  private Optional<Fact<Long>> repaired() {
    List<Sentence> repairs =
        evidence.between(from, to).filter(event -> event.hasAny(Cue.REPAIRS)).toList();
    boolean isCertain =
        repairs.size() == 1
            && evidence.any(Cue.FAULT).isPresent()
            && evidence.events().stream().noneMatch(Sentence::isSymptom);
    return last(repairs.stream())
        .map(
            end ->
                isCertain
                    ? end
                    : end.doubted("This is the last repair; no row reports a recovery."));
  }

  /** The impact ends with a repair that comes just before the recovery. */
  private Fact<Long> withRepair(Fact<Long> end) {
    return last(evidence
            .between(Math.max(from, end.value() - Evidence.NEAR), end.value())
            .filter(event -> event.hasAny(Cue.REPAIRS)))
        .filter(repair -> repair.value() < end.value())
        .map(repair -> repair.doubted(end.doubt()))
        .orElse(end);
  }

  static boolean isAction(Sentence event) {
    return event.hasAny(Cue.REPAIRS) || event.has(Cue.ACTION);
  }

  private Optional<Fact<Long>> last(Stream<Sentence> events) {
    return events.reduce((first, last) -> last).map(evidence::time);
  }
}
