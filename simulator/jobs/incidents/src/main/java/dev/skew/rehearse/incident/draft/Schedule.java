package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.draft.RowDecision.Part;
import dev.skew.rehearse.incident.impact.Fact;
import dev.skew.rehearse.incident.impact.Impact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;

/** Turns decisions into timeline entries, and moves the responders' actions. */
final class Schedule {

  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  /**
   * The duration of a fault whose start and end have the same timestamp, which is usually a whole
   * minute.
   */
  static final Duration SHORTEST_FAULT = Duration.ofSeconds(30);

  /** The topics of the actions that only a running server accepts. */
  private static final Set<String> ONLINE =
      Words.of(
          "read-only writable follow start-replication purge-binlogs resume-replay defrag"
              + " snapshot repair drain flush major-compaction");

  private Schedule() {}

  /**
   * The entries, in row order. An {@code end} of an entry that is absent or cannot end has no
   * effect.
   */
  static List<DraftEntry> entries(List<Row> rows, List<RowDecision> decisions) {
    Map<String, DraftEntry> entries = new LinkedHashMap<>();
    for (int row = 0; row < rows.size(); row++) {
      List<Part> parts = decisions.get(row).parts();
      long atNanos = rows.get(row).offsetNanos();
      for (int position = 0; position < parts.size(); position++) {
        Part part = parts.get(position);
        if (Commands.isEnd(part.command())) {
          Commands.ended(part.command())
              .forEach(
                  id -> entries.computeIfPresent(id, (key, entry) -> end(entry, atNanos, part)));
        } else {
          String id = Commands.id(row, position);
          entries.put(id, new DraftEntry(id, row, part, atNanos, null, ""));
        }
      }
    }
    return List.copyOf(entries.values());
  }

  private static DraftEntry end(DraftEntry entry, long atNanos, Part part) {
    if (entry.end() != null || !Commands.canEnd(entry.command())) {
      return entry;
    }
    long endNanos =
        atNanos > entry.atNanos() ? atNanos : entry.atNanos() + SHORTEST_FAULT.toNanos();
    return entry.withTimes(entry.atNanos(), new DraftEntry.End(endNanos, part.isAction()));
  }

  /**
   * Dates the faults that were found later at the start of the impact, and ends with it those that
   * no row ends. A fault that an action follows stays, as a replaced primary must.
   */
  static List<DraftEntry> alignedWith(Impact impact, List<DraftEntry> entries) {
    long lastAction =
        entries.stream()
            .filter(entry -> entry.part().isAction())
            .mapToLong(DraftEntry::atNanos)
            .max()
            .orElse(Long.MIN_VALUE);
    DraftEntry.End end = impact.severity().isPresent() ? ImpactReplay.end(impact) : null;
    long start = impact.start().map(Fact::value).orElse(Long.MAX_VALUE);
    long firstFault =
        entries.stream()
            .filter(entry -> !entry.part().isAction())
            .mapToLong(DraftEntry::atNanos)
            .min()
            .orElse(start);
    List<DraftEntry> aligned = new ArrayList<>();
    for (DraftEntry entry : entries) {
      // Users were hurt before any fault is reported, so the first one is older than its row.
      boolean isOlder =
          end != null
              && entry.atNanos() == firstFault
              && firstFault < end.atNanos()
              && !entry.part().isAction();
      long atNanos =
          entry.part().isFoundLater() || isOlder
              ? Math.min(entry.atNanos(), start)
              : entry.atNanos();
      boolean endsWithImpact =
          end != null
              && entry.end() == null
              && !entry.part().isAction()
              && Commands.canEnd(entry.command())
              && lastAction < atNanos
              && atNanos < end.atNanos();
      aligned.add(entry.withTimes(atNanos, endsWithImpact ? end : entry.end()));
    }
    return aligned;
  }

  /** A node that would refuse an action, because its last entry has left it down. */
  static Optional<String> downTarget(DraftEntry action, List<DraftEntry> entries) {
    return !isOnline(action)
        ? Optional.empty()
        : DraftInventory.nodesIn(action.command().replaceFirst(" --source \\S+", "")).stream()
            .filter(node -> isDown(node, action.atNanos(), entries))
            .findFirst();
  }

  private static boolean isOnline(DraftEntry entry) {
    return entry.part().isAction() && ONLINE.contains(Vocabulary.STANDARD.topicOf(entry.command()));
  }

  private static boolean isDown(String node, long atNanos, List<DraftEntry> entries) {
    return entries.stream()
        .filter(each -> each.atNanos() < atNanos)
        .filter(each -> !isOnline(each))
        .filter(
            each ->
                DraftInventory.nodesIn(each.command()).contains(node)
                    || each.command().contains("role:" + DraftInventory.groupOf(node)))
        .reduce((one, other) -> one.atNanos() > other.atNanos() ? one : other)
        .filter(
            last -> last.command().matches("chaos (node crash|unit stop) (?!.*(--duration|&&)).*"))
        .filter(last -> last.end() == null || last.lastNanos() > atNanos)
        .isPresent();
  }

  /** Actions keep their order, and none moves before the fault that precedes it. */
  static List<DraftEntry> shiftActions(List<DraftEntry> entries, Duration sooner) {
    NavigableSet<Long> faults = new TreeSet<>();
    NavigableSet<Long> actions = new TreeSet<>();
    for (DraftEntry entry : entries) {
      (entry.part().isAction() ? actions : faults).add(entry.atNanos());
      DraftEntry.End end = entry.end();
      if (end != null && end.isAction()) {
        actions.add(end.atNanos());
      }
    }
    Map<Long, Long> moved = new HashMap<>();
    long previous = Long.MIN_VALUE;
    for (long at : actions) {
      Long fault = faults.floor(at);
      long earliest = fault == null ? at : Math.max(fault, previous) + SECOND;
      previous = Math.min(at, Math.max(at - sooner.toNanos(), earliest));
      moved.put(at, previous);
    }
    return entries.stream().map(entry -> move(entry, at -> moved.getOrDefault(at, at))).toList();
  }

  private static DraftEntry move(DraftEntry entry, LongUnaryOperator moved) {
    long atNanos = entry.part().isAction() ? moved.applyAsLong(entry.atNanos()) : entry.atNanos();
    DraftEntry.End end = entry.end();
    if (end == null || !end.isAction()) {
      return entry.withTimes(atNanos, end);
    }
    return entry.withTimes(
        atNanos,
        new DraftEntry.End(Math.max(atNanos + SECOND, moved.applyAsLong(end.atNanos())), true));
  }
}
