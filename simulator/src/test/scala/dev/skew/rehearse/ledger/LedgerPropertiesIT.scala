package dev.skew.rehearse.ledger

import dev.skew.SeededProperties
import dev.skew.rehearse.simulation.DataLoss
import dev.skew.testkit.Soak
import org.scalacheck.Gen
import org.scalactic.anyvals.PosInt
import org.scalatest.Assertion
import scala.jdk.CollectionConverters._

/** Compares the ledger of writes with a naive checker, under random faults in every store. */
class LedgerPropertiesIT extends SeededProperties {

  private val runs = if (Soak.ENABLED) 200 else 5

  /** The scenario follows from a seed, so a smaller seed is no simpler a case. */
  private case class Case(store: Store, scenario: String) {
    lazy val run: InspectedRun = InspectedRun.of(store, scenario)
  }

  property("every store's ledger and reports agree with a naive checker") {
    var losing = 0

    for (store <- Store.values) {
      forAll(cases(store, RandomScenario.reckless), times(runs)) { each =>
        losing += (if (each.run.naive.lost.isEmpty) 0 else 1)
        assertAgreement(each)
        assert(Contradictions.of(store, each.run).asScala == Nil)
      }
    }

    assert(3 * losing >= runs * Store.values.length, "too few of the cases lose writes")
  }

  property("both find the same losses when keys are deleted on several branches of history") {
    for (store <- Seq(Store.ETCD, Store.MYSQL, Store.POSTGRES)) {
      forAll(cases(store, RandomScenario.branching), times(runs * 2 / 5)) { each =>
        assertSame("lost for a time", each.run.ledger.everLost, each.run.naive.everLost)
        assertSame("stale", each.run.ledger.staleReads, each.run.naive.staleReads)
      }
    }
  }

  for (store <- Seq(Store.ETCD, Store.HLC, Store.VECTOR_CLOCK, Store.MYSQL, Store.PATRONI)) {
    property(s"$store with safe settings loses no write") {
      forAll(cases(store, RandomScenario.safe), times(runs * 3 / 5)) { each =>
        assert(each.run.acknowledged > 0)
        assert(each.run.naive.everLost.isEmpty)
        assert(DataLoss.of(each.run.report).orElseThrow().unjudged == 0)
        assertAgreement(each)
      }
    }
  }

  /** A failure prints the scenario, and the writes or reads that only one side has found. */
  private def assertAgreement(each: Case): Assertion = {
    val (ledger, naive) = (each.run.ledger, each.run.naive)
    assertSame("lost", ledger.lost, naive.lost)
    assertSame("lost for a time", ledger.everLost, naive.everLost)
    assertSame("out of reach", ledger.outOfReach, naive.outOfReach)
    assertSame("stale", ledger.staleReads, naive.staleReads)
  }

  private def assertSame[T](
      what: String,
      ledger: java.util.Set[T],
      naive: java.util.Set[T]): Assertion = {
    assert(ledger.asScala.diff(naive.asScala).isEmpty, s"are $what only for the ledger")
    assert(naive.asScala.diff(ledger.asScala).isEmpty, s"are $what only for the naive checker")
  }

  /** Each store gets other scenarios from the same seeds. */
  private def cases(store: Store, scenario: (Store, Long) => String): Gen[Case] =
    Gen.long.map(seed => Case(store, scenario(store, seed + store.ordinal)))

  private def times(count: Int): MinSuccessful = minSuccessful(PosInt.ensuringValid(count))
}
