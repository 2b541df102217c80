package dev.skew.rehearse.drill;

import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.Omission;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.rehearse.simulation.RecoveryProblem.Kind;
import dev.skew.world.fault.Cause;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.nemesis.Injection;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.fault.spi.Verb;
import dev.skew.world.host.DamageEvent;
import dev.skew.world.host.Firewall;
import dev.skew.world.host.HostFault;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists a cluster's problems other than failing requests, without side effects. */
final class ClusterInspector {

  private final Cluster cluster;
  private final DrillIncidents incidents;
  private final ClockCheck clocks;
  private final LockCheck locks;
  private final Map<String, RecoveryCheck> checksByRole = new LinkedHashMap<>();

  ClusterInspector(Cluster cluster, DrillIncidents incidents) {
    this.cluster = cluster;
    this.incidents = incidents;
    this.clocks = new ClockCheck(cluster);
    this.locks = new LockCheck(cluster);
    for (Deployment each : cluster.deployments()) {
      checksByRole.put(each.system().name(), each.recoveryCheck());
    }
  }

  /** Must be called once a second. */
  List<Finding> findings(long atNanos) {
    List<Finding> findings = new ArrayList<>();
    checksByRole.forEach((role, check) -> add(role, check.problems(atNanos), findings));
    List<Injection> injections = cluster.injections();
    for (Cluster.Host host : cluster.hosts()) {
      if (isInService(host.id())) {
        add(cluster.roleOf(host.id()), hostProblems(host, injections, atNanos), findings);
      }
    }
    for (Injection each : injections) {
      String role = commonRole(each.nodes());
      activeFaultProblem(each)
          .ifPresent(problem -> findings.add(new Finding(problem, role, each.entry())));
    }
    add("", locks.problems(injections), findings);
    for (WorkloadTarget target : WorkloadTarget.all()) {
      if (cluster.writeGate().frozen(target.name()) != null && isDeployed(target)) {
        String text = "writes to " + target.role() + " are frozen";
        findings.add(Finding.in(target.role(), RecoveryProblem.measure(text)));
      }
    }
    return findings;
  }

  private static void add(String role, List<RecoveryProblem> problems, List<Finding> findings) {
    problems.forEach(each -> findings.add(Finding.in(role, each)));
  }

  /** Empty unless the nodes belong to one system. */
  private String commonRole(List<NodeId> nodes) {
    List<String> roles = nodes.stream().map(cluster::roleOf).distinct().toList();
    return roles.size() == 1 ? roles.get(0) : "";
  }

  private List<RecoveryProblem> hostProblems(
      Cluster.Host host, List<Injection> injections, long atNanos) {
    List<RecoveryProblem> problems = new ArrayList<>();
    checkServer(host, injections, problems);
    fullDisk(host.id()).ifPresent(problems::add);
    if (host.handle().isPowered()) {
      boolean hadClockFault = incidents.anyAffects(FaultClass.CLOCK, host.id().name());
      problems.addAll(clocks.problems(host.id(), hadClockFault, atNanos));
    }
    return problems;
  }

  /** The steps that the responders have left out so far. */
  List<Omission> omissions() {
    return checksByRole.values().stream()
        .flatMap(check -> check.omissions().stream())
        .filter(each -> incidents.isByResponder(each.entry()))
        .toList();
  }

  /** What the actions on some servers have led to so far. */
  List<DamageEvent> damageOf(Set<NodeId> servers) {
    return checksByRole.values().stream()
        .flatMap(check -> check.damage().stream())
        .filter(each -> servers.stream().anyMatch(server -> server.name().equals(each.node())))
        .toList();
  }

  RecoveryCheck checkOf(Deployment system) {
    return Objects.requireNonNull(checksByRole.get(system.system().name()));
  }

  /** Whether the process on a node retains the effects of a wrong clock until it restarts. */
  boolean remembersWrongTime(NodeId node) {
    RecoveryCheck check = checkOf(node);
    return check != null && check.remembersWrongTime();
  }

  private @Nullable RecoveryCheck checkOf(NodeId node) {
    return checksByRole.get(cluster.members().get(node.index()).role());
  }

  private boolean isDeployed(WorkloadTarget target) {
    return Placed.hasServers(target.role(), Names.of(cluster.scenario()));
  }

  /** Clients are always in service. */
  boolean isInService(NodeId node) {
    RecoveryCheck check = checkOf(node);
    return check == null || check.isInService(node);
  }

  /** A fault ends when its file leaves, but the file can come back or fill another disk. */
  private Optional<RecoveryProblem> fullDisk(NodeId node) {
    return cluster
        .operatingSystem(node)
        .storage()
        .placedFileThatFills()
        .map(file -> "%s fills a disk of %s".formatted(file.path(), node.name()))
        .map(text -> RecoveryProblem.of(Kind.STATE, List.of(node), text).causedBy(FaultClass.DISK));
  }

