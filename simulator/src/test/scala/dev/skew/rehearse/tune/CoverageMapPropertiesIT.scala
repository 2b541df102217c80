package dev.skew.rehearse.tune

import dev.skew.SeededProperties
import dev.skew.observe.pager.Routing
import dev.skew.rehearse.compose.ScenarioSections
import dev.skew.rehearse.simulation.Simulation
import dev.skew.alerts.tuning.Tuner
import dev.skew.judge.AlertCases
import dev.skew.map.coverage.{CoverageMap, FaultResult}
import dev.skew.map.coverage.FaultResult.Outcome
import dev.skew.map.plan.TuningPlan
import dev.skew.map.trial.{RoutineRates, RunSources, Seeds}
import dev.skew.runs.job.RunCache
import dev.skew.testkit.Soak
import java.util.Optional
import org.scalacheck.{Gen, Shrink}
import org.scalactic.anyvals.PosInt
import scala.collection.mutable
import scala.jdk.CollectionConverters._
import scala.jdk.OptionConverters._

/** The coverage maps of random systems under random rules. */
class CoverageMapPropertiesIT extends SeededProperties {

  implicit override val generatorDrivenConfig: PropertyCheckConfiguration =
    PropertyCheckConfiguration(PosInt.ensuringValid(if (Soak.ENABLED) 8 else 1))

  /** Each attempt at a smaller case would cost a whole map. */
  implicit def unshrunk[T]: Shrink[T] = Shrink.shrinkAny

  /** Two backends are equivalent, and a daily job is too rare to test. */
  private val systems = for {
    instances <- Gen.choose(1, 3)
    backendCount <- Gen.choose(0, if (Soak.ENABLED) 2 else 0)
    isOptional <- Gen.prob(0.25)
    jobs <- Gen.oneOf("", ", jobs: [{ name: export, every: 24h }]")
    scrape <- Gen.oneOf("30s", "1m")
  } yield {
    val backends = List("stock", "prices").take(backendCount)
    val nodes = backends.map(name => s", { role: service, service: $name }").mkString
    val calls = backends.map(name => s"{ to: $name, optional: $isOptional }").mkString(", ")
    val services = backends.map(name => s", { name: $name }").mkString
    s"""name: random
       |duration: 5m
       |topology: { nodes: [{ role: service, service: web, count: $instances }$nodes] }
       |services:
       |  graph: [{ name: web, endpoints: [{ name: GET /, calls: [$calls] }]$jobs }$services]
       |workloads: [{ name: users, target: services, open: { rate: 1/s } }]
       |monitoring:
       |  scrape_interval: $scrape
       |  jobs: { service: { job_name: "$${service}" } }
       |  metrics: [prometheus]
       |""".stripMargin
  }

  private def conditions(range: String, share: Double) = {
    def rate(matcher: String) = s"sum(rate(http_requests_total{$matcher}[$range]))"
    val buckets = s"sum by (le) (rate(http_request_duration_seconds_bucket[$range]))"
    List(
      "up == 0",
      "up{job='web'} == 0",
      s"${rate("code=~'5..'")} / ${rate("")} > $share",
      s"${rate("code='404'")} / ${rate("")} > $share",
      s"${rate("")} == 0",
      s"histogram_quantile(0.9, $buckets) > 2",
      s"changes(process_start_time_seconds{job='web'}[$range]) > 1")
  }

  private def rule(name: String) = for {
    range <- Gen.oneOf("3m", "5m", "15m")
    share <- Gen.oneOf(0.01, 0.1, 0.5)
    condition <- Gen.oneOf(conditions(range, share))
    pending <- Gen.oneOf("0s", "2m", "10m")
    severity <- Gen.oneOf("critical", "warning")
  } yield s"""{ alert: $name, expr: "$condition", for: $pending, labels: { severity: $severity } }"""

  private val ruleSets = Gen.sequence[List[String], String](List("A", "B", "C").map(rule))

