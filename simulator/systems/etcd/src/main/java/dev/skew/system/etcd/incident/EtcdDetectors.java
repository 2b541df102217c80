package dev.skew.system.etcd.incident;

import static dev.skew.system.etcd.incident.EtcdAnalysis.ACTIVE_PEERS;
import static dev.skew.system.etcd.incident.EtcdAnalysis.HAS_LEADER;
import static dev.skew.system.etcd.incident.EtcdAnalysis.connection;
import static dev.skew.system.etcd.incident.EtcdAnalysis.roundTrip;

import dev.skew.rehearse.incident.metrics.Curve;
import dev.skew.rehearse.incident.metrics.DetectedFault;
import dev.skew.rehearse.incident.metrics.DetectorResults;
import dev.skew.rehearse.incident.metrics.Episode;
import dev.skew.rehearse.incident.metrics.Finding.Kind;
import dev.skew.rehearse.incident.metrics.LinkSymptoms;
import dev.skew.rehearse.incident.metrics.RecordedCluster;
import dev.skew.rehearse.incident.metrics.RecordedServer;
import dev.skew.rehearse.meter.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/** Finds partitions and link delay between etcd members. */
record EtcdDetectors(RecordedCluster cluster, DetectorResults evidence) {
  /** etcd records the round-trip time to each peer at this interval. */
  private static final long PROBE_MILLIS = 30_000;

  /** A member notices that a peer is back within this time. */
  private static final long RECONNECT_MILLIS = 3000;

  private static final double MIN_ADDED_ROUND_TRIP_SECONDS = 0.015;

  void detectPartitions() {
    if (!cluster.has(ACTIVE_PEERS)) {
      cluster.servers().forEach(this::detectLostLeader);
      return;
    }
    List<LinkSymptoms.Cut> cuts = cuts(this::disconnections);
    for (LinkSymptoms.Cut cut : cuts) {
      String text = "The connections to %s were down while both ends were running.";
      evidence.add(fault(Kind.PARTITION, cut, text, isDuringPacketLoss(cut, cuts)));
    }
  }

  /** The peers replace the {@code %s} of the text. */
  private static DetectedFault fault(
      Kind kind, LinkSymptoms.Cut cut, String text, boolean isLossy) {
    String evidence = text.formatted(String.join(", ", cut.peers()));
    return DetectedFault.of(kind, cut.nodes(), cut.when(), evidence)
        .withAlternativeIf(isLossy, Kind.PACKET_LOSS)
        .withFlags(cut.flags());
  }

  /** Heavy loss also breaks connections, but repeatedly, or well after retransmissions start. */
  private boolean isDuringPacketLoss(LinkSymptoms.Cut cut, List<LinkSymptoms.Cut> all) {
    return cluster.servers().stream()
        .flatMap(each -> each.packetLoss().stream())
        .filter(loss -> loss.overlaps(cut.when(), 0))
        .anyMatch(
            loss ->
                loss.first() + cluster.intervalMillis() / 2 < cut.when().before()
                    || all.stream().filter(each -> loss.overlaps(each.when(), 0)).count() > 2);
  }

  void detectDelays() {
    for (LinkSymptoms.Cut cut : cuts(this::delays)) {
      boolean isLossy = cluster.servers().stream().anyMatch(each -> each.losesPackets(cut.when()));
      String rise = Units.duration(cut.size());
      String text = "The round-trip time to %s rose by " + rise + "; the direction is unknown.";
      evidence.add(fault(Kind.LINK_DELAY, cut, text, isLossy).withEstimatedSize(cut.size() / 2));
    }
  }

  private List<LinkSymptoms.Cut> cuts(
      BiFunction<RecordedServer, RecordedServer, List<LinkSymptoms.Symptom>> detector) {
    List<LinkSymptoms.Symptom> symptoms = new ArrayList<>();
    for (RecordedServer from : cluster.servers()) {
      cluster.peers(from).forEach(to -> symptoms.addAll(detector.apply(from, to)));
    }
    return LinkSymptoms.cuts(cluster.servers(), symptoms, cluster.intervalMillis());
  }

