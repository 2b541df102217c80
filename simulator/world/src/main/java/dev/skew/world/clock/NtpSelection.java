package dev.skew.world.clock;

import java.util.Comparator;
import java.util.List;

/**
 * Selects the system peer by the intersection algorithm of RFC 5905, section 11.2.1. The majority
 * is of all reachable servers, including those with too few samples to be selected; ntpd with its
 * default {@code minsane 1} may select the first that has enough.
 */
final class NtpSelection {

  /** ntpd's {@code mindist}: the cost of a stratum, and the offset that justifies a switch. */
  private static final double MIN_DISTANCE = 0.001;

  private NtpSelection() {}

  /**
   * Marks every server with its tally and selects one.
   *
   * @param current the current system peer, kept on a tie; -1 for none
   * @param byDistance see {@link NtpSettings#selectsByDistance}
   * @return the server's index, or -1 if no majority agrees
   */
  static int select(
      List<NtpPeer> peers, double now, double maxDistance, int current, boolean byDistance) {
    int candidates = 0;
    for (NtpPeer peer : peers) {
      peer.tally = isFit(peer, now, maxDistance) ? 'x' : ' ';
      candidates += peer.isReachable() ? 1 : 0;
    }
    double point = pointInMostIntervals(peers, now);
    int agreeing = 0;
    for (NtpPeer peer : peers) {
      if (peer.tally == 'x' && contains(peer, now, point)) {
        peer.tally = '+';
        agreeing++;
      }
    }
    if (agreeing * 2 <= candidates) {
      peers.forEach(peer -> peer.tally = peer.tally == '+' ? 'x' : peer.tally);
      return -1;
    }
    int best = byDistance ? closest(peers, now, current) : best(peers, now, current);
    if (best >= 0) {
      peers.get(best).tally = '*';
    }
    return best;
  }

  private static boolean isFit(NtpPeer peer, double now, double maxDistance) {
    return peer.isReachable() && peer.rootDistance(now) < maxDistance;
  }

  /** Tries the ends and midpoint of each interval; the overlap changes only at the ends. */
  private static double pointInMostIntervals(List<NtpPeer> peers, double now) {
    double point = 0;
    int maxCount = 0;
    for (NtpPeer peer : peers) {
      if (peer.tally != 'x') {
        continue;
      }
      for (int side = -1; side <= 1; side++) {
        double candidate = peer.offset + side * peer.rootDistance(now);
        int count = 0;
        for (NtpPeer other : peers) {
          count += other.tally == 'x' && contains(other, now, candidate) ? 1 : 0;
        }
        if (count > maxCount) {
          maxCount = count;
          point = candidate;
        }
      }
    }
    return point;
  }

  private static boolean contains(NtpPeer peer, double now, double point) {
    return Math.abs(peer.offset - point) <= peer.rootDistance(now) + 1e-9;
  }

  /**
   * Selects the least distance, but keeps the current peer while it agrees with that one. A server
   * whose time has just changed has a wide interval, and passes the intersection until its filter
   * has settled.
   */
  private static int closest(List<NtpPeer> peers, double now, int current) {
    NtpPeer best =
        peers.stream()
            .filter(peer -> peer.tally == '+')
            .min(
                Comparator.comparingDouble(
                    peer -> peer.rootDistance(now) + peer.server.stratum() * MIN_DISTANCE))
            .orElseThrow();
    boolean canStay =
        current >= 0
            && peers.get(current).tally == '+'
            && peers.get(current).server.stratum() <= best.server.stratum()
            && Math.abs(peers.get(current).offset - best.offset) < MIN_DISTANCE;
    return canStay ? current : peers.indexOf(best);
  }

  /**
   * Selects the lowest stratum, then the least distance; keeps the current peer on equal stratum.
   */
  private static int best(List<NtpPeer> peers, double now, int current) {
    int best = -1;
    for (int i = 0; i < peers.size(); i++) {
      NtpPeer peer = peers.get(i);
      if (peer.tally != '+') {
        continue;
      }
      if (best < 0 || isBetter(peer, peers.get(best), now)) {
        best = i;
      }
    }
    boolean canStay =
        current >= 0
            && peers.get(current).tally == '+'
            && peers.get(current).server.stratum() == peers.get(best).server.stratum();
    return canStay ? current : best;
  }

  private static boolean isBetter(NtpPeer peer, NtpPeer other, double now) {
    int byStratum = Integer.compare(peer.server.stratum(), other.server.stratum());
    return byStratum != 0 ? byStratum < 0 : peer.rootDistance(now) < other.rootDistance(now);
  }
}
