package dev.skew.world.replica

import dev.skew.SeededProperties
import org.scalacheck.Gen

/** Checks the set laws of GTID sets, and that their text can be parsed. */
class GtidSetSpec extends SeededProperties {

  private val set: Gen[GtidSet] =
    Gen
      .mapOf(Gen.zip(Gen.choose(0, 4).map("mysql-" + _), Gen.choose(1L, 50L)))
      .map(last => GtidSet.parse(last.toSeq.sorted.map { case (server, n) => s"$server:1-$n" }.mkString(",")))
  private val gtid: Gen[Gtid] =
    Gen.zip(Gen.choose(0, 4).map("mysql-" + _), Gen.choose(1L, 60L)).map { case (s, n) => new Gtid(s, n) }

  property("parsing inverts formatting") {
    forAll(set)(one => assert(GtidSet.parse(one.toString) == one))
  }

  property("a union holds exactly the members of either set") {
    forAll(set, set, gtid) { (one, other, each) =>
      assert(one.union(other).contains(each) == (one.contains(each) || other.contains(each)))
      assert(one.union(other) == other.union(one))
    }
  }

  property("a set contains all of another when none of it lies outside") {
    forAll(set, set) { (one, other) =>
      assert(one.union(other).containsAll(one))
      assert(one.containsAll(other) == (other.countOutside(one) == 0))
      assert(one.union(other).countOutside(one) == other.countOutside(one))
    }
  }

  property("with one more transaction a set is larger by one") {
    forAll(set, Gen.choose(0, 4)) { (one, server) =>
      val next = new Gtid("mysql-" + server, one.lastOf("mysql-" + server) + 1)
      assert(one.`with`(next).countOutside(one) == 1)
    }
  }
}
