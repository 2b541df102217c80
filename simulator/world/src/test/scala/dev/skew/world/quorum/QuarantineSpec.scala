package dev.skew.world.quorum

import dev.skew.SeededProperties
import dev.skew.kernel.SimTime
import org.scalacheck.Gen
import scala.collection.mutable
import scala.jdk.CollectionConverters._

/**
 * Checks that nodes agree on quarantine decisions despite crashes and lost, duplicated or delayed
 * messages.
 */
class QuarantineSpec extends SeededProperties {

  implicit override val generatorDrivenConfig: PropertyCheckConfiguration =
    PropertyCheckConfiguration(minSuccessful = 60)

  private val settings = StoreSettings.of(
    new KeyspaceSettings(
      "main",
      Versioning.HLC,
      new KeyspaceSettings.Replication(3, 1, 1),
      false,
      false, KeyspaceSettings.Merging.BY_HAND))

  private case class Act(by: Int, about: Int, lift: Boolean, crash: Boolean)

  private val act: Gen[Act] =
    for {
      by <- Gen.choose(0, 4)
      about <- Gen.choose(0, 4)
      lift <- Gen.prob(0.3)
      crash <- Gen.prob(0.2)
    } yield Act(by, about, lift, crash)

  property("each epoch has one decision, and all nodes learn the last one") {
    forAll(Gen.choose(0L, 1L << 40), Gen.choose(0.0, 0.3), Gen.listOfN(8, act)) {
      (seed, loss, acts) =>
        val bench = new StoreBench(seed, 5, settings)
        val decisions = mutable.Map[Long, List[Integer]]()
        bench.jitterNanos = 50 * SimTime.MILLISECOND
        bench.lossRatio = loss
        bench.duplicateRatio = loss

        acts.foreach { one =>
          bench.submitQuarantine(one.by, one.about, one.lift, true)
          (0 until 20).foreach { _ =>
            bench.runFor(40 * SimTime.MILLISECOND)
            note(bench, decisions)
          }
          if (one.crash) {
            bench.crash(one.by)
            bench.restart(one.by)
          }
        }
        bench.heal()
        bench.runFor(2 * SimTime.MINUTE)
        note(bench, decisions)

        val last = (0 until 5).map(bench.store(_).quarantineEpoch()).toSet
        assert(last.size == 1)
        assert(decisions.values.forall(_.size <= 2))
    }
  }

  private def note(bench: StoreBench, decisions: mutable.Map[Long, List[Integer]]): Unit =
    (0 until 5).foreach { node =>
      val out = bench.quarantinedAt(node).asScala.toList
      val epoch = bench.store(node).quarantineEpoch()
      assert(decisions.getOrElseUpdate(epoch, out) == out, s"two decisions in epoch $epoch")
    }
}
