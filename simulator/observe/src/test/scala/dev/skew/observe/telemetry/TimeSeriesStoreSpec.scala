package dev.skew.observe.telemetry

import dev.skew.SeededProperties
import org.scalacheck.Gen

/** Checks that a store returns samples with exactly the bits that were written. */
class TimeSeriesStoreSpec extends SeededProperties {

  implicit override val generatorDrivenConfig: PropertyCheckConfiguration =
    PropertyCheckConfiguration(minSuccessful = 300)

  private val series = Labels.of(Labels.NAME, "x", "job", "a")

  private val specialValues = Gen.oneOf(
    Samples.STALE, Double.NaN, 0.0, -0.0, Double.PositiveInfinity, Double.NegativeInfinity,
    Double.MinPositiveValue, Double.MaxValue, -Double.MaxValue, 9007199254740992.0,
    9007199254740993e3, 0.1 + 0.2, 1e22, 1e23)

  /** Typical changes in telemetry: counters, clocks, decimals, noise and special values. */
  private val steps: Gen[Double => Double] = Gen.frequency(
    6 -> Gen.const((value: Double) => value),
    4 -> Gen.choose(0, 1000).map(more => (value: Double) => value + more),
    2 -> Gen.choose(-999999999L, 999999999L).map(nanos => (_: Double) => nanos / 1e9),
    1 -> Gen.choose(-1e300, 1e300).map(other => (_: Double) => other),
    1 -> Gen.choose(0.0, 1.0).map(other => (value: Double) => value + other),
    1 -> specialValues.map(odd => (_: Double) => odd))

  private val values: Gen[Seq[Double]] =
    for {
      first <- Gen.oneOf(Gen.const(0.0), Gen.choose(0L, 1L << 40).map(_.toDouble), specialValues)
      kinds <- Gen.listOfN(3, steps)
      count <- Gen.choose(0, 700)
      chosen <- Gen.listOfN(count, Gen.frequency(20 -> Gen.const(0), 2 -> Gen.const(1), 1 -> Gen.const(2)))
    } yield chosen.scanLeft(first)((value, kind) => kinds(kind)(value))

  private val gaps: Gen[Int => Long] = Gen.frequency(
    3 -> Gen.const((_: Int) => 15000L),
    1 -> Gen.choose(2, 50).map(every => (i: Int) => if (i % every == 0) 3600000L else 15000L),
    1 -> Gen.choose(1L, 1L << 40).map(seed => (i: Int) => 1 + ((i + 1) * seed & 0xffff)))

  private def samples(values: Seq[Double], gap: Int => Long, startMillis: Long) = {
    val millis = values.indices.scanLeft(startMillis)((at, i) => at + gap(i))
    millis.zip(values.map(java.lang.Double.doubleToRawLongBits))
  }

  private def read(store: TimeSeriesStore, from: Long, to: Long): Seq[(Long, Long)] = {
    val into = new Samples
    store.select(java.util.List.of(LabelMatcher.equal("job", "a")), from, to).forEach(_.read(from, to, into))
    (0 until into.size).map(i =>
      (into.millisAt(i), java.lang.Double.doubleToRawLongBits(into.valueAt(i))))
  }

  property("samples round-trip for every time range") {
    forAll(values, gaps, Gen.choose(-1L << 41, 1L << 41), Gen.choose(0.0, 1.0), Gen.choose(0.0, 1.0)) {
      (values, gap, startMillis, one, other) =>
        val written = samples(values, gap, startMillis)
        val store = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS)
        written.foreach { case (at, bits) =>
          store.add(series, at, java.lang.Double.longBitsToDouble(bits))
        }

        assert(read(store, Long.MinValue, Long.MaxValue) == written)

        val length = written.last._1 - startMillis
        val from = startMillis + (length * math.min(one, other)).toLong
        val to = startMillis + (length * math.max(one, other)).toLong
        assert(read(store, from, to) == written.filter { case (at, _) => from <= at && at <= to })
    }
  }

  property("samples within the retention are kept") {
    forAll(Gen.choose(1, 3000), Gen.choose(1L, 20000000L)) { (count, retentionMillis) =>
      val store = new TimeSeriesStore(retentionMillis)
      (0 until count).foreach(i => store.add(series, i * 15000L, i.toDouble))

      val newest = (count - 1) * 15000L
      val kept = read(store, newest - retentionMillis, newest)
      assert(kept.size == math.min(count.toLong, retentionMillis / 15000 + 1))
    }
  }
}
