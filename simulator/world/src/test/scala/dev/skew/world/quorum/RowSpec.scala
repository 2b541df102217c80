package dev.skew.world.quorum

import dev.skew.SeededProperties
import dev.skew.world.clock.HybridTimestamp
import org.scalacheck.Gen

/**
 * Checks that rows are semilattices: the order and repetition of merges do not affect the result.
 */
class RowSpec extends SeededProperties {

  private val stamped: Gen[Row] =
    for {
      wall <- Gen.choose(1L, 3L)
      logical <- Gen.choose(0, 1)
      writer <- Gen.choose(0, 2)
      value <- Gen.oneOf(Option("x"), Option("y"), Option.empty[String])
    } yield new StampedRow(
      new HybridTimestamp(wall, logical),
      new StampedRow.Origin(writer, false),
      value.orNull,
      10
    )

  /** Generates the rows of three replicas of one key from local writes and merges. */
  private def histories(empty: Row)(act: (Row, Int, Int, Boolean) => Row): Gen[List[Row]] = {
    val moves = Gen.listOfN(
      12,
      Gen.zip(Gen.choose(0, 2), Gen.oneOf(true, false), Gen.choose(0, 2), Gen.oneOf(true, false))
    )
    moves.map { moves =>
      val rows = Array.fill(3)(empty)
      moves.zipWithIndex.foreach { case ((replica, writes, other, hasSeen), i) =>
        rows(replica) =
          if (writes) act(rows(replica), replica, i, hasSeen)
          else rows(replica).merge(rows(other))
      }
      rows.toList
    }
  }

  private val siblings: Gen[List[Row]] = histories(SiblingRow.EMPTY) {
    (row, replica, i, hasSeen) =>
      val current = row.asInstanceOf[SiblingRow]
      val seen =
        if (hasSeen) CausalContext.withClock("", "k", current.context) else ""
      val mutation = new Mutation("k", if (i % 5 == 4) null else s"v$i", 10, seen)
      mutation.siblings(current, replica, i + 1L, i.toLong)
  }

  private val mergeable: Gen[List[Row]] = histories(CrdtRow.EMPTY) { (row, replica, i, hasSeen) =>
    val value =
      if (hasSeen) s"+$i" else if (i % 3 == 0) s"remove v${i % 4}" else s"add v${i % 4}"
    new Mutation("k", value, 10, "").merged(row.asInstanceOf[CrdtRow], replica, i + 1L, i.toLong)
  }

  private def same(a: Row, b: Row): Boolean = a.hash == b.hash && a.values == b.values

  private def laws(a: Row, b: Row, c: Row): Unit = {
    assert(same(a.merge(b), b.merge(a)))
    assert(same(a.merge(b).merge(c), a.merge(b.merge(c))))
    assert(a.merge(a) eq a)
    val both = a.merge(b)
    assert(same(both.merge(a), both))
    assert(both.merge(a) eq both)
    ()
  }

  property("stamped rows") {
    forAll(stamped, stamped, stamped)((a, b, c) => laws(a, b, c))
  }

  property("rows with siblings") {
    forAll(siblings)(rows => laws(rows(0), rows(1), rows(2)))
  }

  property("CRDT rows") {
    forAll(mergeable)(rows => laws(rows(0), rows(1), rows(2)))
  }
}
