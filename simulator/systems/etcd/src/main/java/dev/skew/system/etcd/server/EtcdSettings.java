package dev.skew.system.etcd.server;

import dev.skew.kernel.SimTime;
import dev.skew.world.raft.RaftSettings;

/**
 * The settings of an etcd member.
 *
 * @param raft the consensus settings, in ticks
 * @param tickNanos one tick on the member's own clock: {@code --heartbeat-interval}
 * @param requestTimeoutNanos etcd allows 5 s for disk and quorum plus twice the election timeout
 *     ({@code ServerConfig.ReqTimeout})
 * @param handoffNanos the cost of handing a request between its goroutine and the Raft loop, read
 *     loop or apply queue; 0 if the CPU is not modeled in that detail
 * @param voteEvidence whether members detect and remove one that votes twice in a term, which etcd
 *     does not
 */
public record EtcdSettings(
    RaftSettings raft,
    long tickNanos,
    long requestTimeoutNanos,
    long handoffNanos,
    boolean voteEvidence,
    ServerOptions options) {

  /** The Raft settings of etcd 3.4 with no flags. */
  public static final EtcdSettings DEFAULT =
      new EtcdSettings(
          RaftSettings.ETCD,
          100 * SimTime.MILLISECOND,
          7 * SimTime.SECOND,
          0,
          /* voteEvidence= */ false,
          ServerOptions.RAFT_ONLY);

  public EtcdSettings {
    if (tickNanos <= 0) {
      throw new IllegalArgumentException("tickNanos must be positive, got " + tickNanos);
    }
  }

  EtcdSettings withOptions(ServerOptions other) {
    return new EtcdSettings(
        raft, tickNanos, requestTimeoutNanos, handoffNanos, voteEvidence, other);
  }

  boolean raftOnly() {
    return options.raftOnly();
  }

  long electionTimeoutNanos() {
    return raft.electionTicks() * tickNanos;
  }
}
