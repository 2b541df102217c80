package dev.skew.world.quorum;

import dev.skew.kernel.RandomSource;
import dev.skew.world.quorum.StoreCounters.Counter;
import dev.skew.world.version.Beacon;
import dev.skew.world.version.BeaconSettings;
import dev.skew.world.version.Revision;
import dev.skew.world.version.Rollout;

/**
 * Spreads the target version by gossip, and restarts the node on a newer one.
 *
 * <p>It uses push, plus pull if the sender is behind: push doubles the informed nodes while they
 * are few, and pull finishes faster once most are informed (Karp et al., FOCS 2000). When beacons
 * are off, it sets no timer and uses no randomness.
 */
final class Beacons {

  private final StoreContext context;
  private final BeaconSettings settings;
  private final RandomSource random;
  private final Replica replica;
  private final FailureDetector failureDetector;
  private Rollout rollout;
  private boolean isAdoptionScheduled;

  Beacons(StoreContext context, Replica replica, FailureDetector failureDetector) {
    this.context = context;
    this.settings = context.settings.software().beacons();
    this.random = context.launch.chance();
    this.replica = replica;
    this.failureDetector = failureDetector;
    this.rollout = Rollout.of(context.launch.revision());
  }

  void start() {
    if (settings.isOn()) {
      context.setTimer(Timers.BEACON, random.nextLong(settings.intervalNanos()));
    }
  }

  Revision newest() {
    return rollout.newest();
  }

  /** Sends a round of beacons. */
  void onTimer() {
    context.setTimer(Timers.BEACON, settings.intervalNanos());
    int others = context.ring.size() - 1;
    for (int i = 0; i < settings.fanout() && others > 0; i++) {
      int drawn = random.nextInt(others);
      int peer = drawn < context.place ? drawn : drawn + 1;
      if (!failureDetector.isSuspect(
          peer)) { // a beacon to a suspect would be lost, which gossip tolerates
        sendBeacon(peer, /* isReply= */ false);
      }
    }
  }

  void onBeacon(int from, StoreMessage.Beaconed message) {
    Beacon beacon = message.beacon();
    compare(from, beacon);
    if (!message.isReply() && rollout.isAheadOf(beacon.newest())) {
      sendBeacon(from, /* isReply= */ true);
    }
    learnRevision(from, beacon.newest());
    if (rollout.isBehind() && !isAdoptionScheduled) {
      isAdoptionScheduled = true;
      context.setTimer(Timers.ADOPTION, drawDelay());
    }
  }

  private void learnRevision(int from, Revision announced) {
    Rollout before = rollout;
    rollout = before.merge(announced);
    if (!rollout.newest().equals(before.newest())) {
      context.record(
          new StoreEvent.RevisionHeard(context.self, context.ring.at(from), announced.version()));
    }
  }

  private long drawDelay() {
    long maxDelayNanos = settings.adoptWithinNanos();
    return maxDelayNanos == 0 ? 0 : random.nextLong(maxDelayNanos);
  }

  /** Adopts the revision that is newest now, which may have changed or been rolled back. */
  void onAdoptionTimer() {
    isAdoptionScheduled = false;
    if (rollout.isBehind()) {
      context.emit(new StoreEffect.Adopt(rollout.newest()));
    }
  }

  /**
   * Compares the hashes of shared ranges. A write in flight causes a transient mismatch; a lasting
   * one means divergence, or versions with different hash functions.
   */
  private void compare(int from, Beacon beacon) {
    context.counters.increment(Counter.BEACONS_HEARD);
    if (beacon.stateHash() != sharedHash(from)) {
      context.counters.increment(Counter.STATE_HASHES_DIFFERED);
      context.record(
          new StoreEvent.StateHashDiffered(
              context.self, context.ring.at(from), rollout.running().version(), beacon.running()));
    }
  }

  private void sendBeacon(int peer, boolean isReply) {
    Beacon beacon = new Beacon(rollout.running().version(), rollout.newest(), sharedHash(peer));
    context.send(peer, new StoreMessage.Beaconed(context.stamp(), beacon, isReply));
  }

  /**
   * The hash of the ranges that this node and a peer both replicate; 0 for none. Roots are cached,
   * so it costs one lookup per tree.
   */
  private long sharedHash(int peer) {
    int ranges = context.ring.rangeCount();
    long hash = 0;
    for (var entry : replica.table().trees().entrySet()) {
      int key = entry.getKey();
      long root = entry.getValue().root();
      if (root != 0 && Placement.isReplica(context, key / ranges, key % ranges, peer)) {
        hash ^= Hashing.combine(key, root);
      }
    }
    return hash;
  }
}
