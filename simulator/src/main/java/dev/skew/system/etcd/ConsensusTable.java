package dev.skew.system.etcd;

import dev.skew.rehearse.scenario.ConsensusSettings;
import dev.skew.rehearse.scenario.ConsensusSettings.Release;
import dev.skew.rehearse.scenario.ConsensusSettings.Unsafe;
import dev.skew.rehearse.scenario.Field;
import dev.skew.rehearse.scenario.ObjectShape;
import dev.skew.rehearse.scenario.Scalars;
import dev.skew.rehearse.scenario.Shape;
import dev.skew.rehearse.scenario.Shapes;
import dev.skew.rehearse.scenario.Values;
import java.time.Duration;

/** The fields of {@code consensus}. */
final class ConsensusTable {

  private static final Shape<Duration> TIMER =
      Scalars.duration(Duration.ofMillis(1), Duration.ofHours(1));

  private static final ObjectShape<Unsafe> UNSAFE =
      ObjectShape.of(
              "unsafe", Unsafe.NONE, "Options that deliberately break Raft's safety guarantees.")
          .field(
              "leaseReads",
              Scalars.BOOLEAN,
              Unsafe::leaseReads,
              "Serve linearizable reads from the leader's lease, which relies on its clock.")
          .field(
              "votesNotPersisted",
              Scalars.BOOLEAN,
              Unsafe::votesNotPersisted,
              "Do not persist votes, so a crash loses them.")
          .field(
              "fsyncSkipped",
              Scalars.BOOLEAN,
              Unsafe::fsyncSkipped,
              "Acknowledge entries without fsync.")
          .makeRecord();
  private static final Field<ConsensusSettings, Duration> TICK =
      Field.of(
          "tick", TIMER, ConsensusSettings::tick, "Raft tick interval, on the node's own clock.");
  private static final Field<ConsensusSettings, Duration> HEARTBEAT =
      Field.of(
          "heartbeat",
          TIMER,
          ConsensusSettings::heartbeat,
          "Heartbeat interval; a multiple of tick.");
  private static final Field<ConsensusSettings, Duration> ELECTION =
      Field.of(
          "election",
          TIMER,
          ConsensusSettings::election,
          "Election timeout; a multiple of tick. Randomized between 1x and 2x.");
  private static final Field<ConsensusSettings, Boolean> CHECK_QUORUM =
      Field.of(
          "checkQuorum",
          Scalars.BOOLEAN,
          ConsensusSettings::checkQuorum,
          "Make a leader step down when it loses quorum.");
  private static final Field<ConsensusSettings, Unsafe> UNSAFE_OF =
      Field.of("unsafe", UNSAFE, ConsensusSettings::unsafe, "Unsafe options (default: all off).");
  static final ObjectShape<ConsensusSettings> CONSENSUS =
      ObjectShape.of(
              "consensus", ConsensusSettings.DEFAULT, "Raft settings. The defaults match etcd 3.4.")
          .field(
              "release",
              Shapes.choice(Release.values()),
              ConsensusSettings::release,
              "etcd release to model.")
          .with(TICK, HEARTBEAT, ELECTION)
          .field(
              "preVote",
              Scalars.BOOLEAN,
              ConsensusSettings::preVote,
              "Run a pre-vote before incrementing the term.")
          .with(CHECK_QUORUM)
          .field(
              "requestTimeout",
              TIMER,
              ConsensusSettings::requestTimeout,
              "Server-side request timeout (etcd uses 5s plus two election timeouts).")
          .field(
              "snapshotCount",
              Scalars.count(1, 100_000_000),
              ConsensusSettings::snapshotCount,
              "Applied entries between snapshots.")
          .field(
              "catchUpEntries",
              Scalars.count(0, 100_000_000),
              ConsensusSettings::catchUpEntries,
              "Entries retained after a snapshot for slow followers.")
          .field(
              "voteEvidence",
              Scalars.BOOLEAN,
              ConsensusSettings::voteEvidence,
              "Detect and remove members that vote twice in a term. Not an etcd feature.")
          .with(UNSAFE_OF)
          .check(values -> refuseBrokenTicks(values, HEARTBEAT), TICK, HEARTBEAT)
          .check(values -> refuseBrokenTicks(values, ELECTION), TICK, ELECTION)
          .check(ConsensusTable::checkTimers, HEARTBEAT, ELECTION)
          .check(ConsensusTable::checkLease, UNSAFE_OF, CHECK_QUORUM)
          .makeRecord();

  private ConsensusTable() {}

  private static void refuseBrokenTicks(Values values, Field<ConsensusSettings, Duration> timer) {
    if (values.get(timer).toNanos() % values.get(TICK).toNanos() != 0) {
      values.reject(
          timer,
          "must be a multiple of the tick interval, " + TICK.shape().write(values.get(TICK)));
    }
  }

  private static void checkTimers(Values values) {
    if (values.get(ELECTION).compareTo(values.get(HEARTBEAT)) <= 0) {
      values.reject(
          ELECTION,
          "must be longer than the heartbeat of "
              + TICK.shape().write(values.get(HEARTBEAT))
              + "; etcd requires at least five times the heartbeat");
    }
  }

  private static void checkLease(Values values) {
    if (values.get(UNSAFE_OF).leaseReads() && !values.get(CHECK_QUORUM)) {
      values.reject(CHECK_QUORUM, "must be true when unsafe.leaseReads is enabled");
    }
  }
}
