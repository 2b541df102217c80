package dev.skew.rehearse.shell;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.kernel.text.BundledText;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogRecord;
import dev.skew.observe.table.Machine;
import dev.skew.rehearse.scenario.UnitNamed;
import dev.skew.world.fault.UnitAct;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A system's shell tools, and how the shared ones treat its nodes. */
public interface ToolProvider extends UnitNamed, Toolbox {

  @Override
  default List<ToolSpec> tools() {
    return List.of();
  }

  /** The ports of its server, the client port first. The metrics port is added if it is missing. */
  default List<Integer> listenPorts() {
    return List.of();
  }

  /** The ports of the real server that {@code curl} reports as not simulated. */
  default List<Integer> unsupportedPorts() {
    return List.of();
  }

  /** Other names of its unit. The first also names the directory of its executable. */
  default List<String> unitAliases() {
    return List.of();
  }

  /** The logs that its server writes besides the journal. */
  default List<LogFile> logFiles() {
    return List.of();
  }

  /**
   * The units of a node that runs several programs, each with its current processes, the main one
   * first. They include {@link #unit}. By default, the server is one process with all {@link
   * #listenPorts}.
   */
  default Map<String, List<UnitProcess>> units(Hosts hosts, NodeId node) {
    return Map.of();
  }

  /** The journal's text for a log line of its server; empty if the line goes only to a file. */
  default Optional<String> journalMessage(LogRecord logged) {
    LogLine line = logged.line();
    return Optional.of(line.message() + (line.fields().equals("{}") ? "" : " " + line.fields()));
  }

  /** The tool to suggest for a program of the real system that is not simulated. */
  default Optional<String> alternativeTo(String program) {
    return Optional.empty();
  }

  /**
   * What the loss of its files does, and its destructive programs. By default, these rules are in
   * the resource {@code hazards.txt} beside its class.
   */
  default String hazards() {
    String name = "hazards.txt";
    return getClass().getResource(name) == null ? "" : BundledText.read(getClass(), name);
  }

  /** The current state of a server's data directory. */
  default Optional<ServerData> data(Hosts hosts, NodeId node) {
    return Optional.empty();
  }

  /** The fault command for {@code kill -TERM 1} in a pod. */
  default String terminateCommand(Machine pod) {
    return chaos(new UnitAct.Restart()).on(pod.id()).toString();
  }

  /** The fault command for {@code kubectl drain}; empty if the disruption budget forbids it. */
  default Optional<String> evictCommand(NodeId node, boolean isForced) {
    return Optional.empty();
  }

  /** The fault command for {@code kubectl rollout undo}. */
  default Optional<String> rollbackCommand() {
    return Optional.empty();
  }

  /** The system of a server, or the defaults if it provides no tools. */
  static ToolProvider of(Machine server) {
    return Plugins.named(ToolProvider.class, server.role()).orElse(server::role);
  }
}
