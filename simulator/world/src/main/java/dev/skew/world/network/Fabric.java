package dev.skew.world.network;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.Seed;
import dev.skew.world.network.LinkSelector.Site;
import dev.skew.world.topology.NodeId;
import dev.skew.world.topology.Region;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The hosts, links, overlays and partitions of the network. Links are created on first use, so
 * memory grows with traffic rather than with the square of the node count.
 */
final class Fabric {
  /** Between two addresses of one machine. */
  private static final LinkProfile BRIDGE = LinkProfile.constant(Duration.ofNanos(20_000));

  private final Seed seed;
  private @Nullable NetworkHost[] hosts = new NetworkHost[8];
  private @Nullable Link[] @Nullable [] links = new @Nullable Link[8] @Nullable [];
  private int hostCount;
  private long linkCount;

  private LinkProfile defaultProfile;
  private final Map<RegionPair, LinkProfile> regionProfiles = new HashMap<>();
  private final Map<NodePair, LinkProfile> linkProfiles = new HashMap<>();

  private final TreeMap<OverlayId, Overlay> overlays = new TreeMap<>();
  private final TreeMap<PartitionId, Partition> partitions = new TreeMap<>();
  private final List<PacketFilter> filters = new ArrayList<>(0);
  private final Map<String, Integer> overlayNames = new HashMap<>();
  private int overlayNumber;
  private int partitionNumber;

  private record RegionPair(Region from, Region to) {}

  private record NodePair(int from, int to) {}

  record Overlay(String name, String streamName, LinkSelector links, LinkProfile profile) {}

  Fabric(Seed seed, LinkProfile defaultProfile) {
    this.seed = seed;
    this.defaultProfile = defaultProfile;
  }

  NetworkHost addHost(NodeId node, Region region) {
    int index = node.index();
    if (index >= hosts.length) {
      int capacity = Math.max(index + 1, hosts.length * 2);
      hosts = Arrays.copyOf(hosts, capacity);
      links = Arrays.copyOf(links, capacity);
    }
    NetworkHost known = hosts[index];
    if (known != null) {
      check(
          known.site.equals(new Site(node, region)),
          "node %s in %s takes the index of %s",
          node,
          region,
          known.site);
      return known;
    }
    NetworkHost host = new NetworkHost(new Site(node, region));
    hosts[index] = host;
    hostCount = Math.max(hostCount, index + 1);
    return host;
  }

  /** One more than the highest index of any host. */
  int hostCount() {
    return hostCount;
  }

  @Nullable NetworkHost hostAt(int index) {
    return index < hosts.length ? hosts[index] : null;
  }

  NetworkHost host(NodeId node) {
    NetworkHost host = hostAt(node.index());
    if (host == null) {
      throw new IllegalArgumentException("node " + node + " was never attached to the network");
    }
    return host;
  }

  /** The link if it was ever used. */
  @Nullable Link linkIfUsed(int from, int to) {
    @Nullable Link[] row = from < links.length ? links[from] : null;
    return row == null || to >= row.length ? null : row[to];
  }

  Link link(NodeId from, NodeId to) {
    Link link = linkIfUsed(from.index(), to.index());
    return link != null ? link : addLink(host(from), host(to));
  }

  private Link addLink(NetworkHost from, NetworkHost to) {
    int source = from.site.node().index();
    int target = to.site.node().index();
    @Nullable Link[] row = links[source];
    if (row == null || target >= row.length) {
      row = row == null ? new Link[hosts.length] : Arrays.copyOf(row, hosts.length);
      links[source] = row;
    }
    Link link = new Link(seed, from.site, to.site, profile(from, to));
    row[target] = link;
    linkCount++;
    if (from.isGuest() || to.isGuest()) {
      link.account = link(from.machine.site.node(), to.machine.site.node());
    }
    if (source != target && !(overlays.isEmpty() && partitions.isEmpty())) {
      overlays.forEach(
          (id, overlay) -> {
            if (selects(overlay.links(), from, to)) {
              link.addOverlay(id, overlay.streamName(), overlay.profile());
            }
          });
      partitions.values().stream()
          .filter(partition -> selects(partition.cutLinks(), from, to))
          .forEach(partition -> link.cut());
    }
    if (!filters.isEmpty()) {
      refreshFilters(link);
    }
    return link;
  }

  private LinkProfile profile(NetworkHost source, NetworkHost target) {
    if (isLocal(source, target)) {
      return source == target ? LinkProfile.CLEAN : BRIDGE;
    }
    Site from = source.machine.site;
    Site to = target.machine.site;
    if (linkProfiles.isEmpty() && regionProfiles.isEmpty()) {
      return defaultProfile;
    }
    LinkProfile specific = linkProfiles.get(new NodePair(from.node().index(), to.node().index()));
    if (specific != null) {
      return specific;
    }
    LinkProfile regional = regionProfiles.get(new RegionPair(from.region(), to.region()));
    return regional != null ? regional : defaultProfile;
  }

  void setDefaultProfile(LinkProfile profile) {
    defaultProfile = profile;
    refreshProfiles();
  }

  void setRegionProfile(Region from, Region to, LinkProfile profile) {
    regionProfiles.put(new RegionPair(from, to), profile);
    refreshProfiles();
  }

  void setLinkProfile(NodeId from, NodeId to, @Nullable LinkProfile profile) {
    NodePair pair = new NodePair(from.index(), to.index());
    if (profile == null) {
      linkProfiles.remove(pair);
    } else {
      linkProfiles.put(pair, profile);
    }
    refreshProfiles();
  }

  private void refreshProfiles() {
    forEachLink(link -> link.setProfile(profile(host(link.from.node()), host(link.to.node()))));
  }

