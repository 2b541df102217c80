package dev.skew.world.quorum;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects failed peers from gossip and unanswered requests.
 *
 * <p>As in Cassandra, each round sends the newest known heartbeats to random live peers and to one
 * suspect. A newer heartbeat clears suspicion even if it arrives indirectly. A peer that missed
 * this node's requests is cleared only by a direct message, so that a partition between just these
 * two stays detected.
 */
final class FailureDetector {

  /** The resolution of {@link #updatedAt}, at which an int spans more than two hours. */
  private static final int UNIT_BITS = 12; // about 4 us

  private final StoreContext context;
  private final StoreSettings.Detection settings;
  private final IntConsumer onRecovery;

  // Indexed by ring position and kept compact, because 1,000 nodes hold a million entries of each.

  /** The newest known heartbeat, or 0 for none. */
  private final int[] newest;

  /** When the heartbeat last advanced, by this node's clock in units of {@link #UNIT_BITS}. */
  private final int[] updatedAt;

  private final boolean[] suspect;
  private int suspects;
  private long judgments;
  private long @Nullable [] suspectSinceNanos; // allocated on the first suspicion
  private int @Nullable [] missed; // allocated on the first unanswered request

  private int heartbeat;

  /**
   * @param heartbeat the last heartbeat of the previous incarnation, so that heartbeats keep
   *     increasing
   * @param onRecovery called with the ring position of a peer that is no longer suspect
   */
  FailureDetector(StoreContext context, int heartbeat, IntConsumer onRecovery) {
    this.context = context;
    this.settings = context.settings.detection();
    this.heartbeat = heartbeat;
    this.onRecovery = onRecovery;
    int size = context.ring.size();
    newest = new int[size];
    updatedAt = new int[size];
    suspect = new boolean[size];
  }

  void start() {
    Arrays.fill(updatedAt, now());
    long phase = context.random.nextLong(settings.gossipIntervalNanos()); // staggers the rounds
    context.setTimer(Timers.GOSSIP, phase);
  }

  /** This node's latest heartbeat. */
  int heartbeat() {
    return heartbeat;
  }

  /** The newest known heartbeat of a member. */
  int heartbeatOf(int place) {
    return newest[place];
  }

  private int now() {
    return (int) (context.localNanos() >> UNIT_BITS);
  }

  /** Whether a peer is suspected to be down or is quarantined. */
  boolean isSuspect(int place) {
    return suspect[place] || context.quarantineState.isQuarantined(place);
  }

  /** A number that grows whenever {@link #isSuspect} changes for any peer. */
  long epoch() {
    return judgments + context.quarantineState.epoch();
  }

  /** How long a peer has been suspect, or 0 if it is not. */
  long downtimeNanos(int place) {
    long[] since = suspectSinceNanos;
    return suspect[place] && since != null ? context.localNanos() - since[place] : 0;
  }

  /** Runs a gossip round. */
  void onTimer() {
    context.setTimer(Timers.GOSSIP, settings.gossipIntervalNanos());
    int now = now();
    updatedAt[context.place] = now; // a node never suspects itself
    newest[context.place] = ++heartbeat;
    suspectSilentPeers(now);
    Heartbeats heartbeats = snapshot();
    for (int i = 0; i < settings.fanout(); i++) {
      gossipTo(pick(/* wantSuspect= */ false), heartbeats);
    }
    gossipTo(pick(/* wantSuspect= */ true), heartbeats);
  }

  /**
   * Copies the known heartbeats. Sending the copy and keeping the original makes the copy
   * short-lived garbage; the reverse would keep each copy alive until the next round.
   */
  private Heartbeats snapshot() {
    return new Heartbeats(newest.clone());
  }

  private void suspectSilentPeers(int now) {
    long units = settings.suspectAfterNanos() >> UNIT_BITS;
    int timeoutUnits = (int) Math.min(units, Integer.MAX_VALUE / 2); // above the scenario limit
    if (suspects == 0 && longestSilence(now) <= timeoutUnits) {
      return;
    }
    for (int place = 0; place < suspect.length; place++) {
      boolean isLive = !suspect[place] && !context.quarantineState.isQuarantined(place);
      if (isLive && now - updatedAt[place] > timeoutUnits) {
        setSuspect(place, /* isSuspect= */ true);
      }
    }
  }

  private int longestSilence(int now) {
    int longest = 0;
    for (int at : updatedAt) {
      longest = Math.max(longest, now - at);
    }
    return longest;
  }

