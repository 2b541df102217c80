package dev.skew.world.quorum;

import dev.skew.kernel.Reason;
import dev.skew.kernel.SequenceMap;
import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.quorum.StoreCounters.Counter;
import dev.skew.world.quorum.StoreMessage.Cause;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves client reads from R replicas and repairs stale ones (Dynamo section 4.5; Cassandra 4's
 * read path, with whole rows instead of digests).
 *
 * <p>A linearizable read queries enough replicas to overlap every acknowledged write, and repairs
 * before it responds. Without consensus, a write that timed out can still appear later.
 */
final class ReadCoordinator {

  private final StoreContext context;
  private final Replica replica;
  private final FailureDetector liveness;
  private final CommitLog log;
  private final Consumer<Accusation> accuser;
  private final Masking masking;
  private final ReadStage stage;
  private final SequenceMap<ReadOperation> reads = new SequenceMap<>();
  private final DeadlineQueue deadlines;
  private final DeadlineQueue speculations;

  /**
   * @param accuser receives evidence that a replica sent false data
   */
  ReadCoordinator(
      StoreContext context,
      Replica replica,
      FailureDetector liveness,
      CommitLog log,
      Consumer<Accusation> accuser) {
    this.context = context;
    this.replica = replica;
    this.liveness = liveness;
    this.log = log;
    this.accuser = accuser;
    this.masking = new Masking(context);
    this.stage = new ReadStage(context, replica.engine(), this::onLocalRead);
    StoreSettings.Requests requests = context.settings.requests();
    long timeout = requests.readTimeoutNanos();
    deadlines =
        new DeadlineQueue(context, Timers.READ_DEADLINE, timeout, id -> reads.get(id) != null);
    speculations =
        new DeadlineQueue(
            context, Timers.SPECULATION, requests.speculativeRetryNanos(), this::couldSpeculate);
  }

  long timeoutNanos() {
    return deadlines.timeoutNanos();
  }

  void scaleTimeout(double factor) {
    deadlines.setFactor(factor);
  }

  void onRequest(Requester requester, Operation.Get get) {
    int keyspace = context.settings.keyspaceOf(get.key());
    int needed = requester.request().options().replicasOr(needed(keyspace, get.consistency()));
    int range = context.ring.rangeOf(get.key());
    int[] replicas = replicas(keyspace, range);
    if (replicas.length < needed) {
      context.counters.add(Counter.UNAVAILABLE, requester.count());
      context.counters.add(Counter.READS_FAILED, requester.count());
      context.counters.add(Counter.READS_UNAVAILABLE, requester.count());
      Reason error = StoreError.READ_UNAVAILABLE.with(needed, replicas.length);
      requester.fail(context, Outcome.FAILED, error);
      return;
    }
    ReadOperation read =
        new ReadOperation(context.nextId(), requester, get.key(), needed, replicas);
    read.maxFaulty = masking.maxFaulty(keyspace, range);
    double probability = context.settings.repair().backgroundReadChance();
    boolean readsAll = context.random.nextBoolean(probability);
    reads.put(read.id, read);
    query(read, readsAll ? read.replicas.length : read.needed);
    if (reads.get(read.id) != null) {
      deadlines.add(read.id);
      if (couldSpeculate(read.id) && context.settings.requests().speculativeRetryNanos() > 0) {
        speculations.add(read.id);
      }
    }
  }

  private int[] replicas(int keyspace, int range) {
    int copies = Placement.copies(context, keyspace);
    int[] live =
        context.keyspace(keyspace).isSloppy()
            ? SloppyQuorum.firstLive(range, copies, context.ring, liveness)
            : liveReplicas(range, copies);
    putSelfFirst(live);
    return live;
  }

  private int needed(int keyspace, Consistency consistency) {
    KeyspaceSettings.Replication replication = context.keyspace(keyspace).replication();
    return switch (consistency) {
      case ONE, SERIALIZABLE, PLAIN -> 1;
      case QUORUM -> replication.readReplies();
      case ALL -> replication.copies();
      case LINEARIZABLE ->
          Math.max(replication.readReplies(), replication.copies() - replication.writeAcks() + 1);
    };
  }

  private int[] liveReplicas(int range, int copies) {
    int[] preference = context.ring.preference(range);
    int count = 0;
    int[] live = new int[copies];
    for (int i = 0; i < copies; i++) {
      if (!liveness.isSuspect(preference[i])) {
        live[count++] = preference[i];
      }
    }
    return count == copies ? live : Arrays.copyOf(live, count);
  }

  private void putSelfFirst(int[] places) {
    for (int i = 1; i < places.length; i++) {
      if (places[i] == context.place) {
        places[i] = places[0];
        places[0] = context.place;
      }
    }
  }

