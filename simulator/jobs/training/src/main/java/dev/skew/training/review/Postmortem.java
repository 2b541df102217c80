package dev.skew.training.review;

import dev.skew.rehearse.drill.Callout;
import dev.skew.rehearse.drill.HiddenFault;
import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.meter.Units;
import dev.skew.training.room.Message;
import dev.skew.training.room.Room;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The blameless view of a review: what happened and what to discuss, without grades.
 *
 * @param responders the responders, in alphabetical order
 * @param summary sentences about the impact, the first page and the resolution
 * @param timeline the timeline, in time order
 * @param marks the marks, in the order of their ends
 */
public record Postmortem(
    Review review,
    List<String> responders,
    List<String> summary,
    List<Entry> timeline,
    List<Mark> marks) {

  /**
   * An entry of the timeline.
   *
   * @param who empty for the system, and if the author is unknown
   * @param notes what the review adds, such as what was true at the time
   */
  public record Entry(long atNanos, EntryKind kind, String who, String text, List<String> notes) {

    public Entry {
      notes = List.copyOf(notes);
    }

    Entry(long atNanos, EntryKind kind, String who, String text) {
      this(atNanos, kind, who, text, List.of());
    }
  }

  public Postmortem {
    responders = List.copyOf(responders);
    summary = List.copyOf(summary);
    timeline = List.copyOf(timeline);
    marks = List.copyOf(marks);
  }

  static Postmortem of(Review review, Team team) {
    List<Entry> timeline = new PostmortemTimeline(review, team).entries();
    return new Postmortem(
        review,
        responders(review, team, timeline),
        summary(review),
        timeline,
        marks(review, team, timeline));
  }

  private static List<String> responders(Review review, Team team, List<Entry> timeline) {
    Set<String> names = new TreeSet<>();
    team.room().participants().forEach(each -> names.add(each.name()));
    if (names.isEmpty()) {
      review.path().forEach(each -> names.add(each.who()));
      ofKinds(timeline, EntryKind.FINDING, EntryKind.CHANGE, EntryKind.UPDATE)
          .forEach(each -> names.add(each.who()));
    }
    if (timeline.stream().anyMatch(each -> each.who().equals(Room.UNNAMED_GUEST))) {
      names.add(Room.UNNAMED_GUEST);
    }
    names.remove("");
    return List.copyOf(names);
  }

  private static List<String> summary(Review review) {
    List<String> all = new ArrayList<>();
    review.observations().periods().forEach(each -> all.add(describe(each)));
    if (all.isEmpty()) {
      all.add(
          review.observations().impact().isPresent()
              ? "No significant share of requests was seen to fail."
              : "The impact on users was not measured.");
    }
    all.add(
        firstCallout(review).map(Postmortem::describe).orElse("No alert paged for the incident."));
    all.add(
        review.score().faults().isEmpty()
            ? "No fault occurred."
            : resolvedNanos(review)
                .map(at -> "The incident was resolved at %s.".formatted(Units.stopwatch(at)))
                .orElse("The incident was not resolved when the record ended."));
    recoveries(review).ifPresent(all::add);
    review
        .observations()
        .stoppedNanos()
        .ifPresent(
            at ->
                all.add(
                    "Play stopped at %s; the rest ran without responders."
                        .formatted(Units.stopwatch(at))));
    return all;
  }

  /** With several faults, when the system recovered from each. */
  private static Optional<String> recoveries(Review review) {
    List<HiddenFault> resolved = faults(review).filter(HiddenFault::isResolved).toList();
    int count = review.score().faults().size();
    return count == 1 || resolved.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "The system recovered from %d of %d faults: %s."
                .formatted(resolved.size(), count, FaultText.times(resolved)));
  }

  private static String describe(ImpactPeriod period) {
    return "Users were affected from %s to %s: %s requests (%d%%) failed or took over 1 s."
        .formatted(
            Units.stopwatch(period.fromNanos()),
            period.isOver() ? Units.stopwatch(period.toNanos()) : "the end of the record",
            period.requests().inWords(),
            period.percent());
  }

  private static String describe(Callout callout) {
    String time = Units.stopwatch(callout.atNanos());
    return callout.isPage()
        ? "The first page was %s, at %s.".formatted(callout.alertName(), time)
        : "No alert had paged when support called at %s.".formatted(time);
  }

  private static List<Mark> marks(Review review, Team team, List<Entry> timeline) {
    List<Mark> all = new ArrayList<>(Marks.conflicts(review.observations().changes(), team));
    Optional<Long> called = firstCallout(review).map(Callout::atNanos);
    List<Long> updates = Remark.toldNanos(review.score().communication().remarks());
    long playedNanos = review.observations().stoppedNanos().orElse(review.report().virtualNanos());
    for (ImpactPeriod each : review.observations().periods()) {
      all.addAll(Marks.userSilences(updates, each, called, playedNanos));
    }
    Optional<Long> together = secondJoinNanos(team);
    if (called.isPresent() && together.isPresent()) {
      all.addAll(
          Marks.channelSilences(
              ofKinds(timeline, EntryKind.MESSAGE, EntryKind.FINDING, EntryKind.UPDATE)
                  .filter(each -> team.room().has(each.who()) || each.kind() != EntryKind.MESSAGE)
                  .map(Entry::atNanos)
                  .toList(),
              Math.max(called.get(), together.get()),
              Math.min(playedNanos, resolvedNanos(review).orElse(playedNanos))));
    }
    all.sort(Comparator.comparingLong(Mark::toNanos));
    return all;
  }

  /** A responder who is alone has nobody to write to. */
  private static Optional<Long> secondJoinNanos(Team team) {
    return team.room().messages().stream()
        .filter(each -> each.kind() == Message.Kind.JOINED)
        .map(Message::atNanos)
        .skip(1)
        .findFirst();
  }

  /** The first since the first fault. */
  private static Optional<Callout> firstCallout(Review review) {
    long startNanos = faults(review).mapToLong(HiddenFault::startNanos).min().orElse(0);
    return review.observations().callouts().stream()
        .filter(each -> each.atNanos() >= startNanos)
        .findFirst();
  }

  private static Optional<Long> resolvedNanos(Review review) {
    return faults(review)
        .max(Comparator.comparingLong(HiddenFault::resolvedNanos))
        .filter(HiddenFault::isResolved)
        .map(HiddenFault::resolvedNanos);
  }

  private static Stream<HiddenFault> faults(Review review) {
    return review.score().faults().stream().map(Score.FaultScore::fault);
  }

  private static Stream<Entry> ofKinds(List<Entry> timeline, EntryKind... kinds) {
    return timeline.stream().filter(each -> List.of(kinds).contains(each.kind()));
  }
}
