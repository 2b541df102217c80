package dev.skew.rehearse.shell;

import java.util.List;

/**
 * A group of shell tools with the files and HTTP services that go with them. A simulated system is
 * one already; any other is listed in {@code META-INF/services/dev.skew.rehearse.shell.Toolbox}.
 */
public interface Toolbox {

  List<ToolSpec> tools();

  /** Whether the shell of a system has these tools. */
  default boolean isInstalledIn(Hosts hosts) {
    return true;
  }

  /** Files that show simulated state, for one session. */
  default List<FileSource> files(ToolSpec.Session session) {
    return List.of();
  }

  /** The programs that {@code curl} can reach. */
  default List<HttpService> httpServices() {
    return List.of();
  }
}
