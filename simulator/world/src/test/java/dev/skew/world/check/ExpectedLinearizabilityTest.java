package dev.skew.world.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Invocation;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExpectedLinearizabilityTest {

  private final HistoryScript store = expecting(HistoryScript.ofStore());

  @Test
  void aStoreThatPromisesNothingIsNotCheckedUnlessItIsExpected() {
    HistoryScript script = HistoryScript.ofStore().put("a", "k", "1").get("b", "k");

    assertThat(script.suite().reports())
        .extracting(CheckReport::checker)
        .doesNotContain("linearizability");
    assertThat(script.violatedInvariants()).doesNotContain("linearizability");
  }

  @Test
  void aWeakReadIsJudged() {
    assertThat(verdict(store.put("a", "k", "1").getStale("b", "k", "1"))).isEqualTo(Verdict.PASSED);

    assertThat(verdict(store.getStale("b", "k"))).isEqualTo(Verdict.FAILED);
    assertThat(store.violatedInvariants()).contains("linearizability");
  }

  @Test
  void writesAloneAreNoEvidence() {
    store.put("a", "k", "1").end(store.beginGet("b", "k"), Outcome.UNKNOWN);

    assertThat(verdict(store)).isEqualTo(Verdict.UNDECIDED);
    assertThat(store.report(CheckKind.LINEARIZABILITY).note()).contains("add reads");
    assertThat(verdict(store.get("b", "k", "1"))).isEqualTo(Verdict.PASSED);
  }

  @Test
  void theWeakReadsOfAConsensusStoreAreNoEvidenceButACompareAndSetIs() {
    HistoryScript consensus = expecting(HistoryScript.ofConsensus());

    consensus.put("a", "k", "1").getStale("b", "k");

    assertThat(verdict(consensus)).isEqualTo(Verdict.UNDECIDED);
    assertThat(consensus.report(CheckKind.LINEARIZABILITY).note()).contains("linearizable reads");
    assertThat(verdict(consensus.cas("b", "k", "1", "2", Outcome.OK))).isEqualTo(Verdict.PASSED);
  }

  @Test
  void siblingsLeaveTheirKeyUndecidedButAnotherKeyCanStillFail() {
    store.put("a", "k", "1").put("b", "k", "2").get("c", "k", "1", "2").get("c", "k", "1");

    assertThat(verdict(store)).isEqualTo(Verdict.UNDECIDED);
    assertThat(store.report(CheckKind.LINEARIZABILITY).note()).contains("k can have siblings");
    assertThat(verdict(store.put("a", "other", "3").get("b", "other"))).isEqualTo(Verdict.FAILED);
  }

  @Test
  void aTransactionThatIsLeftOutCausesNoViolationOnItsOtherKeys() {
    store.put("a", "k", "1").put("b", "k", "2").get("c", "k", "1|2");
    List<Operation.Put> puts = List.of(new Operation.Put("k", "3"), new Operation.Put("j", "4"));
    Invocation read = store.beginGet("b", "j");

    store.end(store.begin("a", new Operation.Transaction(puts)), Outcome.OK);
    store.end(read, Outcome.OK, "4");

    assertThat(verdict(store)).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void aSuccessThatNoClientSawPromisesNothing() {
    Invocation canceled = store.beginPut("a", "k", "1");
    store.end(canceled, Outcome.UNKNOWN);
    store.endLate(canceled, Outcome.OK);

    assertThat(verdict(store.get("b", "k"))).isEqualTo(Verdict.PASSED);
  }

  private static HistoryScript expecting(HistoryScript script) {
    script.suite().expectLinearizability(key -> true);
    return script;
  }

  private static Verdict verdict(HistoryScript script) {
    return script.report(CheckKind.LINEARIZABILITY).verdict();
  }
}