  private void checkServer(
      Cluster.Host host, List<Injection> injections, List<RecoveryProblem> problems) {
    NodeId node = host.id();
    NodeHandle handle = host.handle();
    if (!handle.isUp()) {
      String state = handle.isPowered() ? "is not running" : "is powered off";
      problems.add(RecoveryProblem.server(node, state).causedBy(FaultClass.CRASH));
    } else if (handle.isPaused()) {
      problems.add(RecoveryProblem.server(node, "is frozen").causedBy(FaultClass.PAUSE));
    }
    boolean isQuarantined = cluster.lies().isQuarantined(node);
    if ((isQuarantined || cluster.isCordoned(node)) && !isSuspect(node, injections)) {
      problems.add(
          RecoveryProblem.measure(
              node.name() + (isQuarantined ? " is still quarantined" : " is still cordoned")));
    }
  }

  /**
   * Whether a node is Byzantine, or was until a timed fault expired, which a responder cannot
   * observe.
   */
  private boolean isSuspect(NodeId node, List<Injection> injections) {
    return injections.stream()
            .anyMatch(
                each ->
                    each.command().fault() instanceof NodeFault.Lie && each.nodes().contains(node))
        || incidents.all().stream()
            .anyMatch(
                each ->
                    each.faultClass().equals(FaultClass.LIAR)
                        && each.isTimed()
                        && each.affects(node.name()));
  }

  private Optional<RecoveryProblem> activeFaultProblem(Injection injection) {
    Fault fault = injection.command().fault();
    List<FaultClass> classes = FaultTypes.classify(fault);
    boolean isByResponder = incidents.isByResponder(injection.entry());
    if (classes.isEmpty()
        || !(isByResponder || incidents.isHidden(injection.entry()))
        || isCoveredByStateChecks(fault, classes.get(0))) {
      return Optional.empty();
    }
    List<NodeId> nodes =
        injection.nodes().stream().filter(node -> harms(fault, classes.get(0), node)).toList();
    if (nodes.isEmpty() && !injection.nodes().isEmpty()) {
      return Optional.empty();
    }
    String location =
        nodes.isEmpty()
            ? ""
            : nodes.stream().map(NodeId::name).collect(Collectors.joining(", ", " on ", ""));
    String line =
        ModelFeature.CHANGE_HISTORY.isIn(cluster.scenario().model())
            ? FaultGrammar.inWords(injection.command())
            : FaultGrammar.render(injection.command());
    return Optional.of(
        isByResponder
            ? RecoveryProblem.of(
                Kind.MEASURE, nodes, "a change%s was not undone (%s)".formatted(location, line))
            : RecoveryProblem.of(
                    Kind.STATE,
                    nodes,
                    "the fault is still in force%s (%s)".formatted(location, line))
                .causedBy(classes.get(0)));
  }

  /** Whether the other checks fully cover a fault. */
  private boolean isCoveredByStateChecks(Fault fault, FaultClass faultClass) {
    boolean isTolerable =
        DrillIncident.TOLERABLE.contains(faultClass)
            && (!faultClass.equals(FaultClass.OVERLOAD)
                || FaultTypes.of(fault).verb().nodes() == Verb.Nodes.NONE);
    return isTolerable
        || (faultClass.equals(FaultClass.CRASH) && !isMachineFailure(fault))
        || faultClass.equals(FaultClass.PAUSE)
        || checksByRole.values().stream().anyMatch(check -> check.covers(fault));
  }

  private static boolean isMachineFailure(Fault fault) {
    return fault instanceof NodeFault.Crash crash && crash.kind() != NodeFault.CrashKind.KILL;
  }

  private boolean harms(Fault fault, FaultClass faultClass, NodeId node) {
    if (!isInService(node)
        || (fault instanceof HostFault.ConnectionFlood
            && cluster.operatingSystem(node).absorbsFloods())) {
      return false;
    }
    if (faultClass.equals(FaultClass.CLOCK)) {
      return clocks.canSkew(fault, node);
    }
    if (isMachineFailure(fault)) {
      // "chaos raft rejoin" starts a failed machine, but repairs nothing.
      NodeHandle server = cluster.handle(node);
      return server != null && server.isPowered();
    }
    if (fault instanceof NetworkFault network && network.cause() == Cause.FIREWALL) {
      return cluster.handle(node) == null || dropsPackets(node);
    }
    return !faultClass.equals(FaultClass.LIAR) || !cluster.lies().isQuarantined(node);
  }

  /** An earlier ACCEPT rule can leave a DROP rule without effect. */
  private boolean dropsPackets(NodeId node) {
    return Stream.of(Firewall.Chain.values())
        .flatMap(chain -> cluster.operatingSystem(node).firewall().chain(chain).stream())
        .anyMatch(rule -> !rule.droppedPeers().isEmpty() || rule.isFilter());
  }
}
