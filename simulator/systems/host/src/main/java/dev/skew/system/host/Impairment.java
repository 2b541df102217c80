package dev.skew.system.host;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.Cause;
import dev.skew.world.fault.Direction;
import dev.skew.world.fault.FaultTargets.Links;
import dev.skew.world.fault.FaultTargets.Mending;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.host.Firewall;
import dev.skew.world.host.Firewall.Chain;
import dev.skew.world.host.Firewall.Rule;
import dev.skew.world.host.Firewall.Target;
import dev.skew.world.network.PacketFilter;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Keeps the effect of a network fault consistent with the rules or qdiscs that cause it. */
final class Impairment {

  private final ActiveFault<?> active;
  private final NetworkFault effect;
  private final Runnable onChange = this::refresh;
  private final Map<NodeId, List<Firewall.Entry>> rules = new TreeMap<>();

  /** The links of the nodes on which the cause is not a firewall rule. */
  private final Map<NodeId, Links> fixed = new TreeMap<>();

  private final List<Runnable> removals = new ArrayList<>();
  private List<Mending> undoActions = List.of();
  private List<Links> applied = List.of();
  private List<PacketFilter> filters = List.of();
  private boolean isLive;

  private Impairment(ActiveFault<?> active, NetworkFault effect) {
    this.active = active;
    this.effect = effect;
    active.onEnd(this::end);
  }

  /** Applies a {@code chaos network} fault, and installs its cause on the selected hosts. */
  static void start(ActiveFault<? extends NetworkFault> active) {
    NetworkFault fault = active.fault();
    Links links = LinkSelection.of(fault, active.nodes(), active.choices());
    List<NodeId> peers = fault.reach().direction() == Direction.INBOUND ? links.from() : links.to();
    Impairment impairment = new Impairment(active, fault);
    active.nodes().forEach(node -> impairment.install(node, peers));
    impairment.applied = impairment.links();
    impairment.isLive = true;
    boolean hasExceptions = impairment.rules.keySet().stream().anyMatch(impairment::hasAcceptRule);
    impairment.apply(hasExceptions ? impairment.applied : List.of(links));
    impairment.refreshFilters();
  }

  /** Installs one firewall rule on the selected hosts. */
  static void start(ActiveFault<?> active, NetworkFault effect, Rule rule, int position) {
    Impairment impairment = new Impairment(active, effect);
    active.nodes().forEach(node -> impairment.addRule(node, rule, position));
    impairment.isLive = true;
    impairment.refresh();
  }

  private void install(NodeId node, List<NodeId> peers) {
    Direction direction = effect.reach().direction();
    boolean hasHost =
        active.targets().find(Cluster.class).map(cluster -> cluster.handle(node)).isPresent();
    if (hasHost && effect.cause() == Cause.FIREWALL) {
      installRules(node, peers.stream().filter(peer -> !peer.equals(node)).toList());
      return;
    }
    fixed.put(
        node,
        direction == Direction.INBOUND
            ? new Links(peers, List.of(node), /* bothWays= */ false)
            : new Links(List.of(node), peers, direction == Direction.BOTH));
    if (hasHost && effect.cause() == Cause.QDISC) {
      Runnable onDelete =
          () -> {
            fixed.remove(node);
            refresh();
          };
      removals.add(HostFaults.host(active, node).qdisc().add(effect, onDelete));
    }
  }

  /** One rule per peer and direction, or one without an address if all nodes are peers. */
  private void installRules(NodeId node, List<NodeId> peers) {
    double probability = effect instanceof NetworkFault.Loss loss ? loss.probability() : 1;
    boolean isAll = peers.size() == active.targets().members().size() - 1;
    for (int i = 0; i < (isAll ? 1 : peers.size()); i++) {
      NodeId peer = isAll ? null : peers.get(i);
      if (effect.reach().direction() != Direction.OUTBOUND) {
        addRule(node, new Rule(Chain.INPUT, peer, null, probability, Target.DROP), 0);
      }
      if (effect.reach().direction() != Direction.INBOUND) {
        addRule(node, new Rule(Chain.OUTPUT, null, peer, probability, Target.DROP), 0);
      }
    }
  }

  private void addRule(NodeId node, Rule rule, int position) {
    Firewall.Entry entry = HostFaults.host(active, node).firewall().add(rule, position, onChange);
    rules.computeIfAbsent(node, absent -> new ArrayList<>()).add(entry);
    removals.add(entry::remove);
  }

  private boolean hasAcceptRule(NodeId node) {
    Firewall firewall = HostFaults.host(active, node).firewall();
    return Stream.of(Chain.INPUT, Chain.OUTPUT)
        .flatMap(chain -> firewall.chain(chain).stream())
        .anyMatch(each -> each.rule().target() == Target.ACCEPT);
  }

  /**
   * Updates the effect after a change on a host; the fault ends on a node once its cause is fully
   * removed.
   */
  private void refresh() {
    if (!isLive) {
      return;
    }
    rules.values().forEach(entries -> entries.removeIf(each -> !each.isInstalled()));
    rules.values().removeIf(List::isEmpty);
    List<Links> current = links();
    if (!current.equals(applied)) {
      applied = current;
      apply(current);
    }
    refreshFilters();
    List<NodeId> repaired =
        active.nodes().stream()
            .filter(node -> !rules.containsKey(node) && !fixed.containsKey(node))
            .toList();
    if (!repaired.isEmpty()) {
      isLive = repaired.size() < active.nodes().size();
      active.release(repaired);
    }
  }

  private void refreshFilters() {
    List<PacketFilter> current = new ArrayList<>();
    rules.forEach(
        (node, entries) ->
            entries.stream()
                .filter(Firewall.Entry::isFilter)
                .map(entry -> new FirewallFilter(active.get(Cluster.class), node, entry))
                .forEach(current::add));
    applyFilters(current);
  }

  private void applyFilters(List<PacketFilter> current) {
    if (!filters.isEmpty() || !current.isEmpty()) {
      active.get(Cluster.class).network().replaceFilters(filters, current);
      filters = current;
    }
  }

  private List<Links> links() {
    List<Links> links = new ArrayList<>();
    // One layer for all of them, so that a link between two selected nodes is impaired once.
    fixed.values().stream().reduce(Impairment::union).ifPresent(links::add);
    rules.forEach(
        (node, entries) -> {
          for (Chain chain : Chain.values()) {
            List<NodeId> peers =
                entries.stream()
                    .filter(each -> each.rule().chain() == chain)
                    .flatMap(each -> each.droppedPeers().stream())
                    .toList();
            if (!peers.isEmpty()) {
              links.add(
                  chain == Chain.INPUT
                      ? new Links(peers, List.of(node), /* bothWays= */ false)
                      : new Links(List.of(node), peers, /* bothWays= */ false));
            }
          }
        });
    return links;
  }

  private static Links union(Links one, Links other) {
    return new Links(
        Stream.concat(one.from().stream(), other.from().stream()).distinct().toList(),
        Stream.concat(one.to().stream(), other.to().stream()).distinct().toList(),
        one.bothWays());
  }

  private void apply(List<Links> links) {
    List<Mending> previous = undoActions;
    undoActions = links.stream().map(each -> active.targets().impair(effect, each)).toList();
    previous.forEach(Mending::mend);
  }

  private void end() {
    isLive = false;
    apply(List.of());
    applyFilters(List.of());
    removals.forEach(Runnable::run);
  }
}
