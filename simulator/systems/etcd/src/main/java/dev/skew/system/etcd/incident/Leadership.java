package dev.skew.system.etcd.incident;

import static dev.skew.system.etcd.incident.EtcdAnalysis.IS_LEADER;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.Curve;
import dev.skew.rehearse.incident.metrics.DetectedFault;
import dev.skew.rehearse.incident.metrics.DetectorResults;
import dev.skew.rehearse.incident.metrics.Episode;
import dev.skew.rehearse.incident.metrics.Finding.Kind;
import dev.skew.rehearse.incident.metrics.RecordedCluster;
import dev.skew.rehearse.incident.metrics.RecordedServer;
import dev.skew.rehearse.meter.Units;
import dev.skew.world.fault.RaftAct;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/**
 * Makes the simulation follow the recorded etcd leaders. Elections are random, and the effect of a
 * fault depends on whether it hits the leader.
 */
final class Leadership {
  private static final int MAX_TRANSFERS = 20;
  private static final int MIN_SCRAPES = 2;

  /** The time within which a simulated election completes. */
  private static final long ELECTION_MILLIS = 5000;

  private record Term(RecordedServer leader, Episode when) {}

  private final RecordedCluster cluster;
  private final List<Term> terms = new ArrayList<>();

  Leadership(RecordedCluster cluster) {
    this.cluster = cluster;
    for (RecordedServer member : cluster.servers()) {
      Curve isLeader = member.target().max(IS_LEADER);
      member
          .availability()
          .compute(time -> isLeader.at(time, 0) == 1 ? 1 : 0)
          .episodes(value -> value == 1)
          .forEach(each -> terms.add(new Term(member, each)));
    }
    terms.sort(Comparator.comparingLong(each -> each.when().first()));
  }

  List<Analysis.Setup> transfers(Instant start) {
    List<Analysis.Setup> transfers = new ArrayList<>();
    String current = "";
    for (Term term : terms) {
      String name = term.leader().name();
      boolean isInitial = term.when().first() <= cluster.firstMillis() + cluster.intervalMillis();
      if (!name.equals(current) && (isInitial || term.when().samples() >= MIN_SCRAPES)) {
        boolean isFirst = isInitial && transfers.isEmpty();
        long millis = (isFirst ? start.toEpochMilli() : term.when().first()) + ELECTION_MILLIS;
        String command = chaos(new RaftAct.MoveLeader()).on(name).toString();
        String reason = "the recorded " + (isFirst ? "initial leader" : "winner of an election");
        transfers.add(new Analysis.Setup(Instant.ofEpochSecond(millis / 1000), command, reason));
        current = name;
      }
    }
    return cluster.servers().size() < 2
        ? List.of()
        : transfers.stream().limit(MAX_TRANSFERS).toList();
  }

  /** Notes the leader changes that no fault explains. */
  void noteUnexplained(DetectorResults evidence) {
    List<DetectedFault> faults = evidence.on(cluster.servers());
    LongPredicate isExplained =
        DetectorResults.during(
            faults.stream().filter(each -> !each.kind().equals(Kind.CLOCK_STEP)).toList(),
            2 * cluster.intervalMillis() + ELECTION_MILLIS);
    List<Term> unexplained =
        IntStream.range(1, terms.size())
            .filter(i -> !terms.get(i).leader().equals(terms.get(i - 1).leader()))
            .mapToObj(terms::get)
            .filter(each -> !isExplained.test(each.when().first()))
            .toList();
    if (!unexplained.isEmpty()) {
      evidence.note(
          "No finding explains %d of the etcd leader changes, the first at %s. A leadership transfer or a fault between two scrapes can cause one."
              .formatted(unexplained.size(), Units.time(unexplained.get(0).when().first())));
    }
  }
}
