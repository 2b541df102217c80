package dev.skew.world.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WriteLedgerTest {

  private static final String KEY = "x";

  private final OneKey store = new OneKey();
  private final List<StaleRead> staleReads = new ArrayList<>();
  private HistoryScript script = HistoryScript.ofStore();
  private WriteLedger ledger = startLedger();

  @Test
  void writesThatReplaceEachOtherAreNotLost() {
    write("1");
    write("2");

    CheckReport report = finish();

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(report.checked()).isEqualTo(2);
  }

  @Test
  void aLaterWriteDoesNotHideALossInAFailover() {
    write("1");
    write("2");
    write("3");
    failOverTo("1");
    long failoverNanos = script.nowNanos();
    write("4");

    CheckReport report = finish();

    assertThat(report.violationCount()).isEqualTo(2);
    assertThat(ledger.losses())
        .allMatch(each -> each.atNanos() == failoverNanos && each.cause() == LossCause.FAILOVER);
  }

  @Test
  void aWriteThatIsDiscardedOnArrivalIsLost() {
    write("1");
    script.put("a", KEY, "2");
    write("3");

    assertThat(ledger.lossesByCause()).isEqualTo(Map.of(LossCause.DISCARDED, 1L));
  }

  @Test
  void concurrentWritesMayTakeEffectInEitherOrder() {
    Invocation first = script.beginPut("a", KEY, "1");
    Invocation second = script.beginPut("b", KEY, "2");
    store.serve("1");
    script.end(first, Outcome.OK);
    script.end(second, Outcome.OK);

    assertThat(ledger.lostCount()).isZero();
  }

  @Test
  void aStoredWriteThatTimedOutIsOlderThanTheNext() {
    Invocation timedOut = script.beginPut("a", KEY, "1");
    store.serve("1");
    script.end(timedOut, Outcome.UNKNOWN);

    script.put("b", KEY, "2");

    assertThat(ledger.lostCount()).isOne();
  }

  @Test
  void aWriteThatTimedOutMayTakeEffectLater() {
    script.end(script.beginPut("a", KEY, "1"), Outcome.UNKNOWN);
    write("2");
    store.serve("1");

    assertThat(finish().verdict()).isEqualTo(Verdict.PASSED);
  }

  @Test
  void aDeletionIsLostIfItsRowReturns() {
    write("1");
    store.serve();
    script.delete("a", KEY);
    store.serve("1");

    ledger.onCopyChanged(script.nowNanos(), KEY, Optional.of(List.of("1")));

    assertThat(ledger.lostCount()).isOne();
  }

  @Test
  void aKeyThatIsErasedAfterADeletionTimedOutDoesNotPass() {
    script.end(script.begin("a", new Operation.Delete(KEY)), Outcome.UNKNOWN);
    write("1");
    failOverTo();
    write("2");

    CheckReport report = finish();

    assertThat(report.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(report.measures()).containsEntry("lost", 0.0).containsEntry("unresolved", 1.0);
  }

  @Test
  void aDeletionThatTimedOutMayBeAppliedAfterALaterWrite() {
    script.end(script.begin("a", new Operation.Delete(KEY)), Outcome.UNKNOWN);
    write("1");
    store.serve();

    ledger.onCopyChanged(script.nowNanos(), KEY, Optional.of(List.of()));

    assertThat(finish().verdict()).isEqualTo(Verdict.PASSED);
  }

  @Test
  void aDeletionMayLeaveASiblingThatItHadNotRead() {
    store.semantics = KeySemantics.SIBLINGS;
    write("1");
    script.delete("b", KEY);

    assertThat(finish().verdict()).isEqualTo(Verdict.PASSED);
  }

  @Test
  void aWriteOnAStoppedServerIsOutOfReachUntilThatIsErased() {
    write("1");
    write("2");
    store.serve("1");
    store.stopped = List.of(List.of("2"));
    ledger.review(script.nowNanos(), LossCause.ROLLED_BACK);

    assertThat(ledger.lostCount()).isZero();
    assertThat(ledger.outOfReach()).hasSize(1);

    store.stopped = List.of(List.of());

    assertThat(finish().measures()).containsEntry("lost", 1.0).containsEntry("out-of-reach", 0.0);
  }

  @Test
  void aFailbackRestoresOneBranchAndLosesTheOther() {
    store.cause = LossCause.WRONG_LEADER;
    write("1");
    write("old-1");
    store.former = new DataCopies.Disregarded(List.of("old-1"), Optional.of(new Branch("old")));
    failOverTo("1");
    store.former = new DataCopies.Disregarded(List.of("old-2"), Optional.of(new Branch("old")));
    script.put("a", KEY, "old-2");
    write("new");
    long newNanos = script.nowNanos();
    assertThat(ledger.lostCount()).isEqualTo(2);

    store.branch = new Branch("old");
    failOverTo("old-2");

    assertThat(ledger.losses())
        .extracting(each -> each.write().acknowledgedNanos())
        .containsExactly(newNanos);
  }

  @Test
  void aFormerLeaderBringsNothingBackUntilItLeadsAgain() {
    write("1");
    write("2");
    failOverTo("1");

    store.awaitsLeader = true;
    store.serve("2");
    ledger.review(script.nowNanos(), LossCause.ROLLED_BACK);

    assertThat(ledger.lostCount()).isOne();
  }

  @Test
  void aWriteThatHasReturnedIsLostAgainWithALeaderThatNeverHadIt() {
    write("1");
    write("2");
    failOverTo("1");
    write("3");
    store.branch = new Branch("old");
    failOverTo("2");

    store.branch = new Branch("main");
    failOverTo("3");

    assertThat(ledger.losses()).hasSize(1);
    assertThat(ledger.losses().get(0).atNanos()).isEqualTo(script.nowNanos());
  }

  @Test
  void aKeyThatIsAbsentOnAnotherBranchBringsBackOnlyItsDeletion() {
    write("1");
    store.former = new DataCopies.Disregarded(List.of("2"), Optional.of(new Branch("old")));
    script.put("a", KEY, "2");
    store.former = new DataCopies.Disregarded(List.of(), Optional.of(new Branch("old")));
    script.delete("a", KEY);
    assertThat(ledger.lostCount()).isEqualTo(2);

    store.branch = new Branch("third");
    failOverTo();

    assertThat(ledger.lostCount()).isOne();
  }

  @Test
  void aServerThatOnlyLagsBringsNothingBack() {
    write("1");
    store.serve();
    script.delete("a", KEY);
    store.former = new DataCopies.Disregarded(List.of(), Optional.of(store.branch));
    failOverTo("1");
    write("2");

    failOverTo("2");

    assertThat(ledger.lostCount()).isOne();
  }

  @Test
  void aValueThatWasReadBeforeItsAcknowledgmentIsOlderThanLaterWrites() {
    Invocation slow = script.beginPut("b", KEY, "1");
    store.serve("1");
    script.end(script.beginGet("a", KEY), Outcome.OK, "1");
    write("2");
    script.end(slow, Outcome.OK);

    failOverTo("1");

    assertThat(ledger.lostCount()).isOne();
  }

  @Test
  void theReturnOfLaterDataDoesNotUndoAnEarlierLoss() {
    write("1");
    write("lost");
    failOverTo("1");
    write("2");
    failOverTo("1");

    failOverTo("2");

    assertThat(ledger.lostCount()).isOne();
  }

  @Test
  void aRestoreBringsBackTheWritesUpToItsBackup() {
    write("1");
    write("2");
    write("3");
    failOverTo();
    write("on-empty");
    assertThat(ledger.lostCount()).isEqualTo(3);

    failOverTo("2");

    assertThat(ledger.lostCount()).isEqualTo(2);
  }

  @Test
  void anOperatorsWriteReplacesOthersAndCanBeLost() {
    write("1");
    long atNanos = script.sleep(2).nowNanos();
    store.serve("typed");
    ledger.onOperatorWrite(
        new AcknowledgedWrite(KEY, new NodeId(9, "operator"), atNanos - 1, atNanos),
        Optional.of("typed"));
    assertThat(ledger.lostCount()).isZero();

    failOverTo("1");

    assertThat(ledger.lostCount()).isOne();
  }

  @Test
  void aValueThatNobodyWroteIsNoEvidenceThatAWriteWasKept() {
    write("1");
    store.serve("forged");

    assertThat(finish().verdict()).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void aMergedValueKeepsOnlyItsWholeParts() {
    store.semantics = KeySemantics.SIBLINGS;
    write("a-12");
    write("b");
    store.serve("a-12|b");
    assertThat(ledger.lostCount()).isZero();

    script.put("a", KEY, "a-1");

    assertThat(ledger.lostCount()).isOne();
  }

  @Test
  void aCounterIsNotJudged() {
    store.semantics = KeySemantics.MERGED;
    store.serve("5");
    script.put("a", KEY, "+5");

    assertThat(finish().note()).contains("counters");
  }

  @Test
  void aLossBeyondTheRetentionIsALowerBoundThatSaysSo() {
    script = new HistoryScript(CheckOptions.forQuorumStore(), 1_000, 64);
    ledger = startLedger();
    for (int i = 0; i < 200; i++) {
      write("v" + i);
    }

    failOverTo("v0");

    CheckReport report = finish();
    assertThat(report.measure("lost")).isBetween(32.0, 64.0);
    assertThat(report.measure("lost") + report.measure(CheckSuite.BEYOND_RETENTION)).isEqualTo(200);
  }

  @Test
  void aLastingLossIsCountedExactlyInBoundedMemory() {
    script = new HistoryScript(CheckOptions.forQuorumStore(), 16, 64);
    ledger = startLedger();
    write("from-the-future");

    for (int i = 0; i < 1_000; i++) {
      script.put("a", KEY, "v" + i);
    }

    assertThat(ledger.losses()).hasSizeLessThanOrEqualTo(64);
    assertThat(finish().measures()).containsEntry("lost", 1_000.0).containsEntry("unresolved", 0.0);
  }

  @Test
  void aStaleReadIsAsOldAsTheFirstWriteThatItMissed() {
    write("1");
    write("2");
    long replacedNanos = script.nowNanos();
    write("3");

    Invocation read = script.beginGet("b", KEY);
    script.end(read, Outcome.OK, "1");

    assertThat(staleReads)
        .extracting(StaleRead::ageNanos)
        .containsExactly(read.invokedNanos() - replacedNanos);
  }

  @Test
  void aReadMayMissAWriteThatWasAcknowledgedAfterItBegan() {
    write("1");
    Invocation read = script.beginGet("b", KEY);
    write("2");

    script.end(read, Outcome.OK, "1");

    assertThat(staleReads).isEmpty();
  }

  private WriteLedger startLedger() {
    WriteLedger started = script.suite().keepLedger(store);
    script.suite().judgeLossesBy(started);
    started.listen(
        new LedgerListener() {
          @Override
          public void onRead(Invocation read, Optional<StaleRead> staleness) {
            staleness.ifPresent(staleReads::add);
          }
        });
    return started;
  }

  private void write(String value) {
    Invocation put = script.beginPut("a", KEY, value);
    store.serve(value);
    script.end(put, Outcome.OK);
  }

  private void failOverTo(String... values) {
    store.serve(values);
    ledger.onNewLeader(script.sleep(HistoryScript.STEP_NANOS).nowNanos(), LossCause.FAILOVER);
  }

  private CheckReport finish() {
    return script.finish(new FakeStore()).report(CheckKind.LOST_WRITES);
  }

  private record Branch(String name) implements HistoryMark {

    @Override
    public boolean includes(HistoryMark other) {
      return equals(other);
    }
  }

  /** A store with one key, whose copies the test sets. */
  private static final class OneKey implements DataCopies {

    KeySemantics semantics = KeySemantics.REGISTER;
    LossCause cause = LossCause.DISCARDED;
    List<List<String>> stopped = List.of();
    Branch branch = new Branch("main");
    Disregarded former = new Disregarded(List.of(), Optional.empty());
    boolean awaitsLeader;
    private List<String> served = List.of();

    void serve(String... values) {
      served = List.of(values);
    }

    @Override
    public KeySemantics semantics(String key) {
      return semantics;
    }

    @Override
    public List<List<String>> serving(String key) {
      return List.of(served);
    }

    @Override
    public List<List<String>> stopped(String key) {
      return stopped;
    }

    @Override
    public List<Disregarded> disregarded(String key) {
      return List.of(former);
    }

    @Override
    public boolean awaitsLeader() {
      return awaitsLeader;
    }

    @Override
    public Optional<HistoryMark> leaderHistory() {
      return awaitsLeader ? Optional.empty() : Optional.of(branch);
    }

    @Override
    public LossCause causeOfFalseAcknowledgment() {
      return cause;
    }
  }
}
