package dev.skew.world.quorum;

import dev.skew.kernel.TraceFields;
import dev.skew.world.clock.HybridTimestamp;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.network.WireMessage;
import dev.skew.world.version.Beacon;
import dev.skew.world.version.RowHash;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A message between store nodes, which carries the hybrid time of its sender. */
public sealed interface StoreMessage extends WireMessage {

  /** Framing, the type, an id and the hybrid timestamp. */
  int HEADER_BYTES = 64;

  /** The sender's hybrid time. */
  HybridTimestamp sentAt();

  /** Dispatches this message to the handler method for its type. */
  void accept(int from, StoreMessageHandler handler);

  /** Whether it contains rows, whose encoding depends on the software version. */
  default boolean carriesRows() {
    return false;
  }

  @Override
  default int sizeBytes() {
    return HEADER_BYTES;
  }

  @Override
  default void describe(TraceFields fields) {}

  /** Why a row is sent to a replica. */
  enum Cause {
    WRITE("write"),
    READ_REPAIR("read-repair"),
    HINT("hint"),
    ANTI_ENTROPY("anti-entropy");

    private final String label;

    Cause(String label) {
      this.label = label;
    }

    /** The name in traces. */
    public String label() {
      return label;
    }
  }

  /**
   * A request to store a row durably and acknowledge it.
   *
   * @param id the sender's operation
   * @param standsInFor the ring position of the replica for which the receiver stores a hint, or -1
   *     for a normal write
   */
  record Mutate(HybridTimestamp sentAt, long id, KeyedRow keyed, Cause cause, int standsInFor)
      implements StoreMessage {

    @Override
    public String kind() {
      return "mutate";
    }

    @Override
    public boolean carriesRows() {
      return true;
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + keyed.sizeBytes();
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("operation", id).put("key", keyed.key()).put("row", keyed.row().hash());
      fields.put("cause", cause.label());
    }

    @Override
    public void accept(int from, StoreMessageHandler handler) {
      handler.onMutate(from, this);
    }
  }

  /** The response to {@link Mutate}. */
  record Mutated(HybridTimestamp sentAt, long id, Cause cause, boolean isStored)
      implements StoreMessage {

    @Override
    public String kind() {
      return "mutated";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("operation", id).put("cause", cause.label()).put("stored", isStored);
    }

    @Override
    public void accept(int from, StoreMessageHandler handler) {
      handler.onMutated(from, this);
    }
  }

  /** A request for the row of a key. */
  record Read(HybridTimestamp sentAt, long id, String key) implements StoreMessage {

    @Override
    public String kind() {
      return "read";
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + key.length();
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("operation", id).put("key", key);
    }

    @Override
    public void accept(int from, StoreMessageHandler handler) {
      handler.onRead(from, this);
    }
  }

  /** The response to {@link Read}. */
  record Found(HybridTimestamp sentAt, long id, @Nullable Row row) implements StoreMessage {

    @Override
    public String kind() {
      return "found";
    }

    @Override
    public boolean carriesRows() {
      return row != null;
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + (row == null ? 0 : row.sizeBytes());
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("operation", id).put("row", row == null ? 0 : row.hash());
    }

    @Override
    public void accept(int from, StoreMessageHandler handler) {
      handler.onFound(from, this);
    }
  }

  /** A write that a replica of its key must coordinate, forwarded by a node that is not one. */
  record Forward(HybridTimestamp sentAt, long id, ClientRequest request) implements StoreMessage {

    @Override
    public String kind() {
      return "forward";
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + request.sizeBytes();
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("operation", id);
      request.describe(fields);
    }

    @Override
    public void accept(int from, StoreMessageHandler handler) {
      handler.onForward(from, this);
    }
  }

  /** The response to {@link Forward}. */
  record Forwarded(HybridTimestamp sentAt, long id, ClientResponse response)
      implements StoreMessage {

    @Override
    public String kind() {
      return "forwarded";
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + response.sizeBytes();
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("operation", id);
      response.describe(fields);
    }

    @Override
    public void accept(int from, StoreMessageHandler handler) {
      handler.onForwarded(from, this);
    }
  }

  /**
   * A request for a timestamp from the timestamp authority or, under hybrid time, from a replica.
   */
  record AskStamp(HybridTimestamp sentAt, long id, int keyspace) implements StoreMessage {

    @Override
    public String kind() {
      return "ask-stamp";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("operation", id);
    }

    @Override
    public void accept(int from, StoreMessageHandler handler) {
      handler.onAskStamp(from, this);
    }
  }

  /** The response to {@link AskStamp}. */
  record Stamped(HybridTimestamp sentAt, long id, long wallNanos) implements StoreMessage {

    @Override
    public String kind() {
      return "stamped";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("operation", id).put("wall", wallNanos);
    }

    @Override
    public void accept(int from, StoreMessageHandler handler) {
      handler.onStamped(from, this);
    }
  }

  /** A Paxos message about a quarantine, sized for an accusation with three signed responses. */
  record Decide(HybridTimestamp sentAt, DecisionStep step) implements StoreMessage {

    private static final int BODY_BYTES = 512;

    @Override
    public String kind() {
      return "decide-" + step.label();
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + BODY_BYTES;
    }

