package dev.skew.system.service

import dev.skew.SeededProperties
import org.scalacheck.{Gen, Shrink}
import org.scalactic.anyvals.PosInt
import scala.jdk.CollectionConverters._

/** Pools agree with the database's sessions, and the ingress with the application's counters. */
class ApplicationViewsSpec extends SeededProperties {

  implicit override val generatorDrivenConfig: PropertyCheckConfiguration =
    PropertyCheckConfiguration(PosInt.ensuringValid(Integer.getInteger("skew.schedules", 10)))

  /** A part of a command is no command. */
  implicit val wholeTexts: Shrink[String] = Shrink.shrinkAny

  private val fault = Gen.oneOf(
    ApplicationViews.LEAK,
    ApplicationViews.FREEZE,
    "postgres idle-transaction --rows 100%",
    "postgres migration",
    "postgres bad-plan --takes 900ms",
    "node crash --kind kill --nodes postgres-0",
    "node pause --nodes web-0",
    "service fail --service web --share 30%",
    "service slow --service web --factor 100",
    "workload --factor 3")

  property("the views of an application agree after random faults") {
    val runtime = Gen.oneOf("none", "spring-boot", "go")
    forAll(runtime, Gen.oneOf(false, true), Gen.listOfN(3, fault)) { (runtime, isSampled, faults) =>
      ApplicationViews.assertAgreement(runtime, isSampled, faults.asJava)
    }
  }
}
