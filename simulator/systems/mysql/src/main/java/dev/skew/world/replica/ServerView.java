package dev.skew.world.replica;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** A read-only view for {@code SHOW} statements, valid until the next input. */
public final class ServerView {

  /** A statement that waits for the row lock of the {@linkplain #lockHolder open transaction}. */
  public record LockWait(long thread, String key, long nanos) {}

  /** A statement that waits for the table's metadata lock; {@code ALTER TABLE} is exclusive. */
  public record MetadataWait(long thread, boolean isExclusive, long nanos) {}

  /** The rules of the process. */
  record Rules(
      LockRule locks,
      MetadataRule metadata,
      ReceiverRule receiver,
      ApplierRule applier,
      DumpRule dumps,
      SemiSyncRule semiSync,
      SessionRule sessions,
      CommitRule commits) {}

  private final Rules rules;
  private final ServerContext context;
  private final ServerState state;
  private final LockRule locks;
  private final ReceiverRule receiver;
  private final ApplierRule applier;
  private final long localNanos;

  ServerView(ServerContext context, ServerState state, Rules rules, long nowNanos) {
    this.context = context;
    this.state = state;
    this.rules = rules;
    this.locks = rules.locks();
    this.receiver = rules.receiver();
    this.applier = rules.applier();
    this.localNanos = context.clock.monotonicNanos(nowNanos);
  }

  public ReplicaSettings settings() {
    return context.settings;
  }

  public long uptimeNanos() {
    return localNanos - context.startedNanos;
  }

  public long count(ServerCounter counter) {
    return context.counters.get(counter);
  }

  /** The current value, in the unit that MySQL displays. A connection limit of 0 means none. */
  public double variable(ServerVariable variable) {
    return context.variable(variable) / (double) variable.scale();
  }

  public boolean isSuperReadOnly() {
    return state.isSuperReadOnly();
  }

  /** The variables of {@code mysqld-auto.cnf}, in the order in which they were persisted. */
  public Map<ServerVariable, Long> persisted() {
    return Collections.unmodifiableMap(state.configuration.persisted);
  }

  /** The variables of the option file that the process started with. */
  public Map<ServerVariable, Long> configured() {
    return Collections.unmodifiableMap(state.configuration.file);
  }

  /** Whether the server would be read-only after a restart with this option file. */
  public boolean restartsReadOnly(Map<ServerVariable, Long> options) {
    return context.settings.server().managedConfiguration()
        ? state.readOnly
        : state.configuration.readOnlyAtStart(options).isOn();
  }

  public VariableSource source(ServerVariable variable) {
    return state.configuration.sources.getOrDefault(variable, VariableSource.COMPILED);
  }

  public boolean hasPlugin(Plugin plugin) {
    return state.configuration.plugins.contains(plugin);
  }

  public SourceChannel channel() {
    return state.channel;
  }

  /** The heartbeat table: by {@code server_id}, nanoseconds since the epoch on that server. */
  public SortedMap<Integer, Long> heartbeats() {
    return Collections.unmodifiableSortedMap(state.heartbeats);
  }

  /** {@code Retrieved_Gtid_Set}: the transactions received since the relay log was last deleted. */
  public GtidSet received() {
    return applier.relayed();
  }

  /** When the receiver's last error happened, if it has one. */
  public long ioErrorWallNanos() {
    return receiver.errorWallNanos();
  }

  /** When the applier's last error happened, if it has one. */
  public long sqlErrorWallNanos() {
    return failure().map(ApplierRule.Failure::wallNanos).orElse(0L);
  }

  /** The cause of the applier's last error. */
  public SqlError workerError() {
    return failure().map(ApplierRule.Failure::error).orElse(SqlError.NONE);
  }

  /** The transaction that has stopped the applier. */
  public Optional<Gtid> failedGtid() {
    return failure().map(ApplierRule.Failure::gtid);
  }

  private Optional<ApplierRule.Failure> failure() {
    return Optional.ofNullable(applier.failure());
  }

  public SemiSyncStatus semiSync() {
    return new SemiSyncStatus(
        rules.semiSync().isOn(),
        receiver.isSemiSync(),
        rules.dumps().semiSyncClients(),
        state.committedIndex < state.syncedIndex ? 1 : 0);
  }

  /** How many {@link AdminStatement}s this process has begun. They are numbered from 1. */
  public long adminStatements() {
    return rules.sessions().statements();
  }

  /** How one of the latest {@link AdminStatement}s has ended; empty while it waits. */
  public Optional<StatementResult> adminResult(long number) {
    return rules.sessions().result(number);
  }

  /** {@code clone_valid_donor_list}. */
  public String donors() {
    return context.donors;
  }

  public Optional<CloneStatus> cloneStatus() {
    return Optional.ofNullable(state.cloneStatus);
  }

  public boolean isLocked(Account account) {
    return state.lockedAccounts.contains(account);
  }

  /** Whether a new connection would fail with error 1040. */
  public boolean isOutOfConnections() {
    return context.connections.isExhausted(localNanos);
  }

