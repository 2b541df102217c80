package dev.skew.rehearse.meter;

import dev.skew.world.check.AcknowledgedWrite;
import dev.skew.world.check.LedgerListener;
import dev.skew.world.check.LostWrite;
import dev.skew.world.check.WriteLedger;
import java.util.List;
import java.util.Optional;

/**
 * Counts the writes that were lost within a span, and have not come back since.
 *
 * <p>A store without a ledger contributes the count of its final values. That count has no times
 * and no clients, so it is only an uncertainty unless the meter covers the whole run.
 */
public final class LostWriteMeter implements Meter {

  /** How the count is given. */
  public enum Form {
    COUNT,
    /** As a fraction of the writes that were acknowledged by the end of the span. */
    SHARE
  }

  private final Verdicts verdicts;
  private final WorkloadScope scope;
  private final Form form;
  private long fromNanos;
  private long untilNanos = Long.MAX_VALUE;
  private long acknowledged;
  private long lost;

  /** A span begins after the events of its first instant, whose losses still belong to it. */
  private long latestLossNanos;

  private long lostAtLatest;

  public LostWriteMeter(
      List<WriteLedger> ledgers, Verdicts verdicts, WorkloadScope scope, Form form) {
    this.verdicts = verdicts;
    this.scope = scope;
    this.form = form;
    Decisions decisions = new Decisions();
    ledgers.forEach(ledger -> ledger.listen(decisions));
  }

  @Override
  public void begin(long atNanos) {
    fromNanos = atNanos;
    if (atNanos > 0) {
      lost = latestLossNanos == atNanos ? lostAtLatest : 0;
    }
  }

  @Override
  public void endBeforeRun(long atNanos) {
    untilNanos = atNanos;
  }

  @Override
  public double value(long atNanos) {
    return scaled(lost + (coversRun() ? verdicts.lostFromFinalValues() : 0));
  }

  @Override
  public double uncertainty() {
    double outOfReach = untilNanos == Long.MAX_VALUE ? verdicts.outOfReach(scope) : 0;
    double withoutTimes = coversRun() ? 0 : verdicts.lostFromFinalValues();
    return scaled(verdicts.unjudgedWrites(scope) + outOfReach + withoutTimes);
  }

  @Override
  public String uncertaintyReason() {
    String reason = verdicts.whyWritesAreOpen(scope);
    return reason.isEmpty() ? "an extension's losses have no times; remove start and end" : reason;
  }

  @Override
  public boolean isEmpty() {
    return allAcknowledged() == 0;
  }

  @Override
  public String excuse() {
    return "no acknowledged writes";
  }

  private boolean coversRun() {
    return fromNanos == 0 && untilNanos == Long.MAX_VALUE;
  }

  private double scaled(double count) {
    return form == Form.COUNT ? count : count / Math.max(1, allAcknowledged());
  }

  private double allAcknowledged() {
    return acknowledged + verdicts.acknowledgedWithoutLedger();
  }

  private final class Decisions implements LedgerListener {

    @Override
    public void onAcknowledged(AcknowledgedWrite write, Optional<String> value) {
      if (write.acknowledgedNanos() <= untilNanos && scope.includes(write.client())) {
        acknowledged++;
      }
    }

    @Override
    public void onLost(LostWrite loss) {
      if (counts(loss)) {
        lost++;
        lostAtLatest = loss.atNanos() == latestLossNanos ? lostAtLatest + 1 : 1;
        latestLossNanos = loss.atNanos();
      }
    }

    @Override
    public void onRestored(LostWrite loss) {
      if (counts(loss)) {
        lost--;
        lostAtLatest -= loss.atNanos() == latestLossNanos ? 1 : 0;
      }
    }

    private boolean counts(LostWrite loss) {
      return loss.atNanos() >= fromNanos
          && loss.atNanos() <= untilNanos
          && scope.includes(loss.write().client());
    }
  }
}
