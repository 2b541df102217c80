package dev.skew.system.postgres.engine;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.SimTime;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.world.node.WalDisk;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A running server: the postmaster and its processes. */
public final class Postgres {

  private static final int MAJOR_VERSION = 15;
  private static final int MINOR_VERSION = 18;

  public static final String VERSION = MAJOR_VERSION + "." + MINOR_VERSION;

  /** {@link #VERSION} as in {@code server_version_num}. */
  public static final int VERSION_NUMBER = MAJOR_VERSION * 10_000 + MINOR_VERSION;

  public static final int PORT = 5432;

  /** The start of the message that a promotion logs. */
  public static final String NEW_TIMELINE = "LOG:  selected new timeline ID: ";

  private final ServerControl control;
  private final Program program;
  private final DataDirectory data;
  private final int pid;
  private final long startedNanos;
  private final Parameters parameters;
  private final Backends backends;
  private final Locks locks;
  private final Commits commits;
  private final Statements statements;
  private final WalSenders senders;
  private final WalReceiver receiver;
  private final Replay replay;
  private final Checkpointer checkpointer;
  private final Archiver archiver;
  private final Vacuum vacuum;
  private final Scans scans;
  private boolean isInRecovery;
  private boolean isSyncing;
  private boolean isStopping;
  private @Nullable Runnable onPromoted;

  Postgres(ServerControl control, Program program, DataDirectory data, int pid) {
    this.control = control;
    this.program = program;
    this.data = data;
    this.pid = pid;
    program.setPid(pid);
    startedNanos = program.wallNanos() - control.takePriorUptimeNanos();
    isInRecovery = data.isStandby();
    parameters = new Parameters(data);
    backends = new Backends(this);
    locks = new Locks(this);
    commits = new Commits(this);
    statements = new Statements(this);
    senders = new WalSenders(this);
    receiver = new WalReceiver(this);
    replay = new Replay(this);
    checkpointer = new Checkpointer(this);
    archiver = new Archiver(this);
    vacuum = new Vacuum(this);
    scans = new Scans(this);
  }

  void start() {
    data.slots.values().forEach(each -> each.activePid = 0);
    program.every(SimTime.SECOND, this::onSecond);
    if (isInRecovery) {
      program.log(Level.INFO, "LOG:  entering standby mode");
      program.log(Level.INFO, "LOG:  database system is ready to accept read-only connections");
      replay.advance();
      receiver.reconfigure();
    } else {
      acceptWrites(() -> {});
    }
  }

  private void onSecond() {
    data.wal.mergeApplied(data.replayed.lsn());
    scans.onSecond();
    List<Runnable> processes =
        isStopping
            ? List.of(senders::onSecond)
            : List.of(
                backends::onSecond,
                senders::onSecond,
                receiver::onSecond,
                replay::proceed,
                archiver::onSecond,
                vacuum::onSecond,
                checkpointer::onSecond);
    processes.forEach(program::run); // one of them can panic
  }

  /** Reads the configuration files again. */
  public void reload() {
    parameters.reload(data, program);
    archiver.onReload();
    if (!isStopping && onPromoted == null) {
      receiver.reconfigure();
    }
    commits.release();
    replay.proceed();
  }

  /** Ends recovery on a new timeline. {@code done} runs unless the server ends first. */
  public void promote(Runnable done) {
    check(isInRecovery, "server %d is promoted twice", pid);
    Runnable earlier = onPromoted;
    onPromoted = earlier == null ? done : () -> List.of(earlier, done).forEach(Runnable::run);
    program.log(Level.INFO, "LOG:  received promote request");
    receiver.stop();
    replay.finish(this::switchTimeline);
  }

  /** A timeline starts in a new file, so a server with a full disk runs only as a standby. */
  private void switchTimeline() {
    if (!volume().fits(1)) {
      program.log(
          Level.ERROR,
          "FATAL:  could not write to file \"pg_wal/xlogtemp."
              + pid
              + "\": No space left on device");
      control.crash("no space left for a new timeline");
      return;
    }
    Timeline old = data.wal.timeline();
    data.wal.setTimeline(
        new Timeline(
            old.id() + 1,
            old,
            data.wal.endLsn(),
            data.replayed.commits(),
            program.self(),
            program.wallNanos()));
    data.onPromoted();
    isInRecovery = false;
    program.log(Level.INFO, NEW_TIMELINE + data.wal.timeline().id());
    program.log(Level.INFO, "LOG:  archive recovery complete");
    program.report(PostgresEvent.Kind.PROMOTED, Integer.toString(data.wal.timeline().id()));
    Runnable done = Objects.requireNonNull(onPromoted);
    onPromoted = null;
    acceptWrites(done);
    checkpointer.onPromoted();
  }

  /** The end-of-recovery record also releases the locks that standbys have replayed. */
  private void acceptWrites(Runnable done) {
    vacuum.onWritable();
    program.log(Level.INFO, "LOG:  database system is ready to accept connections");
    commits.log(new WalRecord.TableLock(/* isHeld= */ false), done);
  }

