package dev.skew.world.quorum;

import dev.skew.kernel.Reason;
import dev.skew.kernel.SimTime;
import dev.skew.world.quorum.RepairMessage.Difference;
import dev.skew.world.quorum.RepairMessage.Stream;
import dev.skew.world.quorum.RepairMessage.Validate;
import dev.skew.world.quorum.StoreMessage.Cause;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Full repairs, as {@code nodetool repair --full} runs them. Unlike {@link AntiEntropy}, a repair
 * covers all of the node's ranges, needs every replica, and reports its result.
 *
 * <p>For each range, the coordinator exchanges differing rows with each other replica in turn.
 * Replicas that were visited before new rows arrived are visited once more.
 *
 * <p>A stream, as in {@code nodetool rebuild}, visits one live replica per range and only fetches.
 */
final class Repairs {

  private static final long STEP_TIMEOUT_NANOS = 30 * SimTime.SECOND;

  private final StoreContext context;
  private final Replica replica;
  private final FailureDetector liveness;
  private final CommitLog log;
  private final AntiEntropy antiEntropy;
  private final Compactor compactor;
  private final DeadlineQueue deadlines;
  private final ArrayDeque<Request> queue = new ArrayDeque<>();
  private @Nullable Job job;

  private record Request(int keyspace, boolean isPrimaryOnly, boolean isStream) {}

  private static final class Job {
    final int keyspace;
    final int[] ranges;
    final boolean isStream;
    final ArrayDeque<Integer> unvisited = new ArrayDeque<>();
    final List<Integer> visited = new ArrayList<>();
    int position = -1;
    int visits;
    int peer;

    /** The id of the awaited response, or 0 for none. */
    long step;

    long unvalidatedBytes;
    long receivedRows;
    long sentRows;

    Job(Request request, int[] ranges) {
      this.keyspace = request.keyspace;
      this.isStream = request.isStream;
      this.ranges = ranges;
    }

    int range() {
      return ranges[position];
    }
  }

  Repairs(
      StoreContext context,
      Replica replica,
      FailureDetector liveness,
      CommitLog log,
      AntiEntropy antiEntropy,
      Compactor compactor) {
    this.context = context;
    this.replica = replica;
    this.liveness = liveness;
    this.log = log;
    this.antiEntropy = antiEntropy;
    this.compactor = compactor;
    this.deadlines =
        new DeadlineQueue(
            context, Timers.REPAIR_DEADLINE, STEP_TIMEOUT_NANOS, id -> awaiting(id) != null);
  }

  void start() {
    if (context.settings.repair().scheduleNanos() > 0) {
      setScheduleTimer(0);
    }
  }

  /** The schedule follows the wall clock, as cron does, and spreads the nodes over its interval. */
  private void setScheduleTimer(long minDelayNanos) {
    long interval = context.settings.repair().scheduleNanos();
    long offset = interval / context.ring.size() * context.place;
    long delay = interval - Math.floorMod(context.wallNanos() - offset, interval);
    context.setTimer(Timers.REPAIR_SCHEDULE, delay < minDelayNanos ? delay + interval : delay);
  }

  void onScheduleTimer() {
    setScheduleTimer(context.settings.repair().scheduleNanos() / 2); // the timer can be early
    for (int keyspace = 0; keyspace < context.settings.keyspaces().size(); keyspace++) {
      request(keyspace, /* isPrimaryOnly= */ true);
    }
  }

  /** Queues a repair, unless the same one is waiting. */
  void request(int keyspace, boolean isPrimaryOnly) {
    enqueue(new Request(keyspace, isPrimaryOnly, /* isStream= */ false));
  }

  void requestStream(int keyspace) {
    enqueue(new Request(keyspace, /* isPrimaryOnly= */ false, /* isStream= */ true));
  }

  private void enqueue(Request request) {
    if (!queue.contains(request)) {
      queue.add(request);
    }
    startNext();
  }

  boolean isRunning() {
    return job != null;
  }

  private void startNext() {
    if (job != null || queue.isEmpty()) {
      return;
    }
    Request request = queue.remove();
    int[] ranges =
        IntStream.range(0, context.ring.rangeCount())
            .filter(range -> covers(request, range))
            .toArray();
    Job next = new Job(request, ranges);
    job = next;
    if (next.isStream) {
      nextRange(next);
      return;
    }
    context.activity.table(next.keyspace).onRepairStarted();
    context.record(new RepairEvent.Started(context.self, name(next), ranges.length));
    for (int range : ranges) {
      for (int peer : peers(next.keyspace, range)) {
        if (liveness.isSuspect(peer)) {
          fail(next, StoreError.REPAIR_REPLICA_DOWN.with(context.ring.at(peer)));
          return;
        }
      }
    }
    nextRange(next);
  }

  private boolean covers(Request request, int range) {
    return request.isPrimaryOnly
        ? context.ring.preference(range)[0] == context.place
        : Placement.isReplica(context, request.keyspace, range, context.place);
  }

  private List<Integer> peers(int keyspace, int range) {
    return IntStream.of(context.ring.preference(range))
        .limit(Placement.copies(context, keyspace))
        .filter(place -> place != context.place && !context.ring.isRemoved(place))
        .boxed()
        .toList();
  }

  /** Validation reads the whole range, at the throughput of compaction. */
  private void nextRange(Job running) {
    if (++running.position == running.ranges.length) {
      end(
          running,
          running.isStream
              ? streamed(running, Reason.NONE)
              : new RepairEvent.Completed(
                  context.self, name(running), running.receivedRows, running.sentRows));
      return;
    }
    if (running.isStream) {
      chooseSource(running);
      return;
    }
    running.visits = 0;
    running.visited.clear();
    running.unvisited.addAll(peers(running.keyspace, running.range()));
    List<Integer> leaves = IntStream.range(0, leafCount()).boxed().toList();
    running.unvalidatedBytes =
        rows(running.keyspace, running.range(), leaves).stream()
            .mapToLong(KeyedRow::sizeBytes)
            .sum();
    validate(running);
  }

