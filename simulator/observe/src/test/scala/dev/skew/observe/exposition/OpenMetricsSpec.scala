package dev.skew.observe.exposition

import dev.skew.SeededProperties
import dev.skew.observe.telemetry.{Labels, Metric, Samples, TimeSeriesStore}
import java.io.{BufferedReader, StringReader}
import org.scalacheck.Gen
import scala.jdk.CollectionConverters._

/** Checks that a store survives a round trip through OpenMetrics. */
class OpenMetricsSpec extends SeededProperties {

  implicit override val generatorDrivenConfig: PropertyCheckConfiguration =
    PropertyCheckConfiguration(minSuccessful = 200)

  private val text = Gen.stringOfN(5, Gen.oneOf('a', ' ', '"', '\\', '\n', '{', '}', ',', 'é', '#'))
  private val metrics = Gen.oneOf(
    text.map(Metric.counter("sent_total", _)),
    text.map(Metric.gauge("etcd_committed_total", _)),
    text.map(Metric.untyped("mysql_lag", _)),
    text.map(Metric.gauge("up", _)))
  private val labels = Gen.zip(text, text).map { case (to, job) => Seq("To", to, "job", job) }
  private val values = Gen.nonEmptyListOf(
    Gen.oneOf(
      Gen.choose(0L, 1L << 60).map(_.toDouble),
      Gen.choose(-1e300, 1e300),
      Gen.choose(0.0, 1e-300),
      Gen.oneOf(0.0, -0.0, Double.PositiveInfinity, Double.NegativeInfinity, Double.NaN, 5e-324)))

  private val stores = Gen.listOf(Gen.zip(metrics, labels, values, Gen.choose(-1L << 40, 1L << 41))).map {
    families =>
      val store = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS)
      families.distinctBy(_._1.name).foreach { case (metric, labels, values, startMillis) =>
        store.declare(metric)
        values.zipWithIndex.foreach { case (value, i) =>
          store.add(Labels.of(labels ++ Seq("__name__", metric.name): _*), startMillis + i * 15001L, value)
        }
      }
      store
  }

  private def content(store: TimeSeriesStore) =
    store.select(java.util.List.of(), Long.MinValue, Long.MaxValue).asScala.toSeq.map { series =>
      val samples = new Samples
      series.read(Long.MinValue, Long.MaxValue, samples)
      series.labels -> (0 until samples.size).map(i =>
        (samples.millisAt(i), java.lang.Double.doubleToLongBits(samples.valueAt(i))))
    }

  property("a dump reads back as the original store") {
    forAll(stores) { store =>
      val dump = new java.lang.StringBuilder
      OpenMetricsDump.write(store, dump)
      val lines = new BufferedReader(new StringReader(dump.toString))
      val read = OpenMetricsReader.read("dump", lines, new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS))

      assert(content(read) == content(store), dump)
      assert(read.metrics == store.metrics)
    }
  }
}
