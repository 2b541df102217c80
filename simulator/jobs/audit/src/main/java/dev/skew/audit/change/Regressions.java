package dev.skew.audit.change;

import dev.skew.audit.check.comment.Silences;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.rehearse.meter.Sentences;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns what a change loses into findings, one for each edit. */
public final class Regressions {
  private static final int MAX_EFFECTS = 2;
  private static final String UNDO = "undo the edit, or adapt the monitoring to it";

  private final Comparison comparison;
  private final List<Edit> edits;
  private final Blame blame;
  private final Acceptance acceptance;
  private final ChartEdits chartEdits;

  /**
   * The findings of the current revision, with those of the comparison.
   *
   * @param accepted the regressions that comments accept
   */
  public record Result(List<AuditFinding> findings, List<Silences.Silenced> accepted) {}

  /**
   * Compares two revisions.
   *
   * @param audit audits the current revision without one of the edits
   */
  public Regressions(Answers before, Answers now, Function<Revision, Answers> audit) {
    this.comparison = new Comparison(before, now);
    this.edits = Edits.between(before.revision(), now.revision());
    this.blame = new Blame(comparison, edits, audit);
    this.chartEdits = new ChartEdits(before.revision(), now.revision());
    this.acceptance = new Acceptance(comparison, chartEdits);
  }

  /** An earlier finding, with the names that its alerts have now. */
  public UnaryOperator<AuditFinding> renaming() {
    Map<AlertName, AlertName> names = new HashMap<>(); // never iterated
    for (Answers.Alert each : comparison.before().alerts()) {
      comparison.alerts().successorOf(each).ifPresent(now -> names.put(each.name(), now.name()));
    }
    return finding ->
        finding.affecting(
            finding.alerts().stream().map(each -> names.getOrDefault(each, each)).toList());
  }

  /** How much the comparison covers. */
  public Baseline.Coverage coverage() {
    List<Answers.Alert> earlier = comparison.before().alerts();
    return new Baseline.Coverage(
        earlier.stream().filter(each -> each.isWired() == Answer.YES).count(),
        earlier.stream().filter(each -> each.isWired() == Answer.UNKNOWN).count(),
        comparison.earlierFeeds().stream()
            .filter(each -> each.works().isPossible())
            .map(each -> each.job().part())
            .distinct()
            .count(),
        comparison.alerts().removed().stream().map(each -> each.name().name()).toList());
  }

  /**
   * Adds the regressions to the findings of the current revision. A new defect that already reports
   * the effect of an edit gets the edit as evidence instead.
   *
   * @param added the findings that the earlier revision lacks
   * @param newlySilenced the silenced findings that the earlier revision lacks
   */
  public Result addTo(
      List<AuditFinding> findings, List<AuditFinding> added, List<AuditFinding> newlySilenced) {
    List<Loss> losses =
        comparison.losses().stream()
            .filter(loss -> newlySilenced.stream().noneMatch(each -> reports(each, loss)))
            .toList();
    Result result = new Result(new ArrayList<>(findings), new ArrayList<>());
    if (blame.hasSuspects()) {
      Map<Edit, List<Loss>> bySource = new LinkedHashMap<>();
      for (Blame.Cause cause : blame.causesOf(losses)) {
        bySource
            .computeIfAbsent(chartEdits.sourceOf(cause.edit()), key -> new ArrayList<>())
            .addAll(cause.losses());
      }
      bySource.forEach((edit, same) -> report(Optional.of(edit), same, added, result));
    } else {
      report(Optional.empty(), losses, added, result);
    }
    unreadEdits().ifPresent(note -> add(note, result));
    result.findings.sort(
        Comparator.comparing(AuditFinding::level).thenComparing(AuditFinding::place));
    return result;
  }

  private static boolean reports(AuditFinding finding, Loss loss) {
    return !Collections.disjoint(finding.broken(), loss.parts())
        || (!loss.alerts().isEmpty() && finding.alerts().containsAll(loss.alerts()));
  }

  private void report(
      Optional<Edit> edit, List<Loss> losses, List<AuditFinding> added, Result result) {
    Optional<AuditFinding> known =
        added.stream()
            .filter(each -> each.level() != Level.NOTE)
            .filter(each -> losses.stream().anyMatch(loss -> reports(each, loss)))
            .findFirst();
    if (known.isPresent()) {
      List<Fact> cause =
          edit
              .map(Edit::describe)
              .filter(each -> !each.origin().equals(known.get().place()))
              .stream()
              .toList();
      result.findings.replaceAll(
          each -> isSameDefect(each, known.get()) ? each.startingWith(cause) : each);
      return;
    }
    List<Loss> open = new ArrayList<>();
    Map<Fact, List<Loss>> accepted = new LinkedHashMap<>();
    for (Loss loss : losses) {
      List<AlertName> rest =
          loss.alerts().stream().filter(each -> acceptance.reasonFor(each).isEmpty()).toList();
      Optional<Fact> reason =
          acceptance
              .reasonFor(edit, loss)
              .or(
                  () ->
                      loss.alerts().stream()
                          .filter(any -> rest.isEmpty())
                          .findFirst()
                          .flatMap(acceptance::reasonFor));
      if (reason.isPresent()) {
        accepted.computeIfAbsent(reason.get(), key -> new ArrayList<>()).add(loss);
      } else {
        open.add(loss.withAlerts(rest));
      }
    }
    accepted.forEach(
        (reason, same) ->
            result.accepted.add(new Silences.Silenced(finding(edit, same, UNDO), reason)));
    if (!open.isEmpty()) {
      add(absorbingNotes(edit, open, added, result), result);
    }
  }