  private void chooseSource(Job running) {
    List<Integer> peers = peers(running.keyspace, running.range());
    peers.stream()
        .filter(peer -> !liveness.isSuspect(peer))
        .limit(1)
        .forEach(running.unvisited::add);
    if (running.unvisited.isEmpty() && !peers.isEmpty()) {
      fail(running, StoreError.REPAIR_REPLICA_DOWN.with(context.ring.at(peers.get(0))));
    } else {
      context.setTimer(Timers.REPAIR_VALIDATION, 0);
    }
  }

  /** Reads for up to a second, so that a change of the throughput takes effect. */
  private void validate(Job running) {
    long bytes = Math.min(running.unvalidatedBytes, compactor.bytesPerSecond());
    running.unvalidatedBytes -= bytes;
    context.setTimer(Timers.REPAIR_VALIDATION, bytes * SimTime.SECOND / compactor.bytesPerSecond());
  }

  void onValidationTimer() {
    if (job != null && job.unvalidatedBytes > 0) {
      validate(job);
    } else if (job != null) {
      nextPeer(job);
    }
  }

  private void nextPeer(Job running) {
    running.step = 0;
    if (running.unvisited.isEmpty()) {
      nextRange(running);
      return;
    }
    running.peer = running.unvisited.remove();
    running.visits++;
    List<Long> leaves = leaves(running.keyspace, running.range());
    context.send(
        running.peer,
        new Validate(
            context.stamp(),
            await(running),
            running.keyspace,
            running.range(),
            leaves,
            running.isStream));
  }

  private long await(Job running) {
    running.step = context.nextId();
    deadlines.add(running.step);
    return running.step;
  }

  private @Nullable Job awaiting(long id) {
    return job != null && job.step == id ? job : null;
  }

  void onMessage(int from, RepairMessage message) {
    if (message instanceof Validate validate) {
      onValidate(from, validate);
    } else if (message instanceof Difference difference) {
      onDifference(difference);
    } else {
      antiEntropy.applyRows(from, message.rows());
      if (message.id() != Stream.UNAWAITED) {
        log.acknowledgeWhenDurable(new CommitLog.Ack(from, message.id(), Cause.ANTI_ENTROPY));
      }
    }
  }

  private void onValidate(int from, Validate message) {
    List<Long> own = leaves(message.keyspace(), message.range());
    List<Integer> differing =
        IntStream.range(0, leafCount())
            .filter(leaf -> !own.get(leaf).equals(message.leaves().get(leaf)))
            .boxed()
            .toList();
    List<KeyedRow> rows = rows(message.keyspace(), message.range(), differing);
    context.send(from, new Difference(context.stamp(), message.id(), differing, rows));
  }

  private void onDifference(Difference message) {
    Job running = awaiting(message.id());
    if (running == null) {
      return;
    }
    int received = antiEntropy.applyRows(running.peer, message.rows());
    running.receivedRows += received;
    if (running.isStream) {
      nextPeer(running);
      return;
    }
    // Only the first round adds visits, so that concurrent writes cannot prolong a range.
    if (running.visits < Placement.copies(context, running.keyspace)) {
      if (received > 0) {
        running.unvisited.addAll(running.visited);
        running.visited.clear();
      }
      running.visited.add(running.peer);
    }
    List<KeyedRow> lacking =
        AntiEntropy.missingRows(
            message.rows(), rows(running.keyspace, running.range(), message.leaves()));
    if (lacking.isEmpty()) {
      nextPeer(running);
    } else {
      running.sentRows += lacking.size();
      context.send(running.peer, new Stream(context.stamp(), await(running), lacking));
    }
  }

  void onStreamed(long id, boolean isStored) {
    Job running = awaiting(id);
    if (running != null && isStored) {
      nextPeer(running);
    } else if (running != null) {
      fail(running, StoreError.REPAIR_REJECTED.with(context.ring.at(running.peer)));
    }
  }

  void onDeadlineTimer() {
    deadlines.fire(
        id -> {
          Job running = awaiting(id);
          if (running != null) {
            fail(running, StoreError.REPAIR_TIMEOUT.with(context.ring.at(running.peer)));
          }
        });
  }

  private void fail(Job running, Reason reason) {
    end(
        running,
        running.isStream
            ? streamed(running, reason)
            : new RepairEvent.Failed(context.self, name(running), reason));
  }

  private RepairEvent streamed(Job running, Reason error) {
    return new RepairEvent.Streamed(context.self, name(running), running.receivedRows, error);
  }

  private void end(Job running, RepairEvent result) {
    job = null;
    context.activity.table(running.keyspace).onRepairEnded(result);
    context.record(result);
    startNext();
  }

  private String name(Job running) {
    return context.keyspace(running.keyspace).name();
  }

  private int leafCount() {
    return context.settings.repair().trees().leaves();
  }

  private List<Long> leaves(int keyspace, int range) {
    MerkleTree tree = replica.table().tree(keyspace, range);
    return (tree == null ? new MerkleTree(leafCount()) : tree).leaves();
  }

  private List<KeyedRow> rows(int keyspace, int range, List<Integer> leaves) {
    List<KeyedRow> rows = new ArrayList<>();
    leaves.forEach(leaf -> rows.addAll(replica.table().rowsUnder(keyspace, range, leaf)));
    return rows;
  }
}
