package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.draft.Draft.Origin;
import dev.skew.rehearse.incident.draft.PhraseRule.Scope;
import dev.skew.rehearse.incident.draft.RowDecision.Part;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Turns the mentions of rows into commands, in time order, keeping track of the active faults. */
final class Suggester {

  /** Bounds the size of the scenario, and the work per row. */
  static final int MAX_COMMANDS = 500;

  static final String NOTHING_TO_END = "no active fault matches this recovery";
  static final String LIMIT_REACHED = "a draft is limited to " + MAX_COMMANDS + " commands";

  /** "Restarting db-1" and "db-1 restarted" within this time are one action. */
  private static final long SAME_ACTION_NANOS = Duration.ofMinutes(15).toNanos();

  private static final Set<String> AGAIN = Words.of("again another second recurs");
  private static final Set<String> OUTAGES = Words.of("crash pause partition disk disk-full");

  /** An earlier command. */
  private record Event(
      String id,
      int row,
      PhraseRule.Kind kind,
      String topic,
      ClauseTarget target,
      long atNanos,
      boolean canEnd) {
    boolean isAction() {
      return kind == PhraseRule.Kind.ACTION;
    }

    boolean isAbout(String other, ClauseTarget nodes) {
      return topic.equals(other) && target.overlaps(nodes);
    }
  }

  private final List<Row> rows;
  private final List<ParsedRow> parsedRows;
  private final TargetResolver targets;
  private final List<Event> history = new ArrayList<>();
  private final List<Event> active = new ArrayList<>();
  private final int lastFinding;
  private boolean isResolved;

  private final List<Part> parts = new ArrayList<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private int row;

  private Suggester(List<Row> rows, List<ParsedRow> parsedRows, DraftInventory inventory) {
    this.rows = rows;
    this.parsedRows = parsedRows;
    this.targets = new TargetResolver(inventory);
    this.lastFinding =
        IntStream.range(0, rows.size())
            .filter(index -> findsCause(parsedRows.get(index)))
            .max()
            .orElse(-1);
  }

  /** One decision per row. */
  static List<RowDecision> suggest(
      List<Row> rows, List<ParsedRow> parsedRows, DraftInventory inventory) {
    Suggester suggester = new Suggester(rows, parsedRows, inventory);
    return IntStream.range(0, rows.size()).mapToObj(suggester::decide).toList();
  }

  private static boolean findsCause(ParsedRow parsed) {
    return parsed.mentions().stream()
        .map(found -> found.get(0))
        .anyMatch(
            each ->
                each.rule().kind() == PhraseRule.Kind.FAULT
                    && each.skipReason().isEmpty()
                    && each.clause().mood() == Clause.Mood.FINDING);
  }

  private RowDecision decide(int index) {
    row = index;
    String given = rows.get(row).fault();
    if (given.isEmpty() && parsedRows.get(row).mentions().isEmpty()) {
      return RowDecision.NONE;
    }
    if (history.size() >= MAX_COMMANDS) {
      return RowDecision.annotation(LIMIT_REACHED);
    }
    parts.clear();
    notes.clear();
    if (!given.isEmpty()) {
      return given(given);
    }
    boolean hasFault = hasFault(parsedRows.get(row));
    parsedRows.get(row).mentions().stream()
        .sorted(Comparator.comparing(found -> hasFault && found.get(0).rule().isSymptom()))
        .forEach(this::consider);
    if (!parts.isEmpty()) {
      notes.removeAll(
          List.of(
              NOTHING_TO_END, "read as an effect of row " + (row + 1), "repeats row " + (row + 1)));
    }
    return new RowDecision(List.copyOf(parts), Origin.SUGGESTED, String.join("; ", notes));
  }

  private static boolean hasFault(ParsedRow parsed) {
    return parsed.mentions().stream()
        .anyMatch(found -> found.get(0).rule().kind() == PhraseRule.Kind.FAULT);
  }

  /** A given command is kept as it is, but later rows do not repeat it. */
  private RowDecision given(String command) {
    RowDecision decision = RowDecision.parse(command, Origin.GIVEN);
    PhraseRule.Kind kind = decision.isAction() ? PhraseRule.Kind.ACTION : PhraseRule.Kind.FAULT;
    ClauseTarget anywhere = new ClauseTarget("", List.of(), List.of(), false);
    Event event =
        new Event("", row, kind, Vocabulary.STANDARD.topicOf(command), anywhere, now(), false);
    history.add(event);
    active.add(event);
    return decision;
  }

