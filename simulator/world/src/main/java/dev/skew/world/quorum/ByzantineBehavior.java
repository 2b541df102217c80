package dev.skew.world.quorum;

import dev.skew.kernel.RandomSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Makes a node Byzantine (Lamport, Shostak and Pease 1982): it stores rows correctly but falsifies
 * its responses to peers, which can detect that. It serves its own clients correctly, and Byzantine
 * nodes do not collude.
 */
final class ByzantineBehavior {

  private final StoreContext context;
  private StoreLies lies = StoreLies.NONE;
  private @Nullable RandomSource random;

  /** The previous value of each key overwritten since the fault began. */
  private final Map<String, String> staleValues = new HashMap<>(); // never iterated

  ByzantineBehavior(StoreContext context) {
    this.context = context;
  }

  /** Carries the fault over to the next incarnation. */
  ByzantineBehavior(StoreContext context, ByzantineBehavior previous) {
    this.context = context;
    this.lies = previous.lies;
    this.random = previous.random;
  }

  /**
   * @param stream a separate stream, so that the fault does not affect the node's other random
   *     draws
   */
  void configure(StoreLies newLies, RandomSource stream) {
    lies = newLies;
    random = stream;
    if (!newLies.stale()) {
      staleValues.clear();
    }
  }

  /** Records the row that a write replaces. */
  void onReplaced(String key, Row row) {
    if (lies.stale() && row.values().size() == 1) {
      staleValues.put(key, row.values().get(0));
    }
  }

  /** Returns the row to send to a peer, possibly forged. */
  @Nullable Row responseFor(int to, String key, @Nullable Row row) {
    if (random == null || row == null || lies.probability() == 0) {
      return row;
    }
    List<String> modes = modes(key, row);
    if (modes.isEmpty() || !random.nextBoolean(lies.probability())) {
      return row;
    }
    String mode = modes.get(random.nextInt(modes.size()));
    Row forged =
        row.forged(value -> mode.equals("stale") ? staleValue(key) : value + "~" + context.self);
    context.record(new StoreEvent.LieTold(context.self, context.ring.at(to), key, mode));
    return forged;
  }

  /**
   * Picks the leaf to falsify in a tree comparison, or returns -1. If the rows of that leaf are
   * requested later, they are sent with the same false hash.
   */
  int falsifiedLeaf(int to, int keyspace, int range) {
    if (random == null || !lies.digests() || !random.nextBoolean(lies.probability())) {
      return -1;
    }
    String subject = subject(context, keyspace, range);
    context.record(new StoreEvent.LieTold(context.self, context.ring.at(to), subject, "digest"));
    return random.nextInt(context.settings.repair().trees().leaves());
  }

  /** The name of a tree in events. */
  static String subject(StoreContext context, int keyspace, int range) {
    return "range %d of %s".formatted(range, context.keyspace(keyspace).name());
  }

  private List<String> modes(String key, Row row) {
    List<String> modes = new ArrayList<>();
    List<Claim> claims = row.claims();
    String newest = claims.isEmpty() ? null : claims.get(claims.size() - 1).value();
    if (newest == null) {
      return modes; // a deletion has no value
    }
    if (lies.values()) {
      modes.add("value");
    }
    if (lies.stale() && staleValues.containsKey(key) && !newest.equals(staleValues.get(key))) {
      modes.add("stale");
    }
    return modes;
  }

  private String staleValue(String key) {
    return Objects.requireNonNull(staleValues.get(key));
  }
}