  /** Queries replicas until {@code count} have been queried, the local one last. */
  private void query(ReadOperation read, int count) {
    int from = read.queried;
    read.queried = count;
    StoreMessage.Read message = null;
    boolean includesSelf = false;
    for (int i = from; i < count; i++) {
      if (read.replicas[i] == context.place) {
        includesSelf = true;
        continue;
      }
      message =
          message == null ? new StoreMessage.Read(context.stamp(), read.id, read.key) : message;
      context.send(read.replicas[i], message);
    }
    if (includesSelf) {
      stage.submit(context.place, read.id, read.key);
    }
  }

  void onRead(int from, StoreMessage.Read message) {
    stage.submit(from, message.id(), message.key());
  }

  ReadStage stage() {
    return stage;
  }

  private void onLocalRead(int from, long id, String key) {
    if (from == context.place) {
      onFound(from, id, replica.read(key));
    } else {
      Row row = context.byzantine.responseFor(from, key, replica.read(key));
      context.send(from, new StoreMessage.Found(context.stamp(), id, row));
    }
  }

  /** Handles a replica's response. */
  void onFound(int from, long id, @Nullable Row row) {
    ReadOperation read = reads.get(id);
    int index = read == null ? -1 : read.indexOf(from);
    if (read == null || index < 0 || read.hasReplied(index)) {
      // Only the first response counts, since a Byzantine replica may send two different ones.
      return;
    }
    read.addResponse(index, row);
    boolean hasQuorum = !read.isAnswered && !read.isRepairing && read.replies() >= read.needed;
    if (hasQuorum && verifyQuorum(read)) {
      onQuorum(read);
    }
    finishIfComplete(read);
  }

  /**
   * Whether a quorum of unrefuted, confirmed responses has arrived. Otherwise queries another
   * replica, or fails the read if none is left.
   */
  private boolean verifyQuorum(ReadOperation read) {
    boolean isUnresolved = checkContradictions(read);
    if (!isUnresolved && read.unrefutedCount() >= read.needed && Masking.isConfirmed(read)) {
      return true;
    }
    if (!read.isExhausted()) {
      if (read.replies() == read.queried) {
        query(read, read.queried + 1);
      }
      return false;
    }
    if (masking.withhold(read)) {
      return true;
    }
    reads.remove(read.id);
    context.counters.add(Counter.UNAVAILABLE, read.requester.count());
    context.counters.add(Counter.READS_FAILED, read.requester.count());
    Reason error =
        (isUnresolved ? StoreError.READ_CONTRADICTED : StoreError.READ_UNCONFIRMED).with(read.key);
    read.requester.fail(context, Outcome.FAILED, error);
    return false;
  }

  /**
   * Looks for contradictory values of one write in the responses, and accuses the replicas that are
   * proven wrong.
   *
   * @return whether a contradiction is unresolved
   */
  private boolean checkContradictions(ReadOperation read) {
    if (!context.settings.detectsByzantine() || read.isConsistent()) {
      return false;
    }
    ResponseComparison comparison =
        ResponseComparison.of(read, context.settings.byzantine().witnessesNeeded());
    if (!read.hasContradiction) {
      read.hasContradiction = true;
      context.record(new StoreEvent.ContradictionFound(context.self, read.key, responders(read)));
    }
    int alreadyAccused = read.accusedMask;
    read.refute(comparison.refuted(), comparison.accused());
    for (Accusation accusation : comparison.accusations()) {
      if ((alreadyAccused & 1 << read.indexOf(accusation.accused())) == 0) {
        accuser.accept(accusation);
      }
    }
    return comparison.isUnresolved();
  }

  private List<NodeId> responders(ReadOperation read) {
    List<NodeId> peers = new ArrayList<>();
    for (int i = 0; i < read.queried; i++) {
      if ((read.repliedMask & 1 << i) != 0) {
        peers.add(context.ring.at(read.replicas[i]));
      }
    }
    return peers;
  }

  private void onQuorum(ReadOperation read) {
    read.result = read.merged;
    if (read.needed > 1 && context.settings.repair().isReadRepairBlocking()) {
      read.isRepairing = true;
      repair(read, true);
    }
    if (read.repairMask == 0) {
      respond(read);
    }
  }

  /** Sends the merged row to the replicas whose responses were stale. */
  private void repair(ReadOperation read, boolean isBlocking) {
    Row merged = read.merged;
    if (merged == null) {
      return;
    }
    int staleMask = 0;
    for (int i = 0; i < read.queried; i++) {
      staleMask |= read.isStale(i) ? 1 << i : 0;
    }
    read.repairMask = isBlocking ? staleMask : read.repairMask;
    if (staleMask == 0) {
      return;
    }
    KeyedRow keyed = new KeyedRow(read.key, markHearsay(read, merged));
    for (int i = 0; i < read.queried; i++) {
      if ((staleMask & 1 << i) != 0) {
        repair(read, i, keyed, isBlocking);
      }
    }
  }