  /** A fast shutdown. A primary waits until its standbys have the shutdown checkpoint. */
  void shutDown(Runnable done) {
    program.log(Level.INFO, "LOG:  received fast shutdown request");
    isStopping = true;
    backends.closeAll(Errors.TERMINATED);
    receiver.stop();
    replay.abandon();
    if (isInRecovery) {
      awaitStandbys(done);
    } else {
      statistics().add(Statistics.Stat.CHECKPOINTS_REQ, 1);
      commits.log(new WalRecord.Padding(), () -> awaitStandbys(done));
    }
  }

  private void awaitStandbys(Runnable done) {
    if (isSyncing || !senders.isDrained()) {
      program.after(100 * SimTime.MILLISECOND, () -> awaitStandbys(done));
      return;
    }
    senders.endAll("LOG:  replication terminated by primary server");
    data.isShutDown = true;
    // A standby has no new checkpoint to restart from.
    data.redoLsn = isInRecovery ? data.redoLsn : data.replayed.lsn();
    program.log(Level.INFO, "LOG:  database system is shut down");
    program.end();
    done.run();
  }

  /** Ends all processes at once. */
  void kill() {
    isStopping = true;
    program.end();
    backends.closeAll(Errors.CLOSED);
    senders.endAll(WalReceiver.LOST);
    receiver.stop();
  }

  /** The server cannot write a file that it needs, and crashes. */
  void panic(String failure) {
    if (!program.hasEnded()) {
      program.log(Level.ERROR, "PANIC:  " + failure + ": No space left on device");
      control.crash("no space left on device");
    }
  }

  /** Adds to the WAL and starts to flush it; false if the disk is full. */
  boolean appendWal(List<WalRecord> records, long toLsn) {
    long files = Wal.segmentOf(toLsn) - Wal.segmentOf(data.wal.endLsn());
    WalDisk<Long> disk = volume().disk();
    if (program.hasEnded()
        || (files > 0 && !volume().fits(files))
        || !disk.append(toLsn, (int) (toLsn - data.wal.endLsn()))) {
      return false;
    }
    data.wal.append(records, toLsn);
    sync();
    return true;
  }

  /** One sync covers all records that were written during the previous one. */
  private void sync() {
    if (!isSyncing && data.wal.flushLsn() < data.wal.endLsn()) {
      isSyncing = true;
      volume().disk().sync(program.disk(), program.guard(this::onSynced));
    }
  }

  private void onSynced() {
    isSyncing = false;
    sync();
    senders.onFlushed();
    if (isInRecovery) {
      replay.advance();
      receiver.report();
    } else {
      commits.onFlushed();
    }
  }

  /** The error that a statement which writes would get. */
  public Optional<String> writeRefusal(String command) {
    if (isInRecovery || parameters.isOn(Parameter.DEFAULT_TRANSACTION_READ_ONLY)) {
      return Optional.of(Errors.readOnly(command));
    }
    if (vacuum.xidAge() >= Vacuum.STOP_AGE) {
      return Optional.of(Errors.WRAPAROUND);
    }
    return hasRoom() ? Optional.empty() : Optional.of(Errors.NO_SPACE);
  }

  /** The next transaction ID, with its epoch. */
  public long nextXid() {
    return (isInRecovery ? data.replayed : data.wal.last()).nextXid();
  }

  public boolean isInRecovery() {
    return isInRecovery;
  }

  public boolean isStopping() {
    return isStopping;
  }

  /** The postmaster's process ID. */
  public int pid() {
    return pid;
  }

  /** {@code pg_postmaster_start_time}. */
  public long startedNanos() {
    return startedNanos;
  }

  public DataDirectory data() {
    return data;
  }

  public Parameters parameters() {
    return parameters;
  }

  public Statistics statistics() {
    return data.statistics;
  }

  public Backends backends() {
    return backends;
  }

  public Locks locks() {
    return locks;
  }

  public Commits commits() {
    return commits;
  }

  public Statements statements() {
    return statements;
  }

  public WalSenders senders() {
    return senders;
  }

  public WalReceiver receiver() {
    return receiver;
  }

  public Replay replay() {
    return replay;
  }

  public Checkpointer checkpointer() {
    return checkpointer;
  }

  public Archiver archiver() {
    return archiver;
  }

  public Scans scans() {
    return scans;
  }

  public Vacuum vacuum() {
    return vacuum;
  }

  public Administration administration() {
    return new Administration(this);
  }

  boolean hasRoom() {
    return volume().disk().hasRoomFor((int) Database.PAGE_BYTES);
  }

  Program program() {
    return program;
  }

  Volume volume() {
    return control.installation().volume();
  }

  Environment environment() {
    return control.installation().environment();
  }

  RandomSource random() {
    return control.installation().random();
  }

  int newPid() {
    return control.installation().newPid();
  }
}
