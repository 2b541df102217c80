package dev.skew

import java.util.concurrent.atomic.AtomicReference
import org.scalatest.prop.Seed
import org.scalatest.propspec.AnyPropSpec
import org.scalatestplus.scalacheck.ScalaCheckPropertyChecks

/** Properties that check the same cases in every run. `-Dskew.seed=N` selects other cases. */
abstract class SeededProperties extends AnyPropSpec with ScalaCheckPropertyChecks {

  // ScalaTest takes its seed only from its own runner's command line, which JUnit does not use.
  Seed.getClass
    .getMethod("configuredRef")
    .invoke(Seed)
    .asInstanceOf[AtomicReference[Option[Long]]]
    .set(Some(sys.props.get("skew.seed").fold(1L)(_.toLong)))
}