  /** Marks writes with too few witnesses as hearsay. */
  private Row markHearsay(ReadOperation read, Row merged) {
    return context.settings.detectsByzantine()
        ? merged.vouched(
            write -> read.witnesses(write) < context.settings.byzantine().witnessesNeeded())
        : merged;
  }

  private void repair(ReadOperation read, int index, KeyedRow keyed, boolean isBlocking) {
    int place = read.replicas[index];
    read.rows[index] = keyed.row();
    read.refutedMask &= ~(1 << index);
    context.counters.increment(
        isBlocking ? Counter.READ_REPAIRS_BLOCKING : Counter.READ_REPAIRS_BACKGROUND);
    context.record(
        new StoreEvent.ReadRepaired(context.self, context.ring.at(place), read.key, isBlocking));
    Cause cause = Cause.READ_REPAIR;
    if (place == context.place) {
      replica.apply(keyed, cause);
      log.acknowledgeWhenDurable(new CommitLog.Ack(place, read.id, cause));
    } else {
      context.send(place, new StoreMessage.Mutate(context.stamp(), read.id, keyed, cause, -1));
    }
  }

  /** Handles the acknowledgment of a read repair. */
  void onRepaired(int from, long id) {
    ReadOperation read = reads.get(id);
    int index = read == null ? -1 : read.indexOf(from);
    if (read == null || index < 0 || read.repairMask == 0) {
      return;
    }
    read.repairMask &= ~(1 << index);
    if (read.repairMask == 0 && !read.isAnswered) {
      respond(read);
      finishIfComplete(read);
    }
  }

  private void respond(ReadOperation read) {
    read.isAnswered = true;
    context.counters.add(Counter.READS_OK, read.requester.count());
    Row row = read.result;
    String seen = read.requester.request().context();
    if (row == null) {
      read.requester.succeed(context, List.of(), seen);
      return;
    }
    if (row instanceof SiblingRow siblings) {
      seen = CausalContext.withClock(seen, read.key, siblings.context());
    } else if (row instanceof StampedRow stamped && isHybrid(read)) {
      seen = CausalContext.withStamp(seen, stamped.stamp());
    }
    read.requester.returnRow(context, row, seen);
  }

  private boolean isHybrid(ReadOperation read) {
    int keyspace = context.settings.keyspaceOf(read.key);
    return context.keyspace(keyspace).usesHybridTime();
  }

  /** Repairs stale replicas in the background once all queried replicas have responded. */
  private void finishIfComplete(ReadOperation read) {
    if (read.isAnswered && read.replies() == read.queried) {
      reads.remove(read.id);
      repairIfResolved(read);
    }
  }

  private void repairIfResolved(ReadOperation read) {
    boolean isUnresolved = checkContradictions(read);
    if (read.maxFaulty > 0 ? masking.withhold(read) : !isUnresolved) {
      repair(read, false);
    }
  }

  private boolean couldSpeculate(long id) {
    ReadOperation read = reads.get(id);
    return read != null
        && !read.isAnswered
        && read.replies() < read.needed
        && read.queried < read.replicas.length;
  }

  void onSpeculationTimer() {
    speculations.fire(
        id -> {
          ReadOperation read = reads.get(id);
          if (read != null) {
            context.counters.increment(Counter.SPECULATIVE_RETRIES);
            query(read, read.queried + 1);
          }
        });
  }

  void onDeadlineTimer() {
    deadlines.fire(this::onDeadline);
  }

  private void onDeadline(long id) {
    ReadOperation read = reads.get(id);
    if (read == null) {
      return;
    }
    reads.remove(id);
    for (int i = 0; i < read.queried; i++) {
      boolean isMissing = ((~read.repliedMask | read.repairMask) & 1 << i) != 0;
      if (isMissing && read.replicas[i] != context.place) {
        liveness.onTimeout(read.replicas[i]);
      }
    }
    if (!read.isAnswered && !read.isRepairing && masking.withhold(read)) {
      read.result = read.merged;
      respond(read);
    }
    if (!read.isAnswered) {
      context.counters.add(Counter.READS_TIMED_OUT, read.requester.count());
      context.counters.add(Counter.UNAVAILABLE, read.requester.count());
      Reason error = StoreError.READ_TIMEOUT.with(read.replies(), read.needed);
      read.requester.fail(context, Outcome.UNKNOWN, error);
    }
    repairIfResolved(read);
  }

  /** Estimated heap of the reads in progress. */
  long estimatedBytes() {
    return reads.size() * 600L + (stage.active() + stage.pending()) * 64L;
  }
}
