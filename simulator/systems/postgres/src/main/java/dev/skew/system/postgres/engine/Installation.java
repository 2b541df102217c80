package dev.skew.system.postgres.engine;

import dev.skew.kernel.RandomSource;
import dev.skew.world.node.WalDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What PostgreSQL keeps on a host while none of its programs run. */
public final class Installation implements WalDisk.Image<Long> {

  private static final int FIRST_PID = 30_000;

  /** {@code kernel.pid_max}. */
  private static final int MAX_PID = 1 << 22;

  private final Volume volume;
  private final Environment environment;
  private final RandomSource random;
  private final List<Job> jobs = new ArrayList<>();
  private @Nullable DataDirectory data;
  private Runnable onReplaced = () -> {};
  private int lastPid;

  /**
   * @param volume creates the volume, whose disk writes to this image
   */
  public Installation(
      DataDirectory data,
      Function<WalDisk.Image<Long>, Volume> volume,
      Environment environment,
      RandomSource random) {
    this.data = data;
    this.environment = environment;
    this.random = random;
    this.lastPid = FIRST_PID + random.nextInt(FIRST_PID);
    this.volume = volume.apply(this);
  }

  @Override
  public void onDurable(Long lsn) {
    // A position of a data directory that has been replaced can still arrive.
    if (data != null && lsn <= data.wal.endLsn()) {
      data.wal.onFlushed(lsn);
    }
  }

  /** Returns empty while the data directory is empty. */
  public Optional<DataDirectory> data() {
    return Optional.ofNullable(data);
  }

  /** Deletes the data directory, while no server runs. */
  public void erase() {
    replace(null);
  }

  void replace(@Nullable DataDirectory files) {
    volume.disk().release(volume.disk().usedBytes());
    data = files;
    onReplaced.run();
  }

  /** Sets an observer that is called after the data directory has been erased or replaced. */
  public void observeReplacements(Runnable observer) {
    onReplaced = observer;
  }

  public Volume volume() {
    return volume;
  }

  /** The clients that faults have started. */
  public List<Job> jobs() {
    return jobs;
  }

  public Environment environment() {
    return environment;
  }

  RandomSource random() {
    return random;
  }

  int newPid() {
    lastPid = lastPid + 1 < MAX_PID ? lastPid + 1 : FIRST_PID;
    return lastPid;
  }
}
