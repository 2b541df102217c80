package dev.skew.system.postgres.engine;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The stream to one standby: a row of {@code pg_stat_replication}. */
public final class WalSender {

  /** A position that the server had flushed at a time on its monotonic clock. */
  record Sample(long lsn, long nanos) {}

  private static final int MAX_SAMPLES = 8192;

  final long session;
  final @Nullable Slot slot;
  long sentLsn;
  long flushLsn;
  long replayLsn;
  long xmin;
  long sentNanos;
  long repliedNanos;
  long replyWallNanos;
  boolean isStreaming;

  private final NodeId standby;
  private final int pid;
  private final long startedNanos;
  private final long startLsn;
  private final Lag flushLag = new Lag();
  private final Lag replayLag = new Lag();

  /** The time that the standby took to report a position ({@code LagTrackerRead}). */
  private static final class Lag {
    final ArrayDeque<Sample> samples = new ArrayDeque<>();
    long nanos = -1;

    void add(Sample sample) {
      if (samples.size() < MAX_SAMPLES) {
        samples.add(sample);
      }
    }

    /** It is unknown once an idle standby has reported the same position twice. */
    void onReported(long lsn, long nowNanos) {
      nanos = samples.isEmpty() ? -1 : nowNanos - samples.getFirst().nanos();
      while (!samples.isEmpty() && samples.getFirst().lsn() <= lsn) {
        nanos = nowNanos - samples.removeFirst().nanos();
      }
    }

    OptionalLong value() {
      return nanos < 0 ? OptionalLong.empty() : OptionalLong.of(nanos);
    }
  }

  WalSender(NodeId standby, ReplicationMessage.Start start, @Nullable Slot slot, Postgres server) {
    this.standby = standby;
    this.session = start.session();
    this.slot = slot;
    this.pid = server.newPid();
    this.startedNanos = server.program().wallNanos();
    this.repliedNanos = server.program().nowNanos();
    this.startLsn = start.lsn();
    this.sentLsn = startLsn;
  }

  void onSent(long lsn, long nowNanos) {
    if (lsn > sentLsn) {
      Sample sample = new Sample(lsn, nowNanos);
      flushLag.add(sample);
      replayLag.add(sample);
    }
    sentLsn = lsn;
    sentNanos = nowNanos;
  }

  void onFeedback(ReplicationMessage.Feedback feedback, Program program) {
    check(
        feedback.flushLsn() <= sentLsn, "a standby flushed %d of %d", feedback.flushLsn(), sentLsn);
    flushLsn = feedback.flushLsn();
    replayLsn = feedback.replayLsn();
    xmin = feedback.xmin();
    repliedNanos = program.nowNanos();
    replyWallNanos = program.wallNanos();
    flushLag.onReported(flushLsn, repliedNanos);
    replayLag.onReported(replayLsn, repliedNanos);
    if (slot != null) {
      slot.restartLsn = flushLsn;
      slot.xmin = xmin;
      slot.isLost = false;
    }
  }

  /** The standby, whose name is its {@code application_name}. */
  public NodeId standby() {
    return standby;
  }

  public int pid() {
    return pid;
  }

  public long startedNanos() {
    return startedNanos;
  }

  public Optional<Slot> slot() {
    return Optional.ofNullable(slot);
  }

  /** Returns false while it is in the state {@code catchup}. */
  public boolean isStreaming() {
    return isStreaming;
  }

  /** The position that the standby asked for. */
  public long startLsn() {
    return startLsn;
  }

  public long sentLsn() {
    return sentLsn;
  }

  /** What the standby has written and flushed; 0 before its first reply. */
  public long flushLsn() {
    return flushLsn;
  }

  public long replayLsn() {
    return replayLsn;
  }

  /** {@code backend_xmin}, which is 0 if a slot holds it. */
  public long xmin() {
    return slot == null ? xmin : 0;
  }

  public long replyWallNanos() {
    return replyWallNanos;
  }

  public OptionalLong flushLagNanos() {
    return flushLag.value();
  }

  public OptionalLong replayLagNanos() {
    return replayLag.value();
  }
}
