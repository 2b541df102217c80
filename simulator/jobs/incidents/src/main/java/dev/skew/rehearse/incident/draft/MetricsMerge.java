package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.draft.Draft.Origin;
import dev.skew.rehearse.incident.draft.RowDecision.Part;
import dev.skew.rehearse.incident.impact.Impact;
import dev.skew.rehearse.incident.metrics.Finding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Pairs the faults in the metrics with the rows that describe them, so that each runs once. */
final class MetricsMerge {

  /** Rows have imprecise times, often the time at which a fault was noticed. */
  private static final long TOLERANCE_NANOS = Duration.ofMinutes(10).toNanos();

  private static final Set<String> OUTAGES = Words.of("crash pause partition");

  private final AlignedMetrics metrics;
  private final Impact impact;

  /** The finding of each entry that has one, by ID. */
  private final Map<String, Finding> pairs = new HashMap<>();

  private final List<Finding> unpaired;

  /** Pairs by kind first. A row whose nodes were a guess then takes any finding of its time. */
  MetricsMerge(AlignedMetrics metrics, Impact impact, List<DraftEntry> entries) {
    this.impact = impact;
    this.metrics = metrics;
    this.unpaired = new ArrayList<>(metrics.findings());
    pair(entries, MetricsMerge::isSame);
    pair(
        entries,
        (entry, finding) ->
            entry.part().isAssumed() && !entry.part().isAction() && !finding.kind().isAction());
  }

  private void pair(List<DraftEntry> entries, BiPredicate<DraftEntry, Finding> fits) {
    for (Finding finding : List.copyOf(unpaired)) {
      long startNanos = metrics.offset(finding.start());
      Optional<DraftEntry> nearest =
          entries.stream()
              .filter(entry -> !pairs.containsKey(entry.id()))
              .filter(entry -> isConcurrent(entry, finding) && fits.test(entry, finding))
              .min(Comparator.comparingLong(entry -> Math.abs(entry.atNanos() - startNanos)));
      if (nearest.isPresent()) {
        pairs.put(nearest.get().id(), finding);
        unpaired.remove(finding);
      }
    }
  }

  private boolean isConcurrent(DraftEntry entry, Finding finding) {
    Instant end = endOf(finding);
    return entry.atNanos() >= metrics.offset(finding.start()) - TOLERANCE_NANOS
        && entry.atNanos() <= metrics.offset(end) + TOLERANCE_NANOS;
  }

  private Instant endOf(Finding finding) {
    if (finding.end() != null) {
      return finding.end();
    }
    return finding.kind().isAction() ? finding.start() : metrics.analysis().end();
  }

  private static boolean isSame(DraftEntry entry, Finding finding) {
    String topic = Vocabulary.STANDARD.topicOf(entry.command());
    List<String> named = DraftInventory.nodesIn(entry.command());
    return canBe(finding, topic)
        && (entry.part().isAssumed()
            || named.isEmpty()
            || !Collections.disjoint(named, finding.nodes()));
  }

  private static boolean canBe(Finding finding, String topic) {
    return Stream.concat(Stream.of(finding.kind()), finding.alternatives().stream())
        .anyMatch(kind -> Words.of(kind.topics()).contains(topic));
  }

  /** A suggestion with the command that the metrics support. */
  RowDecision revise(RowDecision decision, int row, long atNanos) {
    if (decision.origin() != Origin.SUGGESTED || decision.parts().isEmpty()) {
      return decision;
    }
    List<Part> parts = new ArrayList<>(decision.parts());
    List<String> evidence = new ArrayList<>();
    for (int position = 0; position < parts.size(); position++) {
      Finding finding = pairs.get(Commands.id(row, position));
      if (finding != null) {
        Part part = parts.get(position);
        parts.set(position, new Part(command(part.command(), finding), part.isAction(), false));
        evidence.add(finding.evidence());
      }
    }
    if (!evidence.isEmpty()) {
      return new RowDecision(parts, Origin.METRICS, String.join(" ", evidence));
    }
    boolean isUnseen =
        metrics.covers(atNanos)
            && parts.stream().anyMatch(part -> !part.isAction() && !Commands.isEnd(part.command()));
    String reason =
        (decision.reason().isEmpty() ? "" : decision.reason() + "; ") + "not found in the metrics";
    return isUnseen ? new RowDecision(parts, decision.origin(), reason) : decision;
  }

  /**
   * If the metrics cannot distinguish a crash, a pause and a partition, the row takes precedence.
   */
  private static String command(String suggested, Finding finding) {
    String topic = Vocabulary.STANDARD.topicOf(suggested);
    return canBe(finding, topic)
            && OUTAGES.contains(topic)
            && (finding.flags().isEmpty() || !Words.of(finding.kind().topics()).contains(topic))
        ? Commands.withoutDuration(suggested)
            .replaceFirst("--nodes \\S+", "--nodes " + String.join(",", finding.nodes()))
        : finding.command();
  }

  /**
   * Gives entries the times in the metrics, and adds the findings that no row describes.
   *
   * @param suggested the entries before the user's changes
   */
  List<DraftEntry> apply(List<DraftEntry> entries, List<DraftEntry> suggested) {
    Map<String, String> commands =
        suggested.stream().collect(Collectors.toMap(DraftEntry::id, DraftEntry::command));
    List<DraftEntry> merged = new ArrayList<>();
    List<DraftEntry> written = new ArrayList<>();
    for (DraftEntry entry : entries) {
      Finding finding = pairs.get(entry.id());
      boolean isUnchanged = entry.command().equals(commands.get(entry.id()));
      boolean isUntimed = Commands.withoutDuration(entry.command()).equals(entry.command());
      merged.add(finding != null && isUnchanged && isUntimed ? timed(entry, finding) : entry);
      if (finding == null && !isUnchanged) {
        written.add(entry);
      }
    }
    for (Finding finding : unpaired) {
      if (written.stream()
          .noneMatch(entry -> isConcurrent(entry, finding) && isSame(entry, finding))) {
        int index = metrics.findings().indexOf(finding);
        metrics
            .part(index)
            .map(part -> new DraftEntry(Draft.findingId(index), -1, part, 0, null, ""))
            .ifPresent(entry -> merged.add(timed(entry, finding)));
      }
    }
    return merged;
  }

  /** Whether it ends about when responders ended the impact, so that a what-if can move its end. */
  private boolean isEndedByAction(Finding finding) {
    DraftEntry.End stated = ImpactReplay.end(impact);
    Instant end = finding.end();
    return stated != null
        && end != null
        && impact.ending().filter(each -> each.value().isAction()).isPresent()
        && Math.abs(metrics.offset(end) - stated.atNanos()) <= TOLERANCE_NANOS;
  }

  private DraftEntry timed(DraftEntry entry, Finding finding) {
    long atNanos = metrics.offset(finding.start());
    DraftEntry.End stated = entry.end();
    boolean isAction =
        entry.part().isAction()
            || (stated != null && stated.isAction())
            || isEndedByAction(finding);
    boolean endsUnrecorded =
        stated != null && !metrics.covers(stated.atNanos()) && stated.atNanos() > atNanos;
    DraftEntry.End end =
        finding
            .duration()
            .filter(any -> Commands.canEnd(entry.command()))
            .map(length -> new DraftEntry.End(atNanos + length.toNanos(), isAction))
            .orElse(endsUnrecorded ? stated : null);
    String evidence = finding.summary() + ". " + finding.evidence();
    return new DraftEntry(entry.id(), entry.row(), entry.part(), atNanos, end, evidence);
  }
}