  void onGossip(int from, StoreMessage.Gossip message) {
    Heartbeats theirs = message.heartbeats();
    List<Integer> recovered = suspects == 0 ? List.of() : recoveredSuspects(theirs);
    newest[context.place] = Integer.MAX_VALUE; // peers cannot override this node's heartbeat
    theirs.mergeInto(newest, updatedAt, now());
    newest[context.place] = heartbeat;
    recovered.forEach(place -> setSuspect(place, /* isSuspect= */ false));
    if (!message.isReply()) {
      send(from, snapshot(), /* isReply= */ true);
    }
  }

  private List<Integer> recoveredSuspects(Heartbeats theirs) {
    List<Integer> recovered = new ArrayList<>();
    for (int place = 0; place < suspect.length; place++) {
      if (suspect[place] && theirs.of(place) > newest[place] && !isUnresponsive(place)) {
        recovered.add(place);
      }
    }
    return recovered;
  }

  /** Any message from a peer shows that it is up. */
  void onMessageFrom(int place) {
    updatedAt[place] = now();
    if (missed != null) {
      missed[place] = 0;
    }
    if (suspects > 0 && suspect[place]) {
      setSuspect(place, /* isSuspect= */ false);
    }
  }

  /** Tells the live peers that this node stops serving. */
  void announceShutdown() {
    for (int place = 0; place < suspect.length; place++) {
      if (place != context.place && !isSuspect(place)) {
        context.send(place, new ShutdownAnnouncement(context.stamp(), heartbeat));
      }
    }
  }

  /** Only a heartbeat of the peer's next process clears the suspicion. */
  void onShutdown(int place, int lastHeartbeat) {
    newest[place] = Math.max(newest[place], lastHeartbeat);
    if (!suspect[place]) {
      setSuspect(place, /* isSuspect= */ true);
    }
  }

  /** Records a request that a peer did not answer. */
  void onTimeout(int place) {
    if (place == context.place) {
      return; // a slow local disk does not make this node suspect
    }
    context.counters.increment(StoreCounters.Counter.PEER_TIMEOUTS);
    context.activity.onTimeout(context.ring.at(place));
    if (missed == null) {
      missed = new int[suspect.length];
    }
    missed[place]++;
    if (isUnresponsive(place) && !suspect[place]) {
      setSuspect(place, /* isSuspect= */ true);
    }
  }

  /** Restarts the silence timeout of a peer whose quarantine was lifted. */
  void readmit(int place) {
    updatedAt[place] = now();
    if (!suspect[place]) {
      onRecovery.accept(place);
    }
  }

  private boolean isUnresponsive(int place) {
    int limit = settings.missedLimit();
    return limit > 0 && missed != null && missed[place] >= limit;
  }

  private void setSuspect(int place, boolean isSuspect) {
    suspects += isSuspect ? 1 : -1; // called only on a change
    judgments++;
    suspect[place] = isSuspect;
    if (suspectSinceNanos == null) {
      suspectSinceNanos = new long[suspect.length];
    }
    suspectSinceNanos[place] = context.localNanos();
    context.record(new StoreEvent.PeerJudged(context.self, context.ring.at(place), isSuspect));
    if (isSuspect) {
      context.emit(new StoreEffect.Disconnect(context.ring.at(place)));
    } else {
      onRecovery.accept(place);
    }
  }

  private void gossipTo(int place, Heartbeats heartbeats) {
    if (place >= 0) {
      send(place, heartbeats, /* isReply= */ false);
    }
  }

  private void send(int place, Heartbeats heartbeats, boolean isReply) {
    context.send(
        place,
        new StoreMessage.Gossip(
            context.stamp(), heartbeats, context.quarantineState.epoch(), isReply));
  }

  /** Picks a random suspect or live peer, or returns -1 if there is none. */
  private int pick(boolean wantSuspect) {
    int down = suspects;
    for (int quarantined : context.quarantineState.quarantined()) {
      down += suspect[quarantined] || quarantined == context.place ? 0 : 1;
    }
    int count = wantSuspect ? down : suspect.length - 1 - down;
    if (count == 0) {
      return -1;
    }
    int remaining = context.random.nextInt(count);
    if (down == 0) {
      return remaining < context.place ? remaining : remaining + 1; // skips this node
    }
    int place = 0;
    while (place == context.place || isSuspect(place) != wantSuspect || remaining-- > 0) {
      place++;
    }
    return place;
  }
}
