package dev.skew.world.raft

import dev.skew.SeededProperties
import dev.skew.world.raft.BallotBook.Ballot
import dev.skew.world.topology.NodeId
import org.scalacheck.Gen
import scala.jdk.CollectionConverters._

/** Checks that double vote detection does not depend on the order or duplication of ballots. */
class BallotBookSpec extends SeededProperties {

  private val terms = 12L

  private val member: Gen[NodeId] = Gen.choose(0, 6).map(index => new NodeId(index, s"etcd-$index"))

  /** Ballots in which each member votes at most once per term. */
  private val honest: Gen[List[Ballot]] =
    Gen.zip(Gen.listOf(Gen.zip(Gen.choose(1L, terms), member, member)), Gen.choose(1, 3)).map {
      case (votes, times) =>
        val once = votes.distinctBy { case (term, voter, _) => (term, voter) }
        List.fill(times)(once.map { case (term, voter, candidate) =>
          new Ballot(term, voter, candidate)
        }).flatten
    }

  private def shuffled(ballots: List[Ballot], seed: Long): List[Ballot] =
    new scala.util.Random(seed).shuffle(ballots)

  property("a member that votes once per term is never accused") {
    forAll(honest, Gen.long) { (ballots, seed) =>
      val book = new BallotBook

      shuffled(ballots, seed).foreach(book.enter(_))

      assert(book.proofs().isEmpty)
    }
  }

  property("only a member that votes twice in a term is accused") {
    forAll(honest.suchThat(_.nonEmpty), member, Gen.long) { (ballots, other, seed) =>
      whenever(!ballots.head.candidate().equals(other)) {
        val second = new Ballot(ballots.head.term(), ballots.head.voter(), other)
        val book = new BallotBook

        shuffled(second :: ballots, seed).foreach(book.enter(_))

        assert(book.proofs().asScala.map(_.voter()).toList == List(second.voter()))
        assert(book.proofs().get(0).ballots().asScala.toSet == Set(second, ballots.head))
      }
    }
  }
}