  OverlayId addOverlay(String name, LinkSelector selector, LinkProfile profile) {
    OverlayId id = new OverlayId(++overlayNumber);
    int sameName = overlayNames.merge(name, 1, Integer::sum);
    Overlay overlay = new Overlay(name, name + "#" + sameName, selector, profile);
    overlays.put(id, overlay);
    forEachLink(
        link -> {
          if (selects(selector, link)) {
            link.addOverlay(id, overlay.streamName(), profile);
          }
        });
    return id;
  }

  @Nullable Overlay removeOverlay(OverlayId id) {
    Overlay overlay = overlays.remove(id);
    if (overlay != null) {
      forEachLink(link -> link.removeOverlay(id));
    }
    return overlay;
  }

  List<OverlayId> overlays() {
    return List.copyOf(overlays.keySet());
  }

  PartitionId addPartition(Partition partition) {
    PartitionId id = new PartitionId(++partitionNumber);
    partitions.put(id, partition);
    forEachLink(
        link -> {
          if (selects(partition.cutLinks(), link)) {
            link.cut();
          }
        });
    return id;
  }

  @Nullable Partition removePartition(PartitionId id) {
    Partition partition = partitions.remove(id);
    if (partition != null) {
      forEachLink(
          link -> {
            if (selects(partition.cutLinks(), link)) {
              link.heal();
            }
          });
    }
    return partition;
  }

  List<PartitionId> partitions() {
    return List.copyOf(partitions.keySet());
  }

  void replaceFilters(List<PacketFilter> removed, List<PacketFilter> added) {
    removed.forEach(filters::remove);
    filters.addAll(added);
    forEachLink(this::refreshFilters);
  }

  private void refreshFilters(Link link) {
    link.setFilters(
        filters.stream()
            .flatMap(each -> each.on(link.from.node(), link.to.node()).stream())
            .toList());
  }

  boolean canReach(NetworkHost from, NetworkHost to) {
    for (PacketFilter filter : filters) {
      if (filter
          .on(from.site.node(), to.site.node())
          .filter(PacketFilter.Effect::severs)
          .isPresent()) {
        return false;
      }
    }
    return hasPath(from, to);
  }

  boolean hasPath(NetworkHost from, NetworkHost to) {
    if (from == to) {
      return true;
    }
    for (Partition partition : partitions.values()) {
      if (selects(partition.cutLinks(), from, to)) {
        return false;
      }
    }
    return true;
  }

  /** The number of directed links between attached nodes that a selector matches. */
  int countLinks(LinkSelector selector) {
    int count = 0;
    for (NetworkHost from : attached()) {
      for (NetworkHost to : attached()) {
        if (from != to && selector.selects(from.site, to.site)) {
          count++;
        }
      }
    }
    return count;
  }

  List<NetworkHost> attached() {
    List<NetworkHost> all = new ArrayList<>(hostCount);
    for (int i = 0; i < hostCount; i++) {
      NetworkHost host = hosts[i];
      if (host != null && !host.isGuest()) {
        all.add(host);
      }
    }
    return all;
  }

  List<TouchedLink> affectedLinks() {
    List<TouchedLink> affected = new ArrayList<>();
    if (!(overlays.isEmpty() && partitions.isEmpty() && filters.isEmpty())) {
      forEachLink(
          link -> {
            if (link.isAffected()
                && !host(link.from.node()).isGuest()
                && !host(link.to.node()).isGuest()) {
              affected.add(link.describeFaults());
            }
          });
    }
    return affected;
  }

  /** Visits the links in the order of node indexes. */
  void forEachLink(Consumer<Link> action) {
    for (int i = 0; i < hostCount; i++) {
      @Nullable Link[] row = links[i];
      for (int j = 0; row != null && j < row.length; j++) {
        Link link = row[j];
        if (link != null) {
          action.accept(link);
        }
      }
    }
  }

  private boolean selects(LinkSelector selector, Link link) {
    return selects(selector, host(link.from.node()), host(link.to.node()));
  }

  /** A fault selects the links between machines, and with them those of their guests. */
  private static boolean selects(LinkSelector selector, NetworkHost from, NetworkHost to) {
    return !isLocal(from, to) && selector.selects(from.machine.site, to.machine.site);
  }

  private static boolean isLocal(NetworkHost from, NetworkHost to) {
    return from.machine == to.machine;
  }

  /** The groups of nodes connected by two-way links, in the order of their first members. */
  List<List<NodeId>> components() {
    List<NetworkHost> all = attached();
    Map<NetworkHost, Integer> groupOf = new LinkedHashMap<>();
    List<List<NodeId>> groups = new ArrayList<>();
    for (NetworkHost first : all) {
      if (!groupOf.containsKey(first)) {
        groups.add(collect(first, all, groupOf, groups.size()));
      }
    }
    return groups;
  }

  private List<NodeId> collect(
      NetworkHost first, List<NetworkHost> all, Map<NetworkHost, Integer> groupOf, int group) {
    List<NetworkHost> members = new ArrayList<>();
    members.add(first);
    groupOf.put(first, group);
    for (int i = 0; i < members.size(); i++) {
      NetworkHost member = members.get(i);
      for (NetworkHost other : all) {
        if (!groupOf.containsKey(other) && canReach(member, other) && canReach(other, member)) {
          groupOf.put(other, group);
          members.add(other);
        }
      }
    }
    return members.stream().map(host -> host.site.node()).sorted().toList();
  }

  /** Estimated heap of the links that were used. */
  long estimatedBytes() {
    long linkBytes = overlays.isEmpty() ? 120 : 360;
    return 4L * hosts.length * hostCount + linkCount * linkBytes;
  }
}
