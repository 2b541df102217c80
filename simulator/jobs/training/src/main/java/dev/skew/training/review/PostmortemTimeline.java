package dev.skew.training.review;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.drill.Callout;
import dev.skew.rehearse.drill.Claim;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.HiddenFault;
import dev.skew.rehearse.drill.Hints;
import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.StakeholderMessage;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.training.review.Postmortem.Entry;
import dev.skew.training.room.Message;
import dev.skew.training.room.Room;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Merges what the system did and what people did and said into one timeline. */
record PostmortemTimeline(Review review, Team team) {

  /** Effects are measured by the second, so they follow what was done in the same second. */
  private static final List<EntryKind> LAST_IN_A_SECOND =
      List.of(
          EntryKind.IMPACT_START, EntryKind.IMPACT_END, EntryKind.RESOLVED, EntryKind.RECORD_END);

  private static final Comparator<Entry> ORDER =
      Comparator.comparingLong(PostmortemTimeline::secondOf)
          .thenComparingInt(each -> LAST_IN_A_SECOND.indexOf(each.kind()))
          .thenComparingLong(Entry::atNanos);

  /** Their times are whole seconds. */
  List<Entry> entries() {
    Observations observed = review.observations();
    Score score = review.score();
    List<Entry> all = new ArrayList<>();
    all.add(new Entry(0, EntryKind.DRILL_START, "", "The drill starts."));
    score.faults().forEach(each -> all.addAll(fault(each.fault())));
    observed.periods().forEach(each -> all.addAll(impact(each)));
    observed.callouts().forEach(each -> all.add(callout(each)));
    for (StakeholderMessage each : observed.stakeholders()) {
      all.add(new Entry(each.atNanos(), EntryKind.STAKEHOLDER, each.from(), each.text()));
    }
    team.room().messages().forEach(each -> all.add(message(each)));
    for (Hints.Hint each : score.hints()) {
      all.add(new Entry(each.request().atNanos(), EntryKind.HINT, "", each.text()));
    }
    score.claims().forEach(each -> all.add(finding(each)));
    observed.changes().forEach(each -> all.add(change(each)));
    score.communication().statusUpdates().forEach(each -> all.add(update(each)));
    all.add(
        new Entry(review.report().virtualNanos(), EntryKind.RECORD_END, "", "The record ends."));
    all.sort(ORDER);
    return all.stream()
        .map(
            each ->
                new Entry(
                    secondOf(each) * SimTime.SECOND,
                    each.kind(),
                    each.who(),
                    each.text(),
                    each.notes()))
        .toList();
  }

  private static long secondOf(Entry entry) {
    return entry.atNanos() / SimTime.SECOND;
  }

  /** A fault that a person entered is already listed as a complication or a change. */
  private static List<Entry> fault(HiddenFault fault) {
    String name =
        fault.what().label()
            + (fault.nodes().isEmpty() ? "" : " on " + String.join(", ", fault.nodes()));
    List<Entry> all = new ArrayList<>();
    if (!Run.isCommandId(fault.entry())) {
      all.add(
          new Entry(
              fault.startNanos(),
              EntryKind.CAUSE,
              "",
              name,
              List.of(FaultGrammar.inWords(fault.command(), List.of()))));
    }
    if (fault.isResolved()) {
      all.add(
          new Entry(
              fault.resolvedNanos(),
              EntryKind.RESOLVED,
              "",
              "The system has recovered from %s.".formatted(name)));
    }
    return all;
  }

  private static List<Entry> impact(ImpactPeriod period) {
    List<Entry> all = new ArrayList<>();
    String size =
        "Users are affected. Over this period, %d%% of requests fail or are slow."
            .formatted(period.percent());
    all.add(new Entry(period.fromNanos(), EntryKind.IMPACT_START, "", size));
    for (ImpactPeriod.Shift each : period.shifts()) {
      all.add(
          new Entry(
              each.atNanos(),
              EntryKind.IMPACT_CHANGE,
              "",
              "The impact is now %s.".formatted(each.level().label())));
    }
    if (period.isOver()) {
      all.add(new Entry(period.toNanos(), EntryKind.IMPACT_END, "", "Requests are served again."));
    }
    return all;
  }

  private static Entry callout(Callout callout) {
    List<String> alerts =
        callout.alerts().stream().map(each -> each.labels().get("alertname")).distinct().toList();
    return callout.isPage()
        ? new Entry(callout.atNanos(), EntryKind.PAGE, "", String.join(", ", alerts) + " paged.")
        : new Entry(callout.atNanos(), EntryKind.STAKEHOLDER, "", "Support calls the responders.");
  }

  private static Entry message(Message message) {
    EntryKind kind =
        switch (message.kind()) {
          case CHAT -> EntryKind.MESSAGE;
          case HINT -> EntryKind.HINT;
          case STAKEHOLDER -> EntryKind.STAKEHOLDER;
          case JOINED, ROLE_GIVEN, ROLE_RELEASED, FINISHED, FINISH_CANCELED -> EntryKind.ROLE;
        };
    return new Entry(message.atNanos(), kind, message.speaker(), message.words());
  }

  private static Entry finding(Score.CheckedClaim checked) {
    Claim claim = checked.claim();
    String match =
        checked.isCorrect()
            ? "This matched the state of the system."
            : "This did not match the state of the system.";
    String note = checked.explanation().isEmpty() ? match : checked.explanation();
    return new Entry(claim.atNanos(), EntryKind.FINDING, claim.who(), claim.words(), List.of(note));
  }

  private Entry update(Remark update) {
    return new Entry(
        update.atNanos(),
        EntryKind.UPDATE,
        update.who(),
        update.words(),
        review.score().communication().feedbackOn(update));
  }

  private Entry change(Change change) {
    String author = team.authorOf(change.command());
    String who = author.isEmpty() && change.isByTrainer() ? Room.TRAINER : author;

    List<String> notes = new ArrayList<>();
    typedLine(change, who).ifPresent(line -> notes.add("Typed at this time: " + line));
    change.failure().ifPresent(reason -> notes.add("Failed: " + reason.strip()));
    EntryKind ofResponder = change.failure().isEmpty() ? EntryKind.CHANGE : EntryKind.FAILED_CHANGE;
    return new Entry(
        change.atNanos(),
        change.isByTrainer() ? EntryKind.COMPLICATION : ofResponder,
        who,
        change.description(),
        notes);
  }

  private Optional<String> typedLine(Change change, String who) {
    List<TimedCommand> commands = review.request().commands();
    List<ShellLine> own = review.path().stream().filter(each -> each.who().equals(who)).toList();
    return ReviewText.typedLine(commands.get(change.command()), commands, own);
  }
}
