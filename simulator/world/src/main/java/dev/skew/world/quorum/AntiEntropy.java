package dev.skew.world.quorum;

import dev.skew.world.quorum.StoreCounters.Counter;
import dev.skew.world.quorum.StoreMessage.Cause;
import dev.skew.world.quorum.StoreMessage.TreeLeaves;
import dev.skew.world.quorum.StoreMessage.TreeRoot;
import dev.skew.world.quorum.StoreMessage.TreeRows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles replicas range by range with Merkle trees (Dynamo section 4.7; Riak's active
 * anti-entropy). Peers compare roots, then leaves, then exchange the rows of differing leaves. The
 * trees are updated on every change, so a comparison needs no scan.
 */
final class AntiEntropy {

  private final StoreContext context;
  private final StoreSettings.Trees settings;
  private final Replica replica;
  private final FailureDetector failureDetector;
  private final Consumer<Accusation> accuser;
  private int cursor;
  private int peerCursor;

  /** The leaves that this node has falsified while Byzantine. */
  private final Map<Comparison, Integer> falsified = new HashMap<>(); // never iterated

  /** A tree comparison with a peer, started by either side. */
  private record Comparison(int peer, int keyspace, int range, boolean isStartedByPeer) {}

  /**
   * @param accuser receives evidence that a peer is Byzantine
   */
  AntiEntropy(
      StoreContext context,
      Replica replica,
      FailureDetector failureDetector,
      Consumer<Accusation> accuser) {
    this.context = context;
    this.accuser = accuser;
    this.settings = context.settings.repair().trees();
    this.replica = replica;
    this.failureDetector = failureDetector;
  }

  void start() {
    if (settings.exchangeIntervalNanos() > 0) {
      long phase = context.random.nextLong(settings.exchangeIntervalNanos());
      context.setTimer(Timers.TREE_EXCHANGE, phase);
    }
  }

  /** Compares the next range that has rows with the next of its other replicas. */
  void onTimer() {
    context.setTimer(Timers.TREE_EXCHANGE, settings.exchangeIntervalNanos());
    NavigableMap<Integer, MerkleTree> trees = replica.table().trees();
    for (int tried = 0; tried <= trees.size(); tried++) {
      Map.Entry<Integer, MerkleTree> next = trees.ceilingEntry(cursor);
      int key = next == null ? -1 : next.getKey();
      peerCursor = key == cursor ? peerCursor : 0;
      if (next != null && sendRoot(key, next.getValue())) {
        cursor = key;
        return;
      }
      cursor = key + 1; // wraps around after the last
      peerCursor = 0;
    }
  }

  private boolean sendRoot(int key, MerkleTree tree) {
    int keyspace = key / context.ring.rangeCount();
    int range = key % context.ring.rangeCount();
    int[] preference = context.ring.preference(range);
    int replicationFactor = Placement.copies(context, keyspace);
    while (peerCursor < replicationFactor) {
      int peer = preference[peerCursor++];
      if (peer != context.place && !failureDetector.isSuspect(peer)) {
        context.counters.increment(Counter.TREES_COMPARED);
        long root =
            isFalsified(new Comparison(peer, keyspace, range, false)) ? ~tree.root() : tree.root();
        context.send(peer, new TreeRoot(context.stamp(), keyspace, range, root));
        return true;
      }
    }
    return false;
  }

  /** Decides whether this node falsifies a leaf in this comparison, and records which. */
  private boolean isFalsified(Comparison comparison) {
    int leaf =
        context.byzantine.falsifiedLeaf(comparison.peer, comparison.keyspace, comparison.range);
    if (leaf < 0) {
      falsified.remove(comparison);
      return false;
    }
    falsified.put(comparison, leaf);
    return true;
  }

  /** The hash that this node reports for a leaf. */
  private static long hash(@Nullable MerkleTree tree, int leaf, int falsifiedLeaf) {
    long hash = tree == null ? 0 : tree.leaf(leaf);
    return leaf == falsifiedLeaf ? ~hash : hash;
  }

  void onRoot(int from, TreeRoot message) {
    MerkleTree tree = replica.table().tree(message.keyspace(), message.range());
    long root = tree == null ? 0 : tree.root();
    var comparison = new Comparison(from, message.keyspace(), message.range(), true);
    if (isFalsified(comparison) || root != message.root()) {
      int falsifiedLeaf = falsified.getOrDefault(comparison, -1);
      List<Long> leaves = new ArrayList<>();
      for (int i = 0; i < settings.leaves(); i++) {
        leaves.add(hash(tree, i, falsifiedLeaf));
      }
      context.send(
          from, new TreeLeaves(context.stamp(), message.keyspace(), message.range(), leaves));
    }
  }