    @Override
    public void accept(int from, StoreMessageHandler handler) {
      handler.onDecide(from, this);
    }
  }

  /**
   * The newest heartbeat that the sender knows of each node.
   *
   * @param heartbeats the heartbeats, by ring position
   * @param epoch the epoch of the sender's newest quarantine decision
   * @param isReply whether this responds to another gossip message
   */
  record Gossip(HybridTimestamp sentAt, Heartbeats heartbeats, long epoch, boolean isReply)
      implements StoreMessage {

    private static final int ENTRY_BYTES = 12;

    @Override
    public String kind() {
      return "gossip";
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + ENTRY_BYTES * heartbeats.known();
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("reply", isReply);
    }

    @Override
    public void accept(int from, StoreMessageHandler handler) {
      handler.onGossip(from, this);
    }
  }

  /** The sender's Merkle root for a key range. The receiver responds only if its own differs. */
  record TreeRoot(HybridTimestamp sentAt, int keyspace, int range, long root)
      implements StoreMessage {

    @Override
    public String kind() {
      return "tree-root";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("keyspace", keyspace).put("range", range).put("root", root);
    }

    @Override
    public void accept(int from, StoreMessageHandler handler) {
      handler.onTreeRoot(from, this);
    }
  }

  /** The sender's leaf hashes, sent when the roots differ. */
  record TreeLeaves(HybridTimestamp sentAt, int keyspace, int range, List<Long> leaves)
      implements StoreMessage {

    @Override
    public String kind() {
      return "tree-leaves";
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + Long.BYTES * leaves.size();
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("keyspace", keyspace).put("range", range);
    }

    @Override
    public void accept(int from, StoreMessageHandler handler) {
      handler.onTreeLeaves(from, this);
    }
  }

  /**
   * The sender's rows under a differing leaf.
   *
   * @param leaf the tree and the leaf
   * @param digest the leaf hash, which can be verified against the rows; a reply may hold only some
   *     rows, and omits it unless it must justify a hash
   * @param isReply whether these are only the rows that the receiver lacks
   */
  record TreeRows(
      HybridTimestamp sentAt, Leaf leaf, List<KeyedRow> rows, Digest digest, boolean isReply)
      implements StoreMessage {

    /** A leaf of the tree of a key range. */
    record Leaf(int keyspace, int range, int place) {}

    /**
     * A leaf's hash.
     *
     * @param rowHash the hash function of the sender's version, which is needed to verify it
     */
    record Digest(RowHash rowHash, long hash) {

      static final Digest NONE = new Digest(RowHash.MURMUR3, 0);
    }

    public TreeRows {
      rows = List.copyOf(rows);
    }

    /** Whether the message includes the hash of all rows under the leaf. */
    boolean hasDigest() {
      return !isReply || !digest.equals(Digest.NONE);
    }

    boolean digestMatchesRows() {
      long sum = 0;
      for (KeyedRow row : rows) {
        sum ^= MerkleTree.contribution(digest.rowHash, Hashing.of(row.key()), row.row());
      }
      return sum == digest.hash;
    }

    @Override
    public String kind() {
      return "tree-rows";
    }

    @Override
    public boolean carriesRows() {
      return true;
    }

    @Override
    public int sizeBytes() {
      int bytes = HEADER_BYTES;
      for (KeyedRow row : rows) {
        bytes += row.sizeBytes();
      }
      return bytes;
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("keyspace", leaf.keyspace()).put("range", leaf.range()).put("leaf", leaf.place());
      fields.put("rows", rows.size()).put("reply", isReply);
    }

    @Override
    public void accept(int from, StoreMessageHandler handler) {
      handler.onTreeRows(from, this);
    }
  }

  /**
   * The sender's running version and the newest revision that it knows.
   *
   * @param isReply whether this responds to an outdated beacon
   */
  record Beaconed(HybridTimestamp sentAt, Beacon beacon, boolean isReply) implements StoreMessage {

    @Override
    public String kind() {
      return "beacon";
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + Beacon.BYTES;
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("version", beacon.running().toString()).put("deploy", beacon.newest().deploy());
      fields.put("newest", beacon.newest().version().toString());
      fields.put("state-hash", beacon.stateHash()).put("reply", isReply);
    }

    @Override
    public void accept(int from, StoreMessageHandler handler) {
      handler.onBeacon(from, this);
    }
  }

  /**
   * Wraps a message whose rows are not in the default encoding, 1.
   *
   * @param encoding the encoding of the sender's version
   */
  record Encoded(int encoding, StoreMessage message) implements StoreMessage {

    @Override
    public HybridTimestamp sentAt() {
      return message.sentAt();
    }

    @Override
    public String kind() {
      return message.kind();
    }

    @Override
    public int sizeBytes() {
      return message.sizeBytes();
    }

    @Override
    public void describe(TraceFields fields) {
      message.describe(fields);
      fields.put("encoding", encoding);
    }

    @Override
    public void accept(int from, StoreMessageHandler handler) {
      handler.onEncoded(from, this);
    }
  }

  /** A step of a repair. */
  sealed interface OfRepair extends StoreMessage permits RepairMessage {}

  /** The notices that supplement gossip. */
  sealed interface OfGossip extends StoreMessage permits ShutdownAnnouncement {}
}