  private List<LinkSymptoms.Symptom> disconnections(RecordedServer from, RecordedServer to) {
    Curve active =
        connection(from, to).without(time -> isEitherDown(from, to, time, RECONNECT_MILLIS));
    return active.episodes(value -> value == 0).stream()
        .filter(each -> each.samples() > 1 || isSeenBy(to, from, each))
        .filter(each -> each.samples() > 1 || each.before() < each.first())
        .map(each -> new LinkSymptoms.Symptom(from, to, each, 0))
        .toList();
  }

  private static boolean isSeenBy(RecordedServer from, RecordedServer to, Episode when) {
    return connection(from, to).between(when.before(), when.after()).quantile(0) == 0;
  }

  private boolean isEitherDown(
      RecordedServer from, RecordedServer to, long millis, long aftermathMillis) {
    return evidence.isDown(from, millis, aftermathMillis)
        || evidence.isDown(to, millis, aftermathMillis);
  }

  /**
   * Without peer metrics, a partition appears as a leaderless member while others have a leader.
   */
  private void detectLostLeader(RecordedServer member) {
    Curve own = member.target().max(HAS_LEADER);
    Curve isolated = own.compute(time -> isolation(own, time, member));
    for (Episode each : isolated.lasting(value -> value == 1)) {
      String text = "It had no leader while other members had one.";
      evidence.add(DetectedFault.of(Kind.PARTITION, member, each, text));
    }
  }

  /** 0 if the member has a leader, 1 if only other members have one, and NaN if none has. */
  private double isolation(Curve own, long time, RecordedServer member) {
    if (own.at(time, 0) == 1) {
      return 0;
    }
    return othersHaveLeader(member, time) ? 1 : Double.NaN;
  }

  private boolean othersHaveLeader(RecordedServer member, long millis) {
    return cluster.peers(member).stream()
        .anyMatch(each -> each.target().max(HAS_LEADER).at(millis, each.intervalMillis()) == 1);
  }

  private List<LinkSymptoms.Symptom> delays(RecordedServer from, RecordedServer to) {
    Curve roundTrip = undisturbedRoundTrip(from, to);
    Curve reverse = undisturbedRoundTrip(to, from);
    double baseline = roundTrip.baseline();
    double limit = Math.max(2 * baseline, baseline + MIN_ADDED_ROUND_TRIP_SECONDS);
    List<LinkSymptoms.Symptom> symptoms = new ArrayList<>();
    for (Episode each : roundTrip.episodes(value -> value > limit)) {
      boolean isConfirmed =
          each.samples() > 1 || reverse.between(each.before(), each.after()).max() > limit;
      if (isConfirmed && !isDecaying(roundTrip(from, to), each, limit)) {
        // A probe precedes the scrape that reports it by up to one interval.
        long lag = from.intervalMillis();
        long last = Math.max(each.first(), each.last() - lag);
        Episode when =
            new Episode(each.before() - lag, each.first(), last, each.after(), each.samples());
        double added = roundTrip.during(each).median() - baseline;
        symptoms.add(new LinkSymptoms.Symptom(from, to, when, added));
      }
    }
    return symptoms;
  }

  /** Whether an episode is only the tail of a higher value that another fault caused. */
  private static boolean isDecaying(Curve roundTrip, Episode when, double limit) {
    int first = roundTrip.indexAt(when.first());
    return first > 0
        && roundTrip.value(first - 1) > limit
        && IntStream.rangeClosed(first, roundTrip.indexAt(when.last()))
            .allMatch(i -> roundTrip.value(i) < 0.8 * roundTrip.value(i - 1));
  }

  /** The reported time is a moving average, so a probe that waited for a peer lingers in it. */
  private Curve undisturbedRoundTrip(RecordedServer from, RecordedServer to) {
    LongPredicate isPartitioned =
        DetectorResults.during(evidence.on(List.of(from, to), Kind.PARTITION), PROBE_MILLIS);
    return roundTrip(from, to)
        .without(time -> isEitherDown(from, to, time, PROBE_MILLIS) || isPartitioned.test(time));
  }
}