  private long now() {
    return rows.get(row).offsetNanos();
  }

  private void consider(List<Mention> alternatives) {
    for (Mention mention : preferringRepair(alternatives)) {
      Optional<ClauseTarget> target = targets.of(mention, parsedRows.get(row));
      if (!mention.skipReason().isEmpty()) {
        notes.add(mention.skipReason());
        return;
      }
      if (target.isPresent()) {
        if (mention.rule().isFault()) {
          addFault(mention, target.get());
        } else {
          respond(mention, target.get());
        }
        return;
      }
    }
  }

  /** "Reverted the BGP change" is also a rollback, but only one of its matches ends a fault. */
  private List<Mention> preferringRepair(List<Mention> alternatives) {
    PhraseRule first = alternatives.get(0).rule();
    if (first.isFault() || !first.template().isEmpty()) {
      return alternatives;
    }
    for (Mention mention : alternatives) {
      Optional<ClauseTarget> target = targets.of(mention, parsedRows.get(row));
      if (target.isPresent() && !endedBy(mention.rule(), target.get()).isEmpty()) {
        return List.of(mention);
      }
    }
    return alternatives;
  }

  private void addFault(Mention mention, ClauseTarget target) {
    PhraseRule rule = mention.rule();
    boolean isFinding = mention.clause().mood() == Clause.Mood.FINDING;
    boolean isNew = mention.clause().hasAny(AGAIN) || (target.isStated() && !isFinding);
    Optional<Event> same =
        latest(isNew ? active : history, event -> event.isAbout(rule.topic(), target))
            .filter(
                event ->
                    !(mention.clause().has("another") || mention.clause().has("second"))
                        || rule.topic().equals("leap"));
    Optional<Event> cause =
        latest(active, event -> !event.isAction() && explains(event, rule, target));
    if (same.isPresent()) {
      notes.add("repeats row " + (same.get().row() + 1));
    } else if (rule.isSymptom() && cause.isPresent()) {
      notes.add("read as an effect of row " + (cause.get().row() + 1));
    } else if (rule.isSymptom() && lastFinding > row && !rule.topic().equals("crash")) {
      notes.add("read as an effect of the cause in row " + (lastFinding + 1));
    } else if (isFinding && isResolved) {
      notes.add("a finding after the incident was resolved");
    } else if (emit(mention, target)) {
      isResolved = false;
      if (rule.isSymptom()) {
        notes.add("the row gives a symptom, and its cause is assumed");
      } else if (isFinding) {
        notes.add("the fault probably began before this row");
      }
    }
  }

  /** Any fault can explain lag or errors, but a node that is down needs a fault of its own. */
  private static boolean explains(Event fault, PhraseRule symptom, ClauseTarget target) {
    boolean isDown =
        symptom.topic().equals("crash") || (OUTAGES.contains(symptom.topic()) && target.isStated());
    return !isDown || fault.target().overlaps(target);
  }

  private void respond(Mention mention, ClauseTarget target) {
    PhraseRule rule = mention.rule();
    if (rule.topic().equals("resolved")) {
      resolve();
      return;
    }
    List<Event> ended = ParsedRow.isIneffective(rows.get(row)) ? List.of() : endedBy(rule, target);
    Optional<Event> same =
        latest(history, event -> event.isAbout(rule.topic(), target) && isRecent(event, target));
    if (!ended.isEmpty()) {
      end(ended, rule.kind() == PhraseRule.Kind.ACTION);
      history.add(new Event("", row, rule.kind(), rule.topic(), target, now(), false));
    } else if (!rule.after().isEmpty()) {
      undo(mention, target);
    } else if (rule.template().isEmpty()) {
      notes.add(NOTHING_TO_END);
    } else if (same.isPresent() && !mention.clause().hasAny(AGAIN) && !isAdjustment(mention)) {
      notes.add("repeats row " + (same.get().row() + 1));
    } else {
      addAction(mention, target);
    }
  }

  /** Without a new fault or a named node, a later mention still means the earlier action. */
  private boolean isRecent(Event action, ClauseTarget target) {
    return now() - action.atNanos() < SAME_ACTION_NANOS
        || (!target.isStated()
            && latest(history, event -> !event.isAction() && event.row() > action.row()).isEmpty());
  }

