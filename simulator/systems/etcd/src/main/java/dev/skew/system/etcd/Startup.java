package dev.skew.system.etcd;

import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.etcd.etcdctl.DataOwner;
import dev.skew.system.etcd.server.Bootstrap;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.EtcdSoftware;
import dev.skew.system.etcd.server.Identity;
import dev.skew.world.topology.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Processes a starting member's configuration file and data directory ({@code NewServer} in {@code
 * etcdserver/server.go}). Each method returns the error with which the process exits.
 */
final class Startup {

  private static final Pattern PEER = Pattern.compile("[^=]*=https?://([^/]+):2380");

  /** The inputs from which a new cluster's IDs are derived. */
  private record InitialCluster(String token, List<NodeId> members) {}

  private final Cluster cluster;
  private final EtcdDeployment etcd;
  private final DataDirectories directories;
  private final InitialCluster original;
  private final Map<InitialCluster, Identity> identities = new HashMap<>(); // never iterated

  Startup(Cluster cluster, EtcdDeployment etcd, DataDirectories directories, List<NodeId> voters) {
    this.cluster = cluster;
    this.etcd = etcd;
    this.directories = directories;
    original = new InitialCluster(EtcdConfig.DEFAULT_TOKEN, voters.stream().sorted().toList());
  }

  Optional<String> run(NodeId node, EtcdConfig config) {
    Optional<String> error = config.syntaxError().or(() -> openDirectory(node));
    if (error.isPresent()) {
      return error;
    }
    EtcdSoftware software = directories.software(node);
    software.configure(config.quotaBytes(), config.retention().toNanos());
    if (software.isEmpty()) {
      return startEmpty(node, config);
    }
    if (config.forcesNewCluster() && software.hasData()) {
      etcd.recovery().forceOffline(node);
    }
    etcd.recovery().onStarting(node);
    return Optional.empty();
  }

  /** Debian's unit runs as the user etcd, which cannot write to /var/lib. */
  private Optional<String> openDirectory(NodeId node) {
    DataOwner owner = directories.owner(node);
    if (etcd.settings().dataOwnership() && owner != DataOwner.ETCD) {
      return Optional.of(
          owner == DataOwner.ROOT
              ? "error listing data dir: /var/lib/etcd"
              : "cannot access data directory: mkdir /var/lib/etcd: permission denied");
    }
    directories.setOwner(node, DataOwner.ETCD);
    return Optional.empty();
  }

  private Optional<String> startEmpty(NodeId node, EtcdConfig config) {
    List<String> entries = config.initialCluster();
    Optional<String> own = entries.stream().filter(each -> each.startsWith(node + "=")).findFirst();
    if (own.isEmpty()) {
      return Optional.of(
          "couldn't find local name \"" + node + "\" in the initial cluster configuration");
    }
    if (!config.joinsExistingCluster()
        && !resolve(own.get()).equals(resolve("=" + config.advertisedUrl()))) {
      return Optional.of(
          "--initial-cluster has %s but missing from --initial-advertise-peer-urls=%s"
              .formatted(own.get(), config.advertisedUrl()));
    }
    List<NodeId> listed =
        entries.stream().flatMap(each -> resolve(each).stream()).sorted().toList();
    if (listed.stream().distinct().count() < listed.size()) {
      return Optional.of("initial cluster " + String.join(",", entries) + " has duplicate url");
    }
    if (!resolve(own.get()).equals(Optional.of(node))
        || (!config.joinsExistingCluster() && listed.size() < entries.size())) {
      return Optional.of(
          "not supported: in Skew, ETCD_INITIAL_CLUSTER lists etcd nodes as NODE=http://NODE:2380");
    }
    Optional<EtcdServer> peer = firstReachablePeer(node, listed);
    if (!config.joinsExistingCluster()) {
      return bootstrap(node, new InitialCluster(config.token(), listed), peer);
    }
    return peer.isEmpty()
        ? Optional.of(
            "cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs")
        : join(node, peer.get(), listed, entries.size());
  }

  /** A member that was not removed and added again gets its old ID, but not its old log. */
  private Optional<String> join(NodeId node, EtcdServer peer, List<NodeId> listed, int entries) {
    List<NodeId> members = peer.state().configuration().members();
    if (members.size() != entries) {
      return Optional.of("error validating peerURLs: member count is unequal");
    }
    for (NodeId member : members) {
      if (!listed.contains(member)) {
        return Optional.of(
            "error validating peerURLs: PeerURLs: no match found for existing member (%s, %s)"
                .formatted(peer.memberId(member), member));
      }
    }
    etcd.membership().join(node, peer);
    return Optional.empty();
  }

  /**
   * The member derives its ID from its URL, so it differs from the ID that {@code member add}
   * assigned.
   */
  private Optional<String> bootstrap(
      NodeId node, InitialCluster initial, Optional<EtcdServer> peer) {
    if (peer.filter(each -> hasStarted(node, initial, each)).isPresent()) {
      return Optional.of("member " + peer.get().memberId(node) + " has already been bootstrapped");
    }
    Identity identity = identities.get(initial);
    if (identity == null || !survives(identity, initial)) {
      int id = initial.equals(original) ? 0 : directories.newClusterId();
      identity = new Identity(id, etcd.recovery().newEmptyLineage(), 0);
      identities.put(initial, identity);
    }
    directories.software(node).restore(node, Bootstrap.empty(initial.members(), identity));
    directories.connect(List.of(node), initial.members());
    return Optional.empty();
  }

  private boolean hasStarted(NodeId node, InitialCluster initial, EtcdServer peer) {
    boolean hasSameIds =
        initial.token().equals(original.token()) || peer.identity().equals(identities.get(initial));
    return hasSameIds
        && peer.generation(node) == 0
        && peer.store().roster().published().containsKey(node);
  }

  private boolean survives(Identity identity, InitialCluster initial) {
    return initial.members().stream()
        .map(directories::software)
        .anyMatch(each -> !each.isEmpty() && each.identity().equals(identity));
  }

  private Optional<EtcdServer> firstReachablePeer(NodeId node, List<NodeId> listed) {
    return listed.stream()
        .filter(each -> !each.equals(node) && cluster.isLinked(node, each))
        .filter(each -> !Objects.requireNonNull(cluster.handle(each)).isPaused())
        .flatMap(each -> Optional.ofNullable(etcd.group().server(each)).stream())
        .filter(each -> !each.state().configuration().members().isEmpty())
        .findFirst();
  }

  /** The etcd node at the URL of an entry of the form {@code NAME=URL}. */
  private Optional<NodeId> resolve(String entry) {
    Matcher url = PEER.matcher(entry);
    return url.matches()
        ? etcd.members().stream().filter(each -> Hosts.isCalled(each, url.group(1))).findFirst()
        : Optional.empty();
  }
}
