package dev.skew.rehearse.scenario;

import dev.skew.world.fault.FaultScope;
import dev.skew.world.plugin.Plugin;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.util.List;

/**
 * A program that runs on the machines of another system, in instances that come and go.
 *
 * @param workload the name under which that system runs it
 * @param replicas the number of instances at the start
 */
public record Placed(String program, String namespace, String workload, int replicas) {
  /** A system that runs programs on its machines. */
  public interface Host extends Plugin {
    /** The programs that a scenario asks it to run, whether or not a system provides them. */
    List<Placed> programs(FaultScope scope);

    /** The versions of a program that its workloads name. */
    default List<String> versions(String program, FaultScope scope) {
      return List.of();
    }

    /** The ports on which the instances of its workloads serve requests. */
    default List<Integer> servedPorts(FaultScope scope) {
      return List.of();
    }

    /** The ports on which a machine probes its own instances. */
    default List<Integer> probedPorts(FaultScope scope) {
      return List.of();
    }

    /** The names of its workloads, in which a drill can locate a fault. */
    default List<String> workloads(FaultScope scope) {
      return programs(scope).stream().map(Placed::workload).distinct().toList();
    }
  }

  /** A system whose servers can run there. */
  public interface Guest extends Plugin {
    /** The names of its programs in a scenario. */
    List<String> programs(FaultScope scope);

    /** The names of the services and data stores that one of its programs calls. */
    default List<String> dependencies(String program, FaultScope scope) {
      return List.of();
    }

    /** The components whose load a program takes, as a cache does for its origins. */
    default List<String> origins(String program, FaultScope scope) {
      return List.of();
    }
  }

  /** The servers of all systems that have no machines of their own. */
  public static List<Placed> in(FaultScope scope) {
    return Plugins.of(Guest.class).stream()
        .flatMap(each -> ofRole(each.name(), scope).stream())
        .toList();
  }

  /** The placed servers of one system, with one entry for each program. */
  public static List<Placed> ofRole(String role, FaultScope scope) {
    List<Placed> wanted =
        Plugins.of(Host.class).stream().flatMap(each -> each.programs(scope).stream()).toList();
    if (wanted.isEmpty()) {
      return List.of();
    }
    return Plugins.named(Guest.class, role)
        .map(guest -> guest.programs(scope))
        .orElse(List.of())
        .stream()
        .flatMap(name -> wanted.stream().filter(each -> each.program().equals(name)).limit(1))
        .toList();
  }

  /** The workloads of all systems that run programs on their machines. */
  public static List<String> workloads(FaultScope scope) {
    return Plugins.of(Host.class).stream()
        .flatMap(each -> each.workloads(scope).stream())
        .distinct()
        .toList();
  }

  /** Returns false if errors in a file may have hidden some. */
  public static boolean areKnown(FaultScope scope) {
    return !(scope instanceof Names)
        || Plugins.of(Host.class).stream().allMatch(host -> scope.withRole(host.name()).isEmpty())
        || Section.all().stream()
            .allMatch(each -> scope.find(each.defaults().getClass()).isPresent());
  }

  /** The machines on which programs can be placed. */
  public static List<NodeId> hosts(Topology topology) {
    return Plugins.of(Host.class).stream()
        .flatMap(each -> topology.withRole(each.name()).stream())
        .map(Topology.Node::id)
        .toList();
  }

  public static boolean hasHosts(Topology topology) {
    return !hosts(topology).isEmpty();
  }

  /** Whether a system has servers, on machines of its own or on others. */
  public static boolean hasServers(String role, FaultScope scope) {
    return !scope.withRole(role).isEmpty() || !ofRole(role, scope).isEmpty();
  }
}
