package dev.skew.system.store;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.node.ConfigFile;
import dev.skew.world.node.DiskUsage;
import dev.skew.world.node.NodeContext;
import dev.skew.world.node.ServerSoftware;
import dev.skew.world.node.WalDisk;
import dev.skew.world.quorum.Row;
import dev.skew.world.quorum.RowObserver;
import dev.skew.world.quorum.StorageStatus;
import dev.skew.world.quorum.StoreInput;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.version.Revision;
import dev.skew.world.version.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The disk and durable state of a store node, which survive restarts. */
final class StoreSoftware implements ServerSoftware, WalDisk.Image<Long> {

  /** The size of a commit log segment, and the files of an SSTable, in Cassandra. */
  private static final long SEGMENT_BYTES = 32L << 20;

  private static final int SSTABLE_COMPONENTS = 8;

  private final WalDisk<Long> disk;
  private final StoreInstallation installation;
  private StoreNode node;
  private RowObserver observer = RowObserver.NONE;
  private boolean hasBooted;
  private @Nullable StoreServer server;
  private double timeoutFactor = 1;
  private StoreInput.@Nullable CompactionConfigured compaction;
  private long lastDurable;
  private Revision installed;
  private @Nullable Runnable onVolumeReplaced;
  private @Nullable Runnable onCompactionReset;

  /** Whether the node has lost its data, and has not joined the ring since. */
  private boolean isEmpty;

  /** Whether the platform that replaced its volume has also set it to replace itself. */
  private boolean isOnNewVolume;

  /**
   * @param disk creates the disk, which reports durable records to this object
   * @param node the node with an empty disk
   */
  public StoreSoftware(
      Function<WalDisk.Image<Long>, WalDisk<Long>> disk,
      StoreNode node,
      StoreInstallation installation) {
    this.installation = installation;
    this.disk = disk.apply(this);
    this.node = node;
    this.installed = node.revision();
  }

  /** Installs a version that takes effect at the next boot. */
  public void install(Revision revision) {
    installed = revision;
  }

  public Version installed() {
    return installed.version();
  }

  @Override
  public void onDurable(Long record) {
    check(
        record > lastDurable,
        "record %d became durable after record %d",
        record.longValue(),
        lastDurable);
    lastDurable = record;
  }

  @Override
  public StoreServer boot(NodeContext context, int incarnation) {
    if (onVolumeReplaced != null) {
      wipe();
      onVolumeReplaced.run();
      onVolumeReplaced = null;
      isOnNewVolume = true;
    }
    if (onCompactionReset != null) {
      compaction = null;
      onCompactionReset.run();
      onCompactionReset = null;
    }
    Version running = node.revision().version();
    if (hasBooted || !installed.equals(node.revision())) {
      node = node.afterCrash(lastDurable, installed);
    }
    hasBooted = true;
    node.data().observeRows(observer);
    if (!installed.version().equals(running)) {
      context.trace(new VersionStarted(context.self(), running, installed.version()));
    }
    server = new StoreServer(context, node, this, timeoutFactor);
    return server;
  }

  /**
   * Sets the multiplier of the configured replica timeouts.
   *
   * @param isUp whether the process is running; otherwise the setting applies when it starts
   */
  public void scaleTimeouts(double factor, boolean isUp) {
    timeoutFactor = factor;
    if (isUp && server != null) {
      server.step(new StoreInput.Stretched(factor));
    }
  }

  /**
   * Sets how the node compacts.
   *
   * @param isUp whether the process runs; otherwise the setting applies when it starts
   */
  void configureCompaction(StoreInput.CompactionConfigured setting, boolean isUp) {
    compaction = setting;
    if (isUp && server != null) {
      server.step(setting);
    }
  }

  /** Makes the next process start with the configured compaction. */
  void resetCompactionAtStart(Runnable onReset) {
    onCompactionReset = onReset;
  }

  StoreInstallation installation() {
    return installation;
  }

  /** Whether the process has to fetch the node's rows before it serves. */
  boolean mustStream() {
    return isEmpty
        && (installation.replacesItself() || (isOnNewVolume && installation.isLikeCassandra()));
  }

  /** Whether the peers know the node's address under the host ID that it has lost. */
  boolean isStranger() {
    return isEmpty && installation.isLikeCassandra() && !mustStream();
  }

  void onJoined() {
    isEmpty = false;
    isOnNewVolume = false;
  }

  @Override
  public List<ConfigFile> configFiles() {
    return Stream.ofNullable(installation.options()).toList();
  }

  Optional<StoreInput.CompactionConfigured> compaction() {
    return Optional.ofNullable(compaction);
  }

  /** Makes the next process start with an empty data directory. */
  void deleteVolume(Runnable onReplaced) {
    onVolumeReplaced = onReplaced;
  }

  boolean isVolumeTerminating() {
    return onVolumeReplaced != null;
  }

  /** Empties the data directory, while the process is down. */
  void wipe() {
    node.wipe();
    isEmpty = true;
    disk.release(disk.usedBytes());
  }

  @Override
  public WalDisk<Long> disk() {
    return disk;
  }

  @Override
  public List<DiskUsage> diskUsage() {
    StorageStatus status = node.storage();
    List<DiskUsage> usage = new ArrayList<>();
    usage.add(new DiskUsage("commitlog", disk.usedBytes(), 1 + disk.usedBytes() / SEGMENT_BYTES));
    usage.add(new DiskUsage("hints", status.hintBytes(), 1));
    for (StorageStatus.Table table : status.tables()) {
      long files = 1 + (long) SSTABLE_COMPONENTS * table.sstables();
      usage.add(new DiskUsage("data/" + table.keyspace(), table.totalBytes(), files));
    }
    return usage;
  }

  /** Sets the observer of the rows of all later processes. */
  void observeData(RowObserver added) {
    observer = added;
  }

  /** The row of a key on the disk of a stopped node. */
  Optional<Row> savedRow(String key) {
    return node.data().savedRow(key, lastDurable);
  }

  /** The hints for a key on the disk of a stopped node, merged. */
  Optional<Row> savedHint(String key) {
    return node.data().savedHint(key, lastDurable);
  }

  /** The node of the current or last process, or the initial one before the first boot. */
  public StoreNode node() {
    return node;
  }

  @Override
  public long estimatedBytes() {
    return node.estimatedBytes();
  }
}
