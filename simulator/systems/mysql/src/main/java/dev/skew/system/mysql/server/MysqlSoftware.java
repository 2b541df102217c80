package dev.skew.system.mysql.server;

import dev.skew.world.node.ConfigFile;
import dev.skew.world.node.DiskUsage;
import dev.skew.world.node.NodeContext;
import dev.skew.world.node.ServerSoftware;
import dev.skew.world.node.WalDisk;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ServerVariable;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A MySQL server's installation: its disk, and how much of the binary log is on it. */
public final class MysqlSoftware implements ServerSoftware, WalDisk.Image<Long> {

  private final WalDisk<Long> disk;
  private final MysqlNode first;
  private final ServerConfig config;
  private final LongSupplier nowNanos;
  private final ConfigFile options;
  private @Nullable MysqlNode current;
  private LongSupplier availableBytes = () -> Long.MAX_VALUE;
  private String parsedText = "";
  private Map<ServerVariable, Long> parsed = Map.of();
  private long lastDurable;
  private long leakIntervalNanos;

  /**
   * Creates an installation.
   *
   * @param disk creates the disk, which writes to this image
   * @param node the server with an empty disk
   */
  public MysqlSoftware(
      Function<WalDisk.Image<Long>, WalDisk<Long>> disk,
      MysqlNode node,
      ServerConfig config,
      LongSupplier nowNanos) {
    this.config = config;
    this.nowNanos = nowNanos;
    this.disk = disk.apply(this);
    this.first = node;
    this.options =
        OptionFile.create(
            ServerConfig.serverId(node.self()),
            node.view(nowNanos.getAsLong()).configured(),
            config.version());
  }

  @Override
  public void onDurable(Long index) {
    lastDurable = index;
  }

  @Override
  public MysqlServer boot(NodeContext context, int incarnation) {
    MysqlNode former = current;
    MysqlNode node = former == null ? first : former.afterCrash(lastDurable);
    current = node;
    node.configure(OptionFile.variables(options.text(), config.version()));
    return new MysqlServer(
        context, node, disk, new LogSpace(availableBytes), config, leakIntervalNanos);
  }

  @Override
  public List<ConfigFile> configFiles() {
    return config.settings().managedConfiguration() ? List.of() : List.of(options);
  }

  public ServerConfig config() {
    return config;
  }

  /** Whether the server would be read-only if it started now. */
  public boolean restartsReadOnly() {
    if (!options.text().equals(parsedText)) { // recovery checks ask every second
      parsedText = options.text();
      parsed = OptionFile.variables(parsedText, config.version());
    }
    return node().view(nowNanos.getAsLong()).restartsReadOnly(parsed);
  }

  /** Stops the binary log once it has used the free bytes of its filesystem. */
  public void limitLogTo(LongSupplier freeBytes) {
    availableBytes = freeBytes;
  }

  /** Records a leaking client, which connects again after a restart; 0 for none. */
  public void setLeakInterval(long nanos) {
    leakIntervalNanos = nanos;
  }

  @Override
  public String dataDirectory(String unit) {
    return "/var/lib/mysql";
  }

  @Override
  public List<DiskUsage> diskUsage() {
    return ServerResources.files(node().view(nowNanos.getAsLong()));
  }

  @Override
  public WalDisk<Long> disk() {
    return disk;
  }

  /** The server, whose durable state is also readable while its process is down. */
  public MysqlNode node() {
    return current == null ? first : current;
  }

  @Override
  public long estimatedBytes() {
    return node().estimatedBytes();
  }
}
