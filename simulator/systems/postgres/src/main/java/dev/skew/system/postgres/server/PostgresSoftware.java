package dev.skew.system.postgres.server;

import dev.skew.system.postgres.engine.DataDirectory;
import dev.skew.system.postgres.engine.Installation;
import dev.skew.system.postgres.patroni.PatroniHost;
import dev.skew.world.node.DiskUsage;
import dev.skew.world.node.NodeContext;
import dev.skew.world.node.ProcessLibrary;
import dev.skew.world.node.ServerSoftware;
import dev.skew.world.node.WalDisk;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The programs that are installed on a database host. */
public final class PostgresSoftware implements ServerSoftware {

  private final PostgresSettings settings;
  private final Installation installation;
  private final @Nullable PatroniHost patroni;
  private @Nullable DatabaseHost current;

  /**
   * @param patroni null if Patroni is not installed
   */
  public PostgresSoftware(
      PostgresSettings settings, Installation installation, @Nullable PatroniHost patroni) {
    this.settings = settings;
    this.installation = installation;
    this.patroni = patroni;
  }

  @Override
  public DatabaseHost boot(NodeContext context, int incarnation) {
    boolean isFirst = current == null;
    if (current != null) {
      current.abandon();
    }
    current =
        new DatabaseHost(context, settings, installation, patroni, isFirst && incarnation == 0);
    return current;
  }

  public Installation installation() {
    return installation;
  }

  @Override
  public ProcessLibrary library() {
    return patroni == null ? ProcessLibrary.NONE : patroni.port();
  }

  @Override
  public WalDisk<?> disk() {
    return installation.volume().disk();
  }

  @Override
  public String dataDirectory(String unit) {
    return DataDirectory.PATH;
  }

  @Override
  public List<DiskUsage> diskUsage() {
    return installation.data().map(DataDirectory::usage).orElse(List.of());
  }

  @Override
  public long estimatedBytes() {
    return 10_000 + installation.data().map(DataDirectory::estimatedBytes).orElse(0L);
  }
}
