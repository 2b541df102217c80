package dev.skew.system.host.tools;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolProvider;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.clock.NodeSources;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.node.TimeDaemon;
import dev.skew.world.topology.NodeId;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The server on which a tool runs. */
record Node(Hosts hosts, NodeId id, Call call) {

  /** The body of a tool that needs a node. */
  @FunctionalInterface
  interface Command {
    Turn run(Node node, Arguments args) throws OptionException;
  }

  /** Declares a tool that the bastion does not have. */
  static ToolSpec tool(
      String name, String description, String usage, Options options, Command command) {
    String forms = Text.lines(usage.lines().map(line -> ("ssh NODE " + name + " " + line).strip()));
    return ToolSpec.of(
        name,
        description,
        forms.isEmpty() ? "ssh NODE " + name + "\n" : forms,
        options,
        (session, call, args) -> {
          NodeId host = call.host();
          return host == null
              ? HostTools.notOnBastion(call)
              : command.run(new Node(session.hosts(), host, call), args);
        });
  }

  /** The system of its server. */
  ToolProvider system() {
    return ToolProvider.of(hosts.machine(id));
  }

  OperatingSystem os() {
    return hosts.premises().operatingSystem(id);
  }

  @Nullable TimeDaemon timeDaemon() {
    return hosts.machine(id).timeDaemon();
  }

  /** The response of a time server; empty if there is none, or if NTP is disabled. */
  Optional<NodeSources.Answer> queryTime(String server) {
    return Optional.ofNullable(timeDaemon())
        .filter(daemon -> !daemon.isCutOff())
        .flatMap(daemon -> daemon.sources().query(hosts.premises().nowNanos(), server));
  }

  /** The node's own date, in nanoseconds since the epoch. */
  long dateNanos() {
    return hosts.premises().dateNanos(id);
  }

  /** The time elapsed since a point in the run. */
  long ageNanos(long sinceNanos) {
    return Math.max(0, hosts.premises().nowNanos() - sinceNanos);
  }

  long uptimeNanos() {
    return ageNanos(os().server().poweredNanos());
  }

  /** The date of the last boot, half a second late so that formatting rounds it. */
  long bootDateNanos() {
    return dateNanos() - uptimeNanos() + SimTime.SECOND / 2;
  }

  /** Returns false in model 1, where every network repair heals every network fault. */
  boolean hasCauses() {
    return hosts.premises().hostSettings().causes();
  }

  /** Runs commands on this node, and prints nothing if they succeed. */
  Turn run(ChaosLine... commands) {
    ChaosLine line =
        Stream.of(commands).map(each -> each.on(id)).reduce(ChaosLine::then).orElseThrow();
    return Acts.of(line, "", call.tool() + ": ");
  }

  /** Runs a host command of the fault grammar on this node. */
  Turn hostCommand(String line) {
    try {
      FaultScript script =
          FaultGrammar.parse(
              line, new FaultGrammar.LineContext(NodeSelector.named(id.name()), null));
      return Acts.of(FaultGrammar.render(script), "", call.tool() + ": ");
    } catch (FaultSyntaxException e) {
      return Turn.fail(1, String.valueOf(e.getMessage()));
    }
  }
}
