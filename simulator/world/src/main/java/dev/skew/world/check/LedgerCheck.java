package dev.skew.world.check;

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
    findings.measure(CheckSuite.OUT_OF_REACH, ledger.outOfReach().size());
    reportUnjudged(ledger.unjudged());
    if (ledger.lostCount() > 0) {
      List<LostWrite> losses = ledger.losses();
      long firstNanos = losses.isEmpty() ? atNanos : losses.get(0).atNanos();
      findings.violations(ledger.lostCount(), firstNanos, detail(), evidence(losses));
    }
  }

  private void reportUnjudged(WriteLedger.Unjudged unjudged) {
    findings.measure(
        "unresolved",
        (double) (unjudged.ofCounters() + unjudged.corrupted() + unjudged.beyondRetention()));
    if (unjudged.ofCounters() > 0) {
      findings.undecided("counters and sets are not checked");
    }
    if (unjudged.corrupted() > 0) {
      findings.undecided("the store has values that no client wrote");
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

  private String detail() {
    long lost = ledger.lostCount();
    Map<LossCause, Long> causes = ledger.lossesByCause();
    return String.format(
        Locale.ROOT,
        "%,d acknowledged %s lost: %s",
        lost,
        lost == 1 ? "write was" : "writes were",
        LossCause.describe(causes));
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
