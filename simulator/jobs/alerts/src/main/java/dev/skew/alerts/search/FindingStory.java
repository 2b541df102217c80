package dev.skew.alerts.search;

import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.rehearse.writes.WriteDiagram;
import dev.skew.rehearse.writes.WriteSummary;
import dev.skew.world.check.LostUpdate;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How an invariant came to be violated, or data to be lost or stale.
 *
 * @param events the faults in words, what the system did last, and the violation, in time order
 * @param evidence the operations that the checker cites
 * @param losses the sentences of the run's summary about lost writes and wrong answers
 * @param write a write that was lost, or that a read missed
 * @param update the first update that was lost
 */
public record FindingStory(
    List<TimelineEntry> events,
    List<String> evidence,
    List<String> losses,
    Optional<HarmedWrite> write,
    Optional<HarmedUpdate> update) {

  /**
   * A lost update.
   *
   * @param remedy what prevents the loss, of the safeguards that its store offers
   */
  public record HarmedUpdate(LostUpdate loss, String remedy) {}

  /**
   * A write with its fate.
   *
   * @param acknowledgedNanos when the reply reached its client
   * @param explanation why it was lost or missed
   * @param replicas what the running replicas of its key had afterward
   */
  public record HarmedWrite(
      WriteSummary summary,
      OptionalLong acknowledgedNanos,
      String headline,
      List<String> explanation,
      List<WriteDiagram.Server> replicas) {}
}