  void onLeaves(int from, TreeLeaves message) {
    MerkleTree tree = replica.table().tree(message.keyspace(), message.range());
    var comparison = new Comparison(from, message.keyspace(), message.range(), false);
    int falsifiedLeaf = falsified.getOrDefault(comparison, -1);
    falsified.remove(comparison);
    int differing = 0;
    for (int i = 0; i < settings.leaves(); i++) {
      long hash = hash(tree, i, falsifiedLeaf);
      if (hash != message.leaves().get(i)) {
        differing++;
        var leaf = new TreeRows.Leaf(message.keyspace(), message.range(), i);
        var digest = new TreeRows.Digest(context.release.rowHash(), hash);
        context.send(from, new TreeRows(context.stamp(), leaf, rowsUnder(leaf), digest, false));
      }
    }
    if (differing > 0) {
      context.counters.increment(Counter.TREES_DIFFERED);
      context.record(
          new StoreEvent.TreeExchanged(
              context.self, context.ring.at(from), message.keyspace(), message.range(), differing));
    }
  }

  void onRows(int from, TreeRows message) {
    if (context.settings.detectsByzantine()
        && message.hasDigest()
        && !message.digestMatchesRows()) {
      String subject =
          ByzantineBehavior.subject(context, message.leaf().keyspace(), message.leaf().range());
      accuser.accept(new Accusation.FalseDigest(from, subject, message));
      return;
    }
    applyRows(from, message.rows());
    if (message.isReply()) {
      return;
    }
    List<KeyedRow> localRows = rowsUnder(message.leaf());
    List<KeyedRow> missing = missingRows(message.rows(), localRows);
    if (!missing.isEmpty()) {
      context.send(
          from, new TreeRows(context.stamp(), message.leaf(), missing, TreeRows.Digest.NONE, true));
    } else if (context.settings.detectsByzantine() && localRows.size() == message.rows().size()) {
      sendProof(from, message, localRows);
    }
  }

  /**
   * Equal rows have equal hashes within a version. If the reported hashes differ, this node must
   * send its rows with its hash in one message, which the peer can verify.
   */
  private void sendProof(int from, TreeRows message, List<KeyedRow> localRows) {
    TreeRows.Leaf leaf = message.leaf();
    var comparison = new Comparison(from, leaf.keyspace(), leaf.range(), true);
    int falsifiedLeaf = falsified.getOrDefault(comparison, -1);
    MerkleTree tree = replica.table().tree(leaf.keyspace(), leaf.range());
    var digest =
        new TreeRows.Digest(context.release.rowHash(), hash(tree, leaf.place(), falsifiedLeaf));
    boolean isSameVersion = digest.rowHash() == message.digest().rowHash();
    if (isSameVersion && digest.hash() != message.digest().hash()) {
      falsified.remove(comparison);
      context.send(from, new TreeRows(context.stamp(), leaf, localRows, digest, true));
    }
  }

  /** The local rows that the peer lacks or has in another version. */
  static List<KeyedRow> missingRows(List<KeyedRow> peerRows, List<KeyedRow> localRows) {
    Map<String, Row> peerRowsByKey = new HashMap<>(); // never iterated
    peerRows.forEach(keyed -> peerRowsByKey.put(keyed.key(), keyed.row()));
    List<KeyedRow> missing = new ArrayList<>();
    for (KeyedRow local : localRows) {
      Row peerRow = peerRowsByKey.get(local.key());
      if (peerRow == null || peerRow.hash() != local.row().hash()) {
        missing.add(local);
      }
    }
    return missing;
  }

  private List<KeyedRow> rowsUnder(TreeRows.Leaf leaf) {
    return replica.table().rowsUnder(leaf.keyspace(), leaf.range(), leaf.place());
  }

  /**
   * Applies a peer's rows. An expired tombstone that is still on disk goes back to a peer that has
   * the deleted row, as it does when Cassandra streams the SSTables of a range.
   *
   * @return how many of the rows were new
   */
  int applyRows(int from, List<KeyedRow> rows) {
    int applied = 0;
    List<KeyedRow> tombstones = new ArrayList<>();
    for (KeyedRow keyed : rows) {
      if (replica.apply(keyed, Cause.ANTI_ENTROPY)) {
        applied++;
        continue;
      }
      Row tombstone = replica.engine().expiredTombstone(keyed.key());
      if (tombstone != null && !keyed.row().isTombstone()) {
        tombstones.add(new KeyedRow(keyed.key(), tombstone));
      }
    }
    context.counters.add(Counter.ROWS_MENDED, applied);
    context.counters.add(Counter.ROWS_NEEDLESS, rows.size() - applied);
    if (!tombstones.isEmpty()) {
      context.send(
          from,
          new RepairMessage.Stream(context.stamp(), RepairMessage.Stream.UNAWAITED, tombstones));
    }
    return applied;
  }
}
