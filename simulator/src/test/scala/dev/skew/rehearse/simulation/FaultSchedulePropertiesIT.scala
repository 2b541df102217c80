package dev.skew.rehearse.simulation

import dev.skew.SeededProperties
import org.scalacheck.Gen
import org.scalactic.anyvals.PosInt
import org.scalatest.Assertion
import scala.jdk.CollectionConverters._

/**
 * Runs random combinations of faults and operator actions. Unless an action is forced, each system
 * meets its expectations and the core invariants.
 */
class FaultSchedulePropertiesIT extends SeededProperties {

  implicit override val generatorDrivenConfig: PropertyCheckConfiguration =
    PropertyCheckConfiguration(PosInt.ensuringValid(Integer.getInteger("skew.schedules", 15)))

  property("switchovers leave one primary, which has every transaction") {
    holdsInvariants(
      """topology: { nodes: [{ role: mysql, count: 3 }, { role: client }] }
        |replication: { heartbeat: 2s, netTimeout: 5s, connectRetry: 2s, takeoverTimeout: 10s }
        |expect:
        |  - { measure: primaries, comparator: at-most, value: 1, continuous: true }
        |  - { measure: primaries, comparator: equal, value: 1 }
        |  - { measure: transactions-lost, comparator: equal, value: 0 }
        |  - { measure: diverged-replicas, comparator: equal, value: 0 }""",
      workload = "target: replicas, mix: { one: 2, write: 4, delete: 1 }",
      nodes = Seq.tabulate(3)(i => s"mysql-$i"),
      actions = node =>
        Seq.fill(3)(s"replication promote --node $node") ++ Seq(
          s"replication rebuild --nodes $node",
          s"replication stop --nodes $node --duration 3s",
          s"throttle replication --replicas $node --latency 1s --duration 10s"))
  }

  for (versioning <- Seq("hlc", "vector-clock")) {
    property(s"a store under $versioning loses no write and accuses no honest node") {
      holdsInvariants(
        s"""topology: { nodes: [{ role: store, count: 5 }, { role: client }] }
           |store: { keyspaces: [{ name: carts, versioning: $versioning }] }
           |expect: [{ measure: false-accusations, comparator: equal, value: 0 }]""",
        workload = "target: store, mix: { quorum: 3, write: 4, delete: 1 }",
        nodes = Seq.tabulate(5)(i => s"store-$i"),
        actions = _ =>
          Seq(
            "deploy --version v3.0.0 --pace 1s",
            "deploy --rollback",
            "store timeout --factor 2 --duration 5s") ++
            Option.when(versioning == "vector-clock")("store merge --keyspace carts --keep union"))
    }
  }

  property("a service with idempotency keys does nothing twice") {
    holdsInvariants(
      """topology:
        |  nodes:
        |    - { role: service, service: front, count: 2 }
        |    - { role: service, service: back, count: 2 }
        |    - { role: client }
        |services:
        |  graph: [{ name: front }, { name: back, stateful: true, idempotency: true }]
        |  edges: [{ from: front, to: back }]
        |expect: [{ measure: duplicate-effects, comparator: equal, value: 0 }]""",
      workload = "target: services, mix: { read: 1, write: 1 }, requests: { retries: 2 }",
      nodes = Seq("front-0", "front-1", "back-0", "back-1"),
      actions = _ =>
        Seq(
          "slow --service back --factor 100",
          "fail --service back --share 50%",
          "timeout --to 30ms",
          "retries --count 4",
          "deadlines --state on",
          "shed --by codel").map(act => s"service $act --duration 5s"))
  }

  /** A failure prints the scenario, shrunk to the fewest entries that still fail. */
  private def holdsInvariants(
      layer: String,
      workload: String,
      nodes: Seq[String],
      actions: String => Seq[String]): Assertion =
    forAll(schedule(nodes, actions)) { entries =>
      val scenario =
        s"""name: schedule
           |duration: 3m
           |links: { default: { latency: 20ms } }
           |workloads: [{ name: users, $workload, open: { rate: 20/s }, stop: 30s }]
           |$layer
           |timeline: ${entries.mkString("[\n  ", ",\n  ", "]")}
           |""".stripMargin

      val report = TestScenarios.simulate(scenario)

      // A random command can be refused, which leaves the run as a whole undecided.
      val own = report.expectations.asScala.take(TestScenarios.read(scenario).expect.size)
      val unmet = own.filterNot(_.met)
      assert(unmet.isEmpty, s"$unmet\n$scenario")
      assert(report.verdict != Report.Verdict.FAILED, s"${report.violations}\n$scenario")
    }

  private case class Entry(atMillis: Int, command: String) {
    override def toString: String = s"{ at: ${atMillis}ms, fault: chaos $command }"
  }

  /** Many pauses are shorter than a round trip, so that events overlap. */
  private def schedule(nodes: Seq[String], actions: String => Seq[String]): Gen[List[Entry]] = {
    val pause = Gen.oneOf(60, 400, 4000).flatMap(Gen.choose(1, _))
    val command = Gen.oneOf(nodes).flatMap(node => Gen.oneOf(fault(node), Gen.oneOf(actions(node))))
    for {
      pauses <- Gen.listOfN(12, pause)
      commands <- Gen.listOfN(12, command)
    } yield pauses.scanLeft(5000)(_ + _).lazyZip(commands).map(Entry(_, _))
  }

  private def hasDisk(node: String): Boolean = !node.startsWith("front")

  private def fault(node: String): Gen[String] =
    for {
      what <- Gen.oneOf(
        "network partition",
        "network partition --direction outbound",
        "network delay --latency 300ms --direction inbound",
        "network loss --probability 30%",
        "node crash",
        "node crash --kind power",
        "node pause",
        "node disk --fault stall",
        "node disk --fault full",
        "time jump --by +1h",
        "time jump --by -10s").retryUntil(each => hasDisk(node) || !each.startsWith("node disk"))
      duration <- Gen.oneOf("100ms", "1s", "5s", "20s")
    } yield s"$what --nodes $node --duration $duration"
}
