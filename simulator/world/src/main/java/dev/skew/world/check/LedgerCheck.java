package dev.skew.world.check;

import dev.skew.kernel.SimTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Gives the verdict of a {@link WriteLedger} on the invariant that no acknowledged write is lost.
 * It waits for the end of the run, because lost data can come back until then.
 */
final class LedgerCheck implements Checker {

  private static final int MAX_LISTED = 5;

  private final WriteLedger ledger;
  private final Findings findings;
  private long reportedCount;

  LedgerCheck(WriteLedger ledger, Findings findings) {
    this.ledger = ledger;
    this.findings = findings;
  }

  @Override
  public void finish(long atNanos, StoreView store) {
    conclude(atNanos);
  }

  @Override
  public void abandon(long atNanos) {
    conclude(atNanos);
  }

  private void conclude(long atNanos) {
    ledger.review(atNanos, LossCause.ROLLED_BACK);
    reportOutOfReach(ledger.outOfReach().size());
    reportUnjudged(ledger.unjudged());
    reportLosses(atNanos);
  }

  /** Each cause is one violation, at the time of its first loss. */
  private void reportLosses(long atNanos) {
    Map<LossCause, List<LostWrite>> byCause = new LinkedHashMap<>();
    ledger
        .losses()
        .forEach(loss -> byCause.computeIfAbsent(loss.cause(), any -> new ArrayList<>()).add(loss));
    ledger.lossesByCause().keySet().forEach(cause -> byCause.putIfAbsent(cause, List.of()));
    byCause.forEach(
        (cause, losses) -> {
          long count = ledger.lossesByCause().getOrDefault(cause, 0L);
          long firstNanos = losses.isEmpty() ? atNanos : losses.get(0).atNanos();
          findings.violations(
              count, firstNanos, detail(cause, count) + period(losses), evidence(losses));
        });
  }

  /** Such a write survives if its server starts again, and is lost if another one takes over. */
  private void reportOutOfReach(int count) {
    findings.measure(CheckSuite.OUT_OF_REACH, count);
    if (count > 0) {
      findings.undecided(
          String.format(
              Locale.ROOT,
              "%,d %s out of reach on stopped nodes; let the run go on until those have started or been replaced",
              count,
              count == 1 ? "write is" : "writes are"));
    }
  }

  private void reportUnjudged(WriteLedger.Unjudged unjudged) {
    findings.measure("unresolved", (double) unjudged.total());
    if (unjudged.ofCounters() > 0) {
      findings.undecided("counters and sets are not checked");
    }
    if (unjudged.corrupted() > 0) {
      findings.undecided("the store has values that no client wrote");
    }
    if (unjudged.perhapsDeleted() > 0) {
      findings.undecided(
          "a key is absent that a deletion without an answer may or may not have removed; take the deletions out of the workload's mix");
    }
    if (unjudged.beyondRetention() > 0) {
      findings.beyondRetention(
          unjudged.beyondRetention(),
          "the data went back further than the retained history",
          "acknowledgedWrites and retention.writeDigests");
    }
  }

  @Override
  public void measure() {
    findings.checked(ledger.acknowledgedCount() - reportedCount);
    reportedCount = ledger.acknowledgedCount();
    findings.measure("acknowledged", (double) ledger.acknowledgedCount());
    findings.measure("lost", (double) ledger.lostCount());
    for (LossCause cause : LossCause.values()) {
      findings.measure(cause.label(), (double) ledger.lossesByCause().getOrDefault(cause, 0L));
    }
  }

  private static String detail(LossCause cause, long count) {
    return String.format(
        Locale.ROOT,
        "%,d acknowledged %s lost: %s",
        count,
        count == 1 ? "write was" : "writes were",
        LossCause.describe(Map.of(cause, count)));
  }

  /** A violation has the time of its first loss, which would mislead if others came much later. */
  private static String period(List<LostWrite> losses) {
    long lastNanos = losses.isEmpty() ? 0 : losses.get(losses.size() - 1).atNanos();
    return losses.isEmpty() || lastNanos - losses.get(0).atNanos() < SimTime.SECOND
        ? ""
        : String.format(Locale.ROOT, "; the last at %.1f s", lastNanos / 1e9);
  }

  private static String evidence(List<LostWrite> losses) {
    return losses.stream()
        .limit(MAX_LISTED)
        .map(LedgerCheck::line)
        .collect(Collectors.joining("\n"));
  }

  private static String line(LostWrite loss) {
    AcknowledgedWrite write = loss.write();
    return "%s %s wrote %s -> lost at %s"
        .formatted(
            EvidenceFormat.span(write.startNanos(), write.acknowledgedNanos()),
            write.client().name(),
            write.key(),
            EvidenceFormat.time(loss.atNanos()));
  }
}
