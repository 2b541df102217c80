package dev.skew.system.host.tools;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.scenario.ComposeFacts;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.host.Team;
import dev.skew.world.host.Ticket;
import dev.skew.world.host.Tickets;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** {@code escalate}: opens a ticket with another team, and lists the replies. */
record Escalate(Hosts hosts) {

  private static final Map<String, String> ALIASES =
      Map.of("hardware", "datacenter", "provider", "vendor");

  private static final Options OPTIONS =
      Options.gnu("escalate")
          .values("-n --node --nodes", "-s --service", "-e --evidence")
          .exitCode(2);

  static final ToolSpec SPEC =
      ToolSpec.of(
          "escalate",
          "ask another team to fix what you cannot",
          """
      escalate network --node NODE --evidence 'TEXT'        switches, links and time servers
      escalate datacenter --node NODE --evidence 'TEXT'     machines, disks, CPUs and clocks
      escalate application --node NODE --evidence 'TEXT'    leaks, slow or failing services
      escalate vendor --service NAME --evidence 'TEXT'      the provider of an external service
      escalate TEAM --service NAME --evidence 'TEXT'        a workload or time server, not a node
      ssh NODE iostat -x | escalate datacenter --node NODE
      escalate status
      """,
          OPTIONS,
          (session, call, args) -> new Escalate(session.hosts()).run(call, args));

  private Turn run(Call call, Arguments args) throws OptionException {
    String name = ALIASES.getOrDefault(args.operand(0), args.operand(0));
    if (name.equals("status")) {
      return Turn.print(status());
    }
    Team team = team(name, args);
    if (args.operands().size() > 1) {
      throw args.error(
          "unexpected argument '" + args.operand(1) + "'; use --node NODE and --evidence 'TEXT'");
    }
    String service = service(team, args);
    String nodes = service.isEmpty() ? nodes(args) : "all";
    String piped = call.hasInput() && !args.has("-e") ? call.input() : "";
    String evidence =
        HostAction.Escalate.oneLine(String.join(" ", args.values("-e")) + " " + piped);
    if (evidence.isEmpty()) {
      throw args.error("describe the symptom with --evidence 'TEXT', or pipe in a tool's output");
    }
    String kept =
        evidence.substring(0, Math.min(HostAction.Escalate.MAX_EVIDENCE, evidence.length()));
    return Acts.of(
        chaos(new HostAction.Escalate(team, kept, service)).on(nodes),
        outcome ->
            outcome.isDone()
                ? Turn.print(
                    "Ticket "
                        + hosts.premises().tickets().all().size()
                        + " opened with the "
                        + team.label()
                        + " team. See replies with: escalate status")
                : Turn.fail(1, "escalate: " + outcome.said()));
  }

  private static Team team(String name, Arguments args) throws OptionException {
    for (Team team : Team.values()) {
      if (team.label().equals(name)) {
        return team;
      }
    }
    throw args.error(
        (name.isEmpty() ? "missing team" : "unknown team '" + name + "'")
            + "; expected network, datacenter, application, vendor or status");
  }

  /**
   * Returns an empty string if the ticket is about nodes. A service is also accepted in place of a
   * node.
   */
  private String service(Team team, Arguments args) throws OptionException {
    List<String> known = hosts.premises().services();
    ComposeFacts compose = hosts.premises().compose();
    List<String> nodes = args.has("-n") ? Text.list(args, "-n") : List.of();
    if (!args.has("-s")) {
      String named = nodes.size() == 1 ? compose.componentOf(nodes.get(0)) : "";
      return known.contains(named) ? named : "";
    }
    List<String> names = Text.list(args, "-s").stream().map(compose::componentOf).toList();
    if (names.size() != 1 || !nodes.isEmpty()) {
      throw args.error("a ticket is about one service, or about nodes; open one for each");
    }
    boolean isHostName =
        team == Team.NETWORK && (hosts.site(names.get(0)).isPresent() || isCalled(names.get(0)));
    if (!known.contains(names.get(0)) && !isHostName) {
      throw args.error(
          "unknown service '" + names.get(0) + "'; expected one of " + String.join(", ", known));
    }
    return names.get(0);
  }

  /** Whether a service calls it, as it does a data store. */
  private boolean isCalled(String name) {
    Names names = Names.of(hosts.premises().find(Cluster.class).orElseThrow().scenario());
    return Plugins.of(Placed.Guest.class).stream()
        .anyMatch(
            guest ->
                guest.programs(names).stream()
                    .anyMatch(each -> guest.dependencies(each, names).contains(name)));
  }

  private String nodes(Arguments args) throws OptionException {
    if (!args.has("-n")) {
      throw args.error("name what is affected with --node NODE[,NODE] or --service NAME");
    }
    Set<String> nodes = new LinkedHashSet<>();
    for (String name : Text.list(args, "-n")) {
      List<ComposeFacts.Container> containers = hosts.premises().containersNamed(name);
      if (!containers.isEmpty()) {
        containers.forEach(each -> nodes.add(each.node().name()));
        continue;
      }
      Optional<String> node =
          name.equals("all") ? Optional.of(name) : hosts.resolve(name).map(NodeId::name);
      nodes.add(
          node.orElseThrow(
              () -> args.error("unknown node '" + name + "'; list nodes with kubectl get nodes")));
    }
    return nodes.contains("all") ? "all" : String.join(",", nodes);
  }

  private String status() {
    Tickets tickets = hosts.premises().tickets();
    StringBuilder out = new StringBuilder(tickets.all().isEmpty() ? "No tickets." : "");
    for (Ticket ticket : tickets.all()) {
      List<Tickets.Reply> replies =
          tickets.replies().stream().filter(each -> each.number() == ticket.number()).toList();
      out.append(
          Text.format(
              "Ticket %d  %s  %s  %s\n",
              ticket.number(),
              ticket.team().label(),
              ticket.nodeNames(),
              state(ticket, replies.size())));
      String evidence = ticket.evidence();
      String shown = evidence.length() > 100 ? evidence.substring(0, 97) + "..." : evidence;
      out.append(message(ticket.openedNanos(), "on-call", shown));
      replies.forEach(
          each -> out.append(message(each.atNanos(), each.team().label(), each.text())));
    }
    return out.toString();
  }

  private String state(Ticket ticket, int replies) {
    if (replies != 1) {
      return replies == 0 ? "open" : "resolved";
    }
    return switch (ticket.finding()) {
      case CONFIRMED -> "in progress";
      case BEYOND_REPAIR -> "beyond repair";
      case NOT_FOUND, TOO_BROAD -> "rejected";
      case NO_EVIDENCE -> asksForEvidence() ? "needs evidence" : "rejected";
    };
  }

  private boolean asksForEvidence() {
    Cluster cluster = hosts.premises().find(Cluster.class).orElseThrow();
    return ModelFeature.TICKETS_NEED_EVIDENCE.isIn(cluster.scenario().model());
  }

  private String message(long atNanos, String from, String text) {
    long date = hosts.premises().dateNanos(null) - hosts.premises().nowNanos() + atNanos;
    return "  " + Dates.format(date, "%T") + " " + from + ": " + text + "\n";
  }
}
