package dev.skew.system.mysql.status;

import dev.skew.rehearse.shell.Hosts;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.world.host.Storage;

/** How a full disk affects the statements of administrators and of the exporter. */
public final class FullDisk {

  private FullDisk() {}

  /** A commit that waits for space holds the log's mutex, and has not begun its sync. */
  public static boolean blocksLog(ServerReport server) {
    return isSimulated(server) && server.view().isDiskFull();
  }

  /** Whether the server cannot write a new file to its data directory. */
  public static boolean hasNoSpace(Hosts hosts, ServerReport server) {
    Storage storage = hosts.premises().operatingSystem(server.node().self()).storage();
    return isSimulated(server) && storage.data().availableBytes() == 0;
  }

  private static boolean isSimulated(ServerReport server) {
    return !server.config().settings().legacyProtocol();
  }
}