  /** No rule inhibits another. */
  private val routing = Routing.read(
    "alertmanager.yml",
    """route:
      |  receiver: team
      |  group_by: [alertname]
      |  routes: [{ matchers: [severity=critical], receiver: pager }]
      |receivers: [{ name: pager, pagerduty_configs: [{ routing_key: k }] }, { name: team }]
      |""".stripMargin)

  private class Tuned(text: String, rules: List[String], named: List[String]) {
    private val system = AlertCases.parse(text)
    private val ruleSet =
      AlertCases.read(rules.mkString("groups: [{ name: g, rules: [", ", ", "] }]"), routing)
    private val sections = new ScenarioSections("random.yaml", text, system)
    private val plan =
      TuningPlan
        .onSystem(ruleSet, Optional.empty(), sections, system, true, RunCache.NONE)
        .only(named.asJava)
    private val setup = plan.setup(ruleSet, Seeds.of(1, 2)).rates(RoutineRates.parse("off"))
    private val tuner = new Tuner(RunSources.of(new Simulation, RunCache.NONE), setup, Optional.empty())

    val ran = mutable.Set.empty[String]
    val announced = mutable.Set.empty[String]
    for (trial <- Iterator.continually(tuner.next().asScala).takeWhile(_.nonEmpty).flatten) {
      tuner.add(tuner.run(trial))
      ran ++= trial.fault.toScala.map(_.label)
      announced ++= tuner.gaps.asScala.map(_.name)
    }

    val planned: List[String] =
      plan.scenarios.asScala.flatMap(_.faults.asScala).map(_.name).toList ++
        ApplicableFaults.forMap(system).faults.asScala.filter(_.isMapped).map(_.name)
    val map: CoverageMap = tuner.tuning.map.get
    val results: List[FaultResult] = map.results.asScala.toList
  }

  /** The properties draw the same cases, so they share their whole maps. */
  private val known = mutable.Map.empty[(String, List[String]), Tuned]

  private def whole(system: String, rules: List[String]) =
    known.getOrElseUpdate((system, rules), new Tuned(system, rules, Nil))

  private val cases = Gen.zip(systems, ruleSets, Gen.long)

  property("every planned fault has one result, and progress announces exactly the gaps") {
    forAll(cases) { case (system, rules, _) =>
      val tuned = whole(system, rules)

      assert(tuned.results.map(_.name).sorted == tuned.planned.distinct.sorted)
      assert(tuned.results.filter(_.hasOwnRuns).map(_.name).toSet == tuned.ran)
      assert(tuned.map.gaps.asScala.map(_.name).toSet == tuned.announced)
    }
  }

  property("naming a fault does not change its result") {
    def evidence(result: FaultResult) =
      result.failure.toScala.map(each => (each.harm, each.millis, each.pagedRuns, each.alerts))

    forAll(cases) { case (system, rules, seed) =>
      val timely = whole(system, rules).results.filter(_.fault.isTimely)
      val some = new scala.util.Random(seed).shuffle(timely).take(timely.size / 3)
      val named = new Tuned(system, rules, some.map(_.name))

      assert(named.results.size == some.size)
      for (before <- some; after = named.map.result(before.name).get) withClue(before.name) {
        val unharmed = Set(Outcome.STOPS_WORK, Outcome.UNNOTICED, Outcome.HARMLESS)
        if (before.outcome == Outcome.SKIPPED) {
          assert(unharmed.contains(after.outcome))
        } else if (before.outcome != Outcome.UNCOUNTED) {
          assert(after.outcome == before.outcome)
        }
        assert(before.standIn.isPresent || evidence(after) == evidence(before))
      }
    }
  }

  property("removing a rule closes no gap") {
    forAll(cases) { case (system, rules, _) =>
      val gaps = whole(system, rules).results.filter(_.outcome == Outcome.GAP)
      val fewer = whole(system, rules.tail)
      val remaining = fewer.results.filter(_.outcome == Outcome.GAP)

      assert(gaps.map(_.name).diff(remaining.map(_.name)).isEmpty)
    }
  }
}
