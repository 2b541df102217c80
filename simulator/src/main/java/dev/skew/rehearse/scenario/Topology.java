package dev.skew.rehearse.scenario;

import dev.skew.world.fault.FaultTargets;
import dev.skew.world.topology.NodeId;
import dev.skew.world.topology.Region;
import dev.skew.world.version.Version;
import java.util.List;
import java.util.Locale;

/**
 * Who is there and where.
 *
 * @param nodes everything with an address, in the order of {@link NodeId#index}; clients too
 */
public record Topology(List<Region> regions, List<Node> nodes) {

  /** The role of the nodes on which clients run. */
  public static final String CLIENT = "client";

  public Topology {
    regions = List.copyOf(regions);
    nodes = List.copyOf(nodes);
  }

  public List<Node> ofRole(Role role) {
    return withRole(role.label());
  }

  public List<Node> withRole(String role) {
    return nodes.stream().filter(node -> node.roleName().equals(role)).toList();
  }

  /** The nodes as node selectors see them. */
  public List<FaultTargets.Member> members() {
    return nodes.stream()
        .map(node -> new FaultTargets.Member(node.id(), node.roleName(), node.region()))
        .toList();
  }

  /**
   * One address.
   *
   * @param id named by role and number: {@code etcd-0}, or by service: {@code svc-order-0}
   * @param roleName the name of its system, or {@link #CLIENT}
   * @param version of the software it runs
   * @param spare whether it stands by, in no group and without a process
   */
  public record Node(NodeId id, String roleName, Region region, Version version, boolean spare) {

    public Node(NodeId id, Role role, Region region, Version version, boolean spare) {
      this(id, role.label(), region, version, spare);
    }

    /** The role, if it is a built-in one; see {@link #roleName}. */
    public Role role() {
      return Role.valueOf(roleName.toUpperCase(Locale.ROOT));
    }
  }

  /** The built-in roles. */
  public enum Role implements Labelled.ByName {
    /** A voter of the consensus group. */
    ETCD,
    /** A replica of the quorum store. */
    STORE,
    /** A MySQL server: the first is the primary, the others its replicas. */
    MYSQL,
    /** An instance of a service. */
    SERVICE,
    /** Where clients run. */
    CLIENT
  }
}
