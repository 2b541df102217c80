package dev.skew.world.network

import dev.skew.SeededProperties
import dev.skew.kernel.SimTime
import org.scalacheck.Gen

import java.time.Duration
import java.util.{List => JList}
import scala.jdk.CollectionConverters._

/** On any link, a stream delivers in order and at most once, and its counters add up. */
class StreamOrderSpec extends SeededProperties {

  private val Second = SimTime.SECOND

  private case class Cut(atSecond: Int, millis: Int, oneWay: Boolean)

  private case class Conditions(
      seed: Long,
      latencyMillis: Int,
      jitterMillis: Int,
      loss: Double,
      impairment: Double,
      limited: Boolean,
      paceMillis: Int,
      cuts: List[Cut])

  private def anyConditions(longestCutMillis: Int): Gen[Conditions] =
    for {
      seed <- Gen.choose(0L, Long.MaxValue)
      latency <- Gen.oneOf(0, 1, 5, 50)
      jitter <- Gen.oneOf(0, 1, 40)
      loss <- Gen.oneOf(0.0, 0.01, 0.1, 0.3)
      impairment <- Gen.oneOf(0.0, 0.05)
      limited <- Gen.oneOf(true, false)
      pace <- Gen.oneOf(1, 7, 60)
      cuts <- Gen.listOfN(
        3,
        for {
          at <- Gen.choose(0, 20)
          millis <- Gen.choose(1, longestCutMillis)
          oneWay <- Gen.oneOf(true, false)
        } yield Cut(at, millis, oneWay))
    } yield Conditions(seed, latency, jitter, loss, impairment, limited, pace, cuts)

  private def profile(conditions: Conditions): LinkProfile = {
    val probability = Chance.of(conditions.impairment)
    LinkProfile
      .of(
        Latency.uniform(
          Duration.ofMillis(conditions.latencyMillis.toLong + conditions.jitterMillis),
          Duration.ofMillis(conditions.jitterMillis)))
      .withLoss(conditions.loss)
      .withDuplication(probability)
      .withCorruption(probability)
      .withReordering(new Reordering(probability, 1))
      .withBandwidth(if (conditions.limited) Bandwidth.of(2000000L) else Bandwidth.UNLIMITED)
  }

  /** Sends numbered messages at a steady rate through temporary partitions, then drains. */
  private def run(conditions: Conditions, channel: Channel, count: Int): TestNetwork = {
    val net = new TestNetwork(conditions.seed, 2, profile(conditions))
    (0 until count).foreach { i =>
      net.at(i * conditions.paceMillis * SimTime.MILLISECOND, () => net.send(0, 1, channel, i.toLong))
    }
    conditions.cuts.foreach { cut =>
      net.at(
        cut.atSecond * Second,
        () => {
          val one = JList.of(net.nodes.get(0))
          val other = JList.of(net.nodes.get(1))
          val partition =
            if (cut.oneWay) Partition.oneWay("cut", one, other) else Partition.isolate("cut", one)
          val id = net.network.partition(partition)
          net.at(
            net.queue.nowNanos() + cut.millis * SimTime.MILLISECOND,
            () => { val _ = net.network.heal(id) })
        })
    }
    net.drain()
    net
  }

  private def assertInOrderOnce(received: Seq[Long]): Unit =
    received.zip(received.drop(1)).foreach { case (a, b) =>
      assert(a < b, s"$b after $a")
    }

  property("a surviving connection delivers every message once and in order") {
    forAll(anyConditions(longestCutMillis = 8000), minSuccessful(60)) { conditions =>
      val count = 400
      val net = run(conditions, Channel.STORE, count)
      val received = net.received(1).asScala.map(_.longValue).toSeq
      val counters = net.counters(0, 1)

      assertInOrderOnce(received)
      assert(counters.sentMessages() == count)
      assert(counters.receivedMessages() == received.size)
      assert(counters.messagesInFlight() == 0)
      assert(received.size + counters.droppedMessages() == count)
      // Only a failed dial may lose messages, and those are reported.
      val refused = net.notifications(0, "unreachable").asScala.map(_.number).toSet
      val missing = (0L until count.toLong).toSet -- received.toSet
      assert(missing == refused)
    }
  }

  property("streams that are redialed deliver at most once and in order") {
    forAll(anyConditions(longestCutMillis = 15000), minSuccessful(60)) { conditions =>
      val net = run(conditions, Channel.REPLICATION, 400)
      val received = net.received(1).asScala.map(_.longValue).toSeq
      val counters = net.counters(0, 1)

      assertInOrderOnce(received)
      assert(counters.receivedMessages() == received.size)
      assert(counters.sentMessages() == 400)
      assert(counters.messagesInFlight() >= 0)
      assert(
        counters.sentMessages() ==
          counters.receivedMessages() + counters.droppedMessages() + counters.messagesInFlight())
    }
  }

  property("nothing that is sent across a partition arrives while it lasts") {
    forAll(anyConditions(longestCutMillis = 1), minSuccessful(30)) { conditions =>
      val net = new TestNetwork(conditions.seed, 2, profile(conditions))
      val channels = Seq(Channel.STORE, Channel.RAFT_MESSAGE, Channel.GOSSIP)
      (0 until 300).foreach { i =>
        net.at(
          i * 50L * SimTime.MILLISECOND,
          () => net.send(0, 1, channels(i % channels.size), i.toLong))
      }
      val cutAt = 5 * Second
      net.runUntil(cutAt)
      val before = net.counters(0, 1).receivedMessages()
      net.network.partition(Partition.isolate("cut", JList.of(net.nodes.get(0))))
      // Packets in flight may still arrive; two seconds exceed any latency here.
      net.runUntil(cutAt + 2 * Second)
      val atRest = net.counters(0, 1).receivedMessages()
      net.runUntil(cutAt + 30 * Second)

      assert(before <= atRest)
      assert(net.counters(0, 1).receivedMessages() == atRest)
      net.received(1).asScala.map(_.longValue).foreach(number => assert(number * 50 <= 5000))
    }
  }
}
