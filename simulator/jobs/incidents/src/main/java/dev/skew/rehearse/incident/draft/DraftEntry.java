package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.draft.RowDecision.Part;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the scenario's timeline. Times are offsets from the start of the incident.
 *
 * @param row -1 if it does not come from a row
 * @param end null if nothing ends it
 * @param evidence the supporting metrics; empty if it is not based on any
 * @param every the interval at which it repeats until its end; empty if it does not
 */
record DraftEntry(
    String id,
    int row,
    Part part,
    long atNanos,
    @Nullable End end,
    String evidence,
    Optional<String> every) {

  DraftEntry(String id, int row, Part part, long atNanos, @Nullable End end, String evidence) {
    this(id, row, part, atNanos, end, evidence, Optional.empty());
  }

  /**
   * The end of a fault or mitigation.
   *
   * @param isAction whether responders ended it
   */
  record End(long atNanos, boolean isAction) {}

  String command() {
    return part.command();
  }

  /** Whether it replays the impact, rather than a row or a finding. */
  boolean isOfImpact() {
    return id.startsWith(ImpactReplay.ID);
  }

  long lastNanos() {
    return end == null ? atNanos : end.atNanos();
  }

  DraftEntry withTimes(long newAtNanos, @Nullable End newEnd) {
    return new DraftEntry(id, row, part, newAtNanos, newEnd, evidence, every);
  }
}