  /** The open connections of clients and replicas. */
  public int connections() {
    return (int) context.connections.live(localNanos).count();
  }

  public int cachedThreads() {
    return context.connections.cachedThreads(localNanos);
  }

  /** The replication threads, then the connections in the order of their ids. */
  public List<ServerThread> threads() {
    List<ServerThread> threads = new ArrayList<>();
    ServerThread.State receiving = receiver.threadState();
    if (receiving != null) {
      threads.add(systemThread(ServerThread.RECEIVER_ID, receiving, receiver.sinceNanos()));
    }
    ServerThread.State applying = applier.threadState(localNanos);
    if (applying != null) {
      threads.add(systemThread(ServerThread.APPLIER_ID, applying, applier.sinceNanos()));
    }
    context.connections.live(localNanos).forEach(each -> threads.add(each.describe(localNanos)));
    if (state.committedIndex < state.syncedIndex) {
      markCommitLeader(threads);
    }
    return threads;
  }

  /** The oldest committing thread waits for the acknowledgment, and the others wait for it. */
  private static void markCommitLeader(List<ServerThread> threads) {
    threads.stream()
        .filter(each -> each.state() == ServerThread.State.COMMITTING)
        .max(Comparator.comparingLong(ServerThread::nanos))
        .ifPresent(
            it ->
                threads.set(
                    threads.indexOf(it),
                    new ServerThread(
                        it.id(),
                        it.user(),
                        it.host(),
                        ServerThread.State.AWAITING_ACK,
                        it.nanos(),
                        it.statement(),
                        it.sql())));
  }

  private ServerThread systemThread(long id, ServerThread.State threadState, long sinceNanos) {
    return new ServerThread(
        id, ServerThread.SYSTEM_USER, "", threadState, localNanos - sinceNanos, null);
  }

  /** The idle connection whose transaction holds the metadata lock, and any row locks. */
  public Optional<ServerThread> lockHolder() {
    return Optional.ofNullable(locks.holder()).map(holder -> holder.describe(localNanos));
  }

  /** The number of existing rows that it has locked. */
  public long lockedRows() {
    return state.table.rows().keySet().stream().filter(locks::isLocked).count();
  }

  /** The keys of those rows. */
  public List<String> lockedKeys() {
    return state.table.rows().keySet().stream().filter(locks::isLocked).toList();
  }

  /**
   * The waits for a metadata lock, in the order of arrival. While there is one, any statement on
   * the table would wait.
   */
  public List<MetadataWait> metadataWaits() {
    return rules.metadata().waits().stream()
        .flatMap(
            each ->
                waiters(
                    each.thread(),
                    each.sinceNanos(),
                    (id, nanos) -> new MetadataWait(id, each.isExclusive(), nanos)))
        .sorted(Comparator.comparingLong(MetadataWait::nanos).reversed())
        .toList();
  }

  public List<LockWait> lockWaits() {
    return locks.waits().stream()
        .flatMap(
            each ->
                waiters(
                    each.thread(),
                    each.sinceNanos(),
                    (id, nanos) -> new LockWait(id, each.key(), nanos)))
        .sorted(Comparator.comparingLong(LockWait::nanos).reversed())
        .toList();
  }

  /** Describes a waiting thread and its mirrors, each by its ID and the length of its wait. */
  private <T> Stream<T> waiters(long thread, long sinceNanos, BiFunction<Long, Long, T> describe) {
    return Stream.concat(
        Stream.of(describe.apply(thread, localNanos - sinceNanos)),
        Stream.ofNullable(context.connections.withId(thread))
            .flatMap(each -> each.mirrors.stream())
            .map(
                each ->
                    describe.apply(each.id, localNanos - Math.max(sinceNanos, each.sinceNanos))));
  }

  /** Whether a commit waits for the disk. */
  public boolean isSyncing() {
    return state.syncedIndex < state.log.lastIndex();
  }

  /** Whether a commit waits for disk space. */
  public boolean isDiskFull() {
    return rules.commits().isBlocked();
  }

  /** The end of each binary log file, oldest first. */
  public List<LogPosition> logFiles() {
    return state.log.fileEnds();
  }

  public int logFileCount() {
    return state.log.fileCount();
  }

  /** The end of the binary log. */
  public LogPosition logPosition() {
    return state.log.end();
  }

  /** The size of all binary log files. */
  public long logBytes() {
    return state.log.bytes();
  }

  /** The approximate size of the table's rows. */
  public long tableBytes() {
    return state.table.bytes();
  }

  /** The largest that the table has been; its file does not shrink. */
  public long peakTableBytes() {
    return state.table.peakBytes();
  }

  public ReplicaProgress progress() {
    return new ReplicaProgress(
        receiver.hasConnected(),
        applier.readPosition(),
        applier.executedPosition(),
        applier.relayBytes(),
        applier.remainingDelayNanos(localNanos),
        receiver.reportedError(),
        receiver.threadState(),
        applier.threadState(localNanos));
  }
}
