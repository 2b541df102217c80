package dev.skew.system.etcd.fidelity;

import dev.skew.kernel.RandomSource;
import dev.skew.world.kv.Consistency;
import dev.skew.world.raft.RaftNotice;
import java.util.Collection;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A test bench with a simulated etcd cluster whose members, numbered from 0, can be killed, paused
 * and partitioned. The experiment driver is never partitioned.
 */
interface Bench {

  int members();

  long nowNanos();

  /** The driver's random source. */
  RandomSource random();

  /** Schedules a driver action; the time must not be in the past. */
  void schedule(long dueNanos, Runnable action);

  /** Runs all events that are due at or before {@code untilNanos}. */
  void runUntil(long untilNanos);

  /** Runs events one at a time until the condition holds or {@code untilNanos} is reached. */
  void runUntilCondition(BooleanSupplier condition, long untilNanos);

  /** Kills a member's process; its kernel responds with resets. */
  void crash(int member);

  /** Pauses a member's process (SIGSTOP). */
  void pause(int member);

  /** Drops all peer packets between these members and the others. */
  void partition(Collection<Integer> members);

  /** Restarts, resumes and reconnects all members. */
  void clearFaults();

  /** A member's current status, or null if its process is down or paused. */
  @Nullable Status status(int member);

  void put(int member, String key, Connection connection, Caller caller);

  void read(int member, Consistency consistency, Connection connection, Caller caller);

  /** Grants a lease; the TTL is in whole seconds, as in the API. */
  void grantLease(int member, long lease, double ttlSeconds, Caller caller);

  void putWithLease(int member, String key, long lease, Caller caller);

  void moveLeader(int member, int to, Caller caller);

  /** The members' log lines in chronological order; the list grows during the run. */
  List<LogEntry> log();

  /** Events handled so far. */
  long events();

  /** Whether a request reuses an open connection or opens a new one. */
  enum Connection {
    KEPT,
    NEW
  }

  /**
   * A client that waits for a reply.
   *
   * @param receiver called exactly once
   */
  record Caller(long timeoutNanos, Receiver receiver) {}

  /** Receives the result of a request. */
  @FunctionalInterface
  interface Receiver {
    void onReply(Reply reply);
  }

  /**
   * The result of a request.
   *
   * @param status {@code ok}, {@code client-timeout}, {@code ConnectionRefusedError}, or the
   *     gateway's status code and the server's error
   * @param value of the key that was read; null if it does not exist
   * @param startNanos when the client sent the request
   */
  record Reply(String status, @Nullable String value, long startNanos, long endNanos) {

    boolean isOk() {
      return status.equals("ok");
    }

    double millis() {
      return (endNanos - startNanos) / 1e6;
    }
  }

  /**
   * A response of the status API.
   *
   * @param leader the leader known to the member, or -1
   * @param term of the last applied entry
   * @param raftTerm the member's actual term, which no API exposes
   * @param keys the keys in the member's store
   */
  record Status(int leader, long term, long raftTerm, long index, long revision, Keys keys) {}

  /** Reads a member's store directly, without a request. */
  @FunctionalInterface
  interface Keys {
    boolean contains(String key);
  }

  /** A line of a member's log. */
  record LogEntry(long atNanos, int member, RaftNotice notice) {}
}