  /** As when traffic is readmitted in steps. */
  private static boolean isAdjustment(Mention mention) {
    return mention.rule().scope() == Scope.SERVICE
        && (mention.clause().has(RowToken.PERCENT) || mention.clause().has(RowToken.DURATION));
  }

  /** A recovery that names no node ends only the latest fault that fits. */
  private List<Event> endedBy(PhraseRule rule, ClauseTarget target) {
    List<Event> matching =
        active.stream()
            .filter(event -> event.canEnd() && rule.ends().contains(event.topic()))
            .filter(event -> event.target().overlaps(target))
            .toList();
    boolean endsAll = target.isStated() || matching.isEmpty() || rule.ends().contains("admit");
    return endsAll ? matching : matching.subList(matching.size() - 1, matching.size());
  }

  private void end(List<Event> events, boolean isAction) {
    active.removeAll(events);
    parts.add(new Part(Commands.end(events.stream().map(Event::id).toList()), isAction, false));
  }

  /** A replaced primary stays down: it would return as a second writable server. */
  private void resolve() {
    isResolved = true;
    List<Event> faults =
        active.stream()
            .filter(event -> event.canEnd() && !event.isAction())
            .filter(
                event -> !(OUTAGES.contains(event.topic()) && isReplacedPrimary(event.target())))
            .toList();
    if (!faults.isEmpty()) {
      end(faults, false);
      notes.add("no earlier row reports the end of the fault");
    }
  }

  private boolean isReplacedPrimary(ClauseTarget target) {
    return target.nodes().contains(targets.formerPrimary())
        && !targets.formerPrimary().equals(targets.primary());
  }

  private void undo(Mention mention, ClauseTarget target) {
    Optional<Event> earlier =
        latest(active, event -> event.isAbout(mention.rule().after(), target));
    if (earlier.isEmpty()) {
      PhraseRule rule = mention.rule();
      notes.add(
          rule.ends().isEmpty() ? "needs an earlier " + rule.after() + " action" : NOTHING_TO_END);
    } else if (emit(
        mention, earlier.get().target().nodes().isEmpty() ? target : earlier.get().target())) {
      active.remove(earlier.get());
    }
  }

  /** An action that names no node applies to that of the latest fault. */
  private void addAction(Mention mention, ClauseTarget target) {
    PhraseRule rule = mention.rule();
    boolean needsNodes = rule.template().matches(".*\\{nodes?}.*") && !target.isStated();
    Optional<ClauseTarget> resolved =
        needsNodes ? latestFaultIn(target.group(), rule) : Optional.of(target);
    if (resolved.isEmpty()) {
      notes.add("an action on unknown nodes");
    } else if (emit(mention, resolved.get()) && rule.topic().equals("promote")) {
      targets.promote(resolved.get().nodes().get(0));
    }
  }

  private Optional<ClauseTarget> latestFaultIn(String group, PhraseRule rule) {
    return latest(history, event -> !event.isAction() && event.target().group().equals(group))
        .map(event -> event.target().nodes())
        .filter(nodes -> rule.scope() != Scope.REPLICA || !nodes.contains(targets.primary()))
        .map(nodes -> new ClauseTarget(group, nodes, List.of(), false));
  }

  private boolean emit(Mention mention, ClauseTarget target) {
    PhraseRule rule = mention.rule();
    boolean isPrimaryLost =
        active.stream()
            .anyMatch(
                event ->
                    OUTAGES.contains(event.topic())
                        && event.target().nodes().contains(targets.primary()));
    CommandTemplate template =
        new CommandTemplate(mention.clause(), target, targets, isPrimaryLost);
    Optional<String> command = template.fill(rule);
    if (command.isEmpty()) {
      notes.add("its size is missing or out of range");
      return false;
    }
    if (!template.assumptions().isEmpty()) {
      notes.add("assumed " + String.join(" and ", template.assumptions()));
    }
    String id = Commands.id(row, parts.size());
    boolean canEnd = Commands.canEnd(command.get());
    Event event = new Event(id, row, rule.kind(), rule.topic(), target, now(), canEnd);
    history.add(event);
    if (!command.get().contains("--duration")) {
      active.add(event);
    }
    parts.add(new Part(command.get(), !rule.isFault(), !target.isStated()));
    return true;
  }

  private static Optional<Event> latest(List<Event> events, Predicate<Event> test) {
    for (int i = events.size() - 1; i >= 0; i--) {
      if (test.test(events.get(i))) {
        return Optional.of(events.get(i));
      }
    }
    return Optional.empty();
  }
}
