package dev.skew.rehearse.drill;

import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.Problem;
import dev.skew.rehearse.simulation.Problem.Kind;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.world.fault.Cause;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.nemesis.Injection;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.fault.spi.Verb;
import dev.skew.world.host.Firewall;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists what is wrong with a cluster, apart from failing requests. It changes nothing. */
final class Inspector {

  private static final List<RecoveryCheck.Provider> PROVIDERS =
      ServiceLoader.load(RecoveryCheck.Provider.class, RecoveryCheck.class.getClassLoader())
          .stream()
          .map(ServiceLoader.Provider::get)
          .toList();

  private final Cluster cluster;
  private final Incidents incidents;
  private final ClockCheck clocks;
  private final Map<String, RecoveryCheck> checksByRole = new LinkedHashMap<>();

  Inspector(Cluster cluster, Incidents incidents) {
    this.cluster = cluster;
    this.incidents = incidents;
    this.clocks = new ClockCheck(cluster);
    for (Deployment each : cluster.deployments()) {
      checksByRole.put(
          each.system().name(),
          PROVIDERS.stream()
              .flatMap(provider -> provider.of(each, cluster).stream())
              .findFirst()
              .orElseGet(() -> new HealthRecoveryCheck(each)));
    }
  }

  /** To be called once a second. */
  List<Problem> problems(long atNanos) {
    List<Problem> problems = new ArrayList<>();
    checksByRole.values().forEach(check -> problems.addAll(check.problems(atNanos)));
    List<Injection> injections = cluster.injections();
    for (Cluster.Host host : cluster.hosts()) {
      if (isInService(host.id())) {
        checkServer(host, injections, problems);
        boolean hadClockFault = incidents.any(FaultClass.CLOCK, host.id().name());
        if (host.handle().isPowered()) {
          problems.addAll(clocks.problems(host.id(), hadClockFault, atNanos));
        }
      }
    }
    injections.forEach(each -> inForce(each).ifPresent(problems::add));
    for (WorkloadTarget target : WorkloadTarget.all()) {
      if (cluster.writeGate().frozen(target.name()) != null && isDeployed(target)) {
        problems.add(Problem.measure("writes to " + target.role() + " are frozen"));
      }
    }
    return problems;
  }

  /** The sum of a figure over all systems. */
  long sum(ToLongFunction<RecoveryCheck> figure) {
    return checksByRole.values().stream().mapToLong(figure).sum();
  }

  /** Whether the process on a node keeps the effects of a wrong clock until it restarts. */
  boolean remembersWrongTime(NodeId node) {
    RecoveryCheck check = checkOf(node);
    return check != null && check.remembersWrongTime();
  }

  private @Nullable RecoveryCheck checkOf(NodeId node) {
    return checksByRole.get(cluster.members().get(node.index()).role());
  }

  private boolean isDeployed(WorkloadTarget target) {
    return !cluster.withRole(target.role()).isEmpty();
  }

  /** Clients are always in service. */
  private boolean isInService(NodeId node) {
    RecoveryCheck check = checkOf(node);
    return check == null || check.isInService(node);
  }

  private void checkServer(Cluster.Host host, List<Injection> injections, List<Problem> problems) {
    NodeId node = host.id();
    NodeHandle handle = host.handle();
    if (!handle.isUp()) {
      String state = handle.isPowered() ? "is not running" : "is powered off";
      problems.add(Problem.server(node, state).causedBy(FaultClass.CRASH));
    } else if (handle.isPaused()) {
      problems.add(Problem.server(node, "is frozen").causedBy(FaultClass.PAUSE));
    }
    boolean isQuarantined = cluster.lies().isQuarantined(node);
    if ((isQuarantined || cluster.isCordoned(node)) && !isSuspect(node, injections)) {
      problems.add(
          Problem.measure(
              node.name() + (isQuarantined ? " is still quarantined" : " is still cordoned")));
    }
  }

  /** Whether a node lies, or has stopped without a repair, which no responder could know. */
  private boolean isSuspect(NodeId node, List<Injection> injections) {
    return injections.stream()
            .anyMatch(
                each ->
                    each.command().fault() instanceof NodeFault.Lie && each.nodes().contains(node))
        || incidents.all().stream()
            .anyMatch(
                each ->
                    each.what().equals(FaultClass.LIAR)
                        && each.isTimed()
                        && each.touches(node.name()));
  }

  private Optional<Problem> inForce(Injection injection) {
    Fault fault = injection.command().fault();
    List<FaultClass> classes = FaultTypes.classify(fault);
    boolean isOwn = incidents.isByResponder(injection.entry());
    if (classes.isEmpty()
        || !(isOwn || incidents.isHidden(injection.entry()))
        || isJudgedByState(fault, classes.get(0))) {
      return Optional.empty();
    }
    List<NodeId> nodes =
        injection.nodes().stream().filter(node -> harms(fault, classes.get(0), node)).toList();
    if (nodes.isEmpty() && !injection.nodes().isEmpty()) {
      return Optional.empty();
    }
    String where =
        nodes.isEmpty()
            ? ""
            : nodes.stream().map(NodeId::name).collect(Collectors.joining(", ", " on ", ""));
    String line = FaultGrammar.render(injection.command());
    return Optional.of(
        isOwn
            ? Problem.of(
                Kind.MEASURE, nodes, "a change%s was not undone (%s)".formatted(where, line))
            : Problem.of(
                    Kind.STATE, nodes, "the fault is still in force%s (%s)".formatted(where, line))
                .causedBy(classes.get(0)));
  }

  /** Whether the other checks show all that matters about a fault. */
  private boolean isJudgedByState(Fault fault, FaultClass what) {
    boolean isTolerable =
        Incident.TOLERABLE.contains(what)
            && (!what.equals(FaultClass.OVERLOAD)
                || FaultTypes.of(fault).verb().nodes() == Verb.Nodes.NONE);
    return isTolerable
        || (what.equals(FaultClass.CRASH) && !isMachineFailure(fault))
        || what.equals(FaultClass.PAUSE)
        || checksByRole.values().stream().anyMatch(check -> check.covers(fault));
  }

  private static boolean isMachineFailure(Fault fault) {
    return fault instanceof NodeFault.Crash crash && crash.kind() != NodeFault.CrashKind.KILL;
  }

  private boolean harms(Fault fault, FaultClass what, NodeId node) {
    if (!isInService(node)) {
      return false;
    }
    if (what.equals(FaultClass.CLOCK)) {
      return clocks.threatens(fault, node);
    }
    if (isMachineFailure(fault)) {
      // "chaos raft rejoin" starts a failed machine, but repairs nothing.
      NodeHandle server = cluster.handle(node);
      return server != null && server.isPowered();
    }
    if (fault instanceof NetworkFault network && network.cause() == Cause.FIREWALL) {
      return cluster.handle(node) == null || dropsPackets(node);
    }
    return !what.equals(FaultClass.LIAR) || !cluster.lies().isQuarantined(node);
  }

  /** An earlier ACCEPT rule can leave a DROP rule without effect. */
  private boolean dropsPackets(NodeId node) {
    return Stream.of(Firewall.Chain.values())
        .flatMap(chain -> cluster.operatingSystem(node).firewall().chain(chain).stream())
        .anyMatch(rule -> !rule.droppedPeers().isEmpty());
  }
}
