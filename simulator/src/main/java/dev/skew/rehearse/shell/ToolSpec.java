package dev.skew.rehearse.shell;

import dev.skew.world.plugin.Plugins;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A tool that a system adds to the shell.
 *
 * @param about one line for {@code help}
 * @param usage the forms that it understands, one a line, for {@code man}
 * @param role the nodes that have it besides the bastion; empty for all
 * @param factory makes it for one session
 */
public record ToolSpec(
    String name, String about, String usage, String role, Function<Session, Tool> factory) {

  /** What a tool can reach. Its changes go through {@link Acts}, so that they are recorded. */
  public record Session(Hosts hosts, Queries queries, Map<String, String> variables) {}

  static List<ToolSpec> all() {
    return Plugins.of(ToolProvider.class).stream().flatMap(each -> each.tools().stream()).toList();
  }
}
