package dev.skew.rehearse.scenario;

import java.time.Duration;

/**
 * How the consensus group works; the defaults are etcd 3.4's, with periodic compaction.
 *
 * @param release of the nodes that have no version 3.x
 * @param tick the unit in which timers count, by the node's own clock
 * @param heartbeat from one heartbeat to the next, a whole number of ticks
 * @param election shortest election timeout, a whole number of ticks; each is drawn from [1, 2) of
 *     it
 * @param requestTimeout after which a server gives a client's request up
 * @param snapshotCount applied entries between two snapshots
 * @param catchUpEntries entries kept behind a snapshot for followers that lag
 * @param voteEvidence whether members remove one that voted twice in a term, which no etcd does
 * @param preVoteByVersion whether members of 3.5 and later use pre-vote even if {@code preVote} is
 *     false
 * @param raftOnly whether members have only Raft, keys and leases, and ignore their node's version
 * @param watchers clients that watch all keys during the whole run
 * @param certificateExpiry from the start of the run until the members' certificates expire; zero
 *     for no TLS
 * @param configFile whether members start by {@code /etc/default/etcd}; without it, they always
 *     have the flags that let them join
 * @param initialClusterState what that file says at first
 * @param dataOwnership whether a member fails to start unless the user etcd owns its data directory
 * @param clientFailover whether clients skip the members to which they have no connection
 * @param serverDetails whether every call of etcdctl counts in the metrics, and members treat their
 *     peer connections and their own removal as etcd does
 */
public record ConsensusSettings(
    Release release,
    Duration tick,
    Duration heartbeat,
    Duration election,
    boolean preVote,
    boolean checkQuorum,
    Duration requestTimeout,
    int snapshotCount,
    int catchUpEntries,
    boolean voteEvidence,
    Unsafe unsafe,
    boolean preVoteByVersion,
    boolean raftOnly,
    Backend backend,
    int watchers,
    Duration certificateExpiry,
    boolean configFile,
    ClusterState initialClusterState,
    boolean dataOwnership,
    boolean clientFailover,
    boolean serverDetails) {

  public static final ConsensusSettings DEFAULT = defaults(false, true);

  /** The defaults of model 1, which is frozen. */
  static final ConsensusSettings MODEL_1 = defaults(true, false);

  /** The defaults of model 2, which is frozen. */
  static final ConsensusSettings MODEL_2 = defaults(false, false);

  /** Without a configuration file, client failover and server details. */
  public ConsensusSettings(
      Release release,
      Duration tick,
      Duration heartbeat,
      Duration election,
      boolean preVote,
      boolean checkQuorum,
      Duration requestTimeout,
      int snapshotCount,
      int catchUpEntries,
      boolean voteEvidence,
      Unsafe unsafe,
      boolean preVoteByVersion,
      boolean raftOnly,
      Backend backend,
      int watchers,
      Duration certificateExpiry) {
    this(
        release,
        tick,
        heartbeat,
        election,
        preVote,
        checkQuorum,
        requestTimeout,
        snapshotCount,
        catchUpEntries,
        voteEvidence,
        unsafe,
        preVoteByVersion,
        raftOnly,
        backend,
        watchers,
        certificateExpiry,
        false,
        ClusterState.NEW,
        false,
        false,
        false);
  }

  /** Raft settings with an explicit pre-vote, and the default server. */
  public ConsensusSettings(
      Release release,
      Duration tick,
      Duration heartbeat,
      Duration election,
      boolean preVote,
      boolean checkQuorum,
      Duration requestTimeout,
      int snapshotCount,
      int catchUpEntries,
      boolean voteEvidence,
      Unsafe unsafe) {
    this(
        release,
        tick,
        heartbeat,
        election,
        preVote,
        checkQuorum,
        requestTimeout,
        snapshotCount,
        catchUpEntries,
        voteEvidence,
        unsafe,
        false,
        false,
        Backend.DEFAULT,
        0,
        Duration.ZERO);
  }

  private static ConsensusSettings defaults(boolean raftOnly, boolean isDetailed) {
    return new ConsensusSettings(
        Release.V3_4,
        Duration.ofMillis(100),
        Duration.ofMillis(100),
        Duration.ofSeconds(1),
        false,
        true,
        Duration.ofSeconds(7),
        100_000,
        5_000,
        false,
        Unsafe.NONE,
        !raftOnly,
        raftOnly,
        Backend.DEFAULT,
        0,
        Duration.ZERO,
        isDetailed,
        ClusterState.NEW,
        false,
        isDetailed,
        isDetailed);
  }

  public int heartbeatTicks() {
    return (int) (heartbeat.toNanos() / tick.toNanos());
  }

  public int electionTicks() {
    return (int) (election.toNanos() / tick.toNanos());
  }

  /** A minor release of etcd. */
  public enum Release implements Labelled {
    V3_4("etcd-3.4"),
    V3_5("etcd-3.5");

    private final String label;

    Release(String label) {
      this.label = label;
    }

    @Override
    public String label() {
      return label;
    }
  }

  /** The values of {@code --initial-cluster-state}. */
  public enum ClusterState implements Labelled {
    NEW("new"),
    EXISTING("existing");

    private final String label;

    ClusterState(String label) {
      this.label = label;
    }

    @Override
    public String label() {
      return label;
    }
  }

  /**
   * What no one should switch on, except to see what happens.
   *
   * @param leaseReads a leader answers linearizable reads from its lease, trusting its clock
   * @param votesNotPersisted a node forgets at a crash for whom it voted
   * @param fsyncSkipped a node says that entries are on disk before they are
   */
  public record Unsafe(boolean leaseReads, boolean votesNotPersisted, boolean fsyncSkipped) {

    public static final Unsafe NONE = new Unsafe(false, false, false);
  }

  /**
   * The database of each member.
   *
   * @param autoCompaction how much history is retained; zero for all
   * @param initialBytes live data at the start, besides the keys of workloads
   */
  public record Backend(long quotaBytes, Duration autoCompaction, long initialBytes) {

    public static final Backend DEFAULT = new Backend(2L << 30, Duration.ofMinutes(5), 0);
  }
}