  /** A new note that a regression cites has the same cause, and knows the better fix. */
  private AuditFinding absorbingNotes(
      Optional<Edit> edit, List<Loss> losses, List<AuditFinding> added, Result result) {
    AuditFinding finding = finding(edit, losses, UNDO);
    List<AuditFinding> cited =
        added.stream()
            .filter(each -> finding.level() != Level.NOTE && each.level() == Level.NOTE)
            .filter(each -> finding.evidence().contains(each.asFact()))
            .toList();
    result.findings.removeAll(cited);
    return cited.isEmpty()
        ? finding
        : finding(edit, losses, cited.get(0).fix())
            .because(cited.stream().flatMap(each -> each.evidence().stream()).toList());
  }

  private void add(AuditFinding finding, Result result) {
    acceptance
        .reasonForNote(finding)
        .ifPresentOrElse(
            reason -> result.accepted.add(new Silences.Silenced(finding, reason)),
            () -> result.findings.add(finding));
  }

  private static boolean isSameDefect(AuditFinding first, AuditFinding second) {
    return first.place().equals(second.place()) && first.message().equals(second.message());
  }

  private AuditFinding finding(Optional<Edit> edit, List<Loss> all, String repair) {
    Loss.Kind gravest = Collections.min(all.stream().map(Loss::kind).toList());
    List<Loss> losses = all.stream().filter(each -> each.kind() == gravest).toList();
    List<AlertName> alerts = losses.stream().flatMap(each -> each.alerts().stream()).toList();
    Optional<Fact> cause = edit.map(Edit::describe);
    Origin place =
        cause
            .map(Fact::origin)
            .or(() -> alerts.stream().map(AlertName::origin).findFirst())
            .orElse(Origin.ASSUMED);
    String subject =
        edit.map(each -> FileNames.lastTwo(ChartEdits.pathOf(each)))
            .orElse(losses.get(0).subject());
    AuditFinding finding =
        switch (gravest) {
          case UNDECIDED ->
              ChangeChecks.NOT_COMPARED.note(
                  place,
                  messageOf(losses),
                  "after the deployment, run skew audit with the address of the server");
          case DELAY ->
              ChangeChecks.DELAYED_PAGE.note(
                  place, messageOf(losses), "check the value and the unit of for");
          case REGRESSION ->
              ChangeChecks.REGRESSION.warning(
                  place,
                  messageOf(losses),
                  "%s; if the change is intended, add the comment # skew ignore regression %s: REASON"
                      .formatted(repair, subject));
        };
    return finding
        .affecting(alerts)
        .because(cause.stream().toList())
        .because(
            edit.stream()
                .flatMap(each -> chartEdits.behind(each).stream())
                .map(Edit::describe)
                .toList())
        .because(losses.stream().flatMap(each -> each.evidence().stream()).toList());
  }

  private static String messageOf(List<Loss> losses) {
    Map<String, Set<AlertName>> byEffect = new LinkedHashMap<>();
    losses.forEach(
        each ->
            byEffect
                .computeIfAbsent(each.effect(), key -> new LinkedHashSet<>())
                .addAll(each.alerts()));
    String effects =
        byEffect.entrySet().stream()
            .limit(MAX_EFFECTS)
            .map(
                each ->
                    each.getKey()
                        .replace(Loss.ALERTS, Sentences.count(each.getValue().size(), "alert")))
            .collect(Collectors.joining(", and "));
    int further = byEffect.size() - MAX_EFFECTS;
    return "the change "
        + effects
        + (further > 0 ? "; it has " + Sentences.count(further, "further effect") : "");
  }

  /** The edits in files about monitoring that either revision could not read. */
  private Optional<AuditFinding> unreadEdits() {
    Set<String> unread =
        Stream.of(comparison.before(), comparison.now())
            .flatMap(
                answers ->
                    answers.wiring().unread().stream()
                        .filter(each -> !each.subjects().isEmpty())
                        .map(each -> answers.revision().pathOf(each.origin())))
            .collect(Collectors.toSet());
    List<Fact> facts =
        edits.stream()
            .filter(each -> each.hasEffect() && unread.contains(each.version().path()))
            .map(Edit::describe)
            .toList();
    return facts.stream()
        .findFirst()
        .map(
            first ->
                ChangeChecks.NOT_COMPARED
                    .note(
                        first.origin(),
                        "the change touches monitoring that Skew could not read",
                        "add --render for a Helm chart, or review these edits yourself")
                    .because(facts));
  }
}
