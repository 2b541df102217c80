package dev.skew.world.host;

import dev.skew.kernel.text.Keyword;
import dev.skew.world.network.LinkCounters;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The filter table of a host. The fault that owns a rule applies its effect to the network. */
public final class Firewall {

  /** The chains that a host's own traffic passes. */
  public enum Chain implements Keyword {
    INPUT,
    OUTPUT
  }

  /** The action on a matching packet. */
  public enum Target implements Keyword {
    ACCEPT,
    DROP
  }

  /**
   * A rule. A null address matches any.
   *
   * @param probability the fraction of packets that it matches
   */
  public record Rule(
      Chain chain,
      @Nullable NodeId source,
      @Nullable NodeId destination,
      double probability,
      Target target,
      Ports sourcePorts,
      Ports destinationPorts) {

    /** A rule for all protocols and ports. */
    public Rule(
        Chain chain,
        @Nullable NodeId source,
        @Nullable NodeId destination,
        double probability,
        Target target) {
      this(chain, source, destination, probability, target, Ports.ANY, Ports.ANY);
    }

    public boolean hasPorts() {
      return !sourcePorts.isAny() || !destinationPorts.isAny();
    }

    private boolean matchesPortsOf(Packet packet) {
      return sourcePorts.matches(packet.sourcePort())
          && destinationPorts.matches(packet.destinationPort());
    }

    /** Of all rules, only those for ports apply to the management network. */
    private boolean matchesManagement(NodeId self) {
      NodeId own = chain == Chain.INPUT ? destination : source;
      NodeId other = chain == Chain.INPUT ? source : destination;
      return hasPorts() && other == null && (own == null || own.equals(self));
    }

    /** Whether its addresses match the packets between a host and a peer. */
    public boolean matches(NodeId self, NodeId peer) {
      NodeId from = chain == Chain.INPUT ? peer : self;
      NodeId to = chain == Chain.INPUT ? self : peer;
      return (source == null || source.equals(from))
          && (destination == null || destination.equals(to));
    }
  }

  /** An installed rule. */
  public final class Entry {
    private final Rule rule;
    private final Runnable onChange;
    private final Map<NodeId, Long> countedBefore = new TreeMap<>();
    private long filteredPackets;

    private Entry(Rule rule, Runnable onChange) {
      this.rule = rule;
      this.onChange = onChange;
      for (NodeId peer : setup.nodes()) {
        if (isPeer(peer)) {
          countedBefore.put(peer, count(peer));
        }
      }
    }

    public Rule rule() {
      return rule;
    }

    public boolean isInstalled() {
      return entries.contains(this);
    }

    /**
     * The peers whose packets it drops whatever their ports: those that it matches and no earlier
     * rule accepts.
     */
    public List<NodeId> droppedPeers() {
      return rule.target() == Target.DROP && isInstalled() && !rule.hasPorts()
          ? peersAfter(
              earlier ->
                  earlier.target() == Target.ACCEPT
                      && (rule.probability() == 1 || !earlier.hasPorts()))
          : List.of();
    }

    /** The peers whose packets it drops or not, depending on their ports. */
    public List<NodeId> filteredPeers() {
      List<NodeId> dropped = droppedPeers();
      return rule.target() == Target.DROP && isInstalled()
          ? peersAfter(earlier -> earlier.target() == Target.ACCEPT && !earlier.hasPorts()).stream()
              .filter(peer -> !dropped.contains(peer))
              .toList()
          : List.of();
    }

    /** Whether it is the first rule to match a packet, and drops it. */
    public boolean drops(NodeId peer, Packet packet) {
      return dropping(rule.chain(), peer, packet).filter(this::equals).isPresent();
    }

    /** Counts a packet that it has dropped for one of the {@link #filteredPeers}. */
    public void countFiltered() {
      filteredPackets++;
    }

    /** The packets that have matched since it was installed; 0 for a rule that accepts ports. */
    public long packets() {
      List<NodeId> filtered = filteredPeers();
      return filteredPackets
          + peersAfter(earlier -> earlier.probability() == 1 && !earlier.hasPorts()).stream()
              .filter(peer -> !rule.hasPorts() && !filtered.contains(peer))
              .mapToLong(peer -> count(peer) - countedBefore.getOrDefault(peer, 0L))
              .sum();
    }

    /** Removes it, if it is still installed. */
    public void remove() {
      removeIf(this::equals);
    }

    private List<NodeId> peersAfter(Predicate<Rule> isFinal) {
      List<Rule> earlier =
          entries.subList(0, entries.indexOf(this)).stream()
              .map(Entry::rule)
              .filter(other -> other.chain() == rule.chain() && isFinal.test(other))
              .toList();
      return countedBefore.keySet().stream()
          .filter(peer -> earlier.stream().noneMatch(other -> other.matches(setup.id(), peer)))
          .toList();
    }

    private boolean isPeer(NodeId node) {
      return !node.equals(setup.id()) && rule.matches(setup.id(), node);
    }

    private long count(NodeId peer) {
      LinkCounters link =
          rule.chain() == Chain.INPUT
              ? setup.network().countersIfUsed(peer, setup.id())
              : setup.network().countersIfUsed(setup.id(), peer);
      if (link == null) {
        return 0;
      }
      if (rule.target() == Target.ACCEPT) {
        return link.receivedMessages();
      }
      return rule.probability() == 1 ? link.cutPackets() : link.lostPackets();
    }
  }

  private final HostSetup setup;
  private final List<Entry> entries = new ArrayList<>(0);

  Firewall(HostSetup setup) {
    this.setup = setup;
  }

  /** The rules of a chain, in the order of evaluation. */
  public List<Entry> chain(Chain chain) {
    return entries.stream().filter(each -> each.rule.chain() == chain).toList();
  }

  /**
   * Installs a rule.
   *
   * @param position its number in the chain, from 1; 0 appends it
   * @param onChange runs after a later change of the table, including the removal of this rule
   */
  public Entry add(Rule rule, int position, Runnable onChange) {
    List<Entry> others = List.copyOf(entries);
    List<Entry> chain = chain(rule.chain());
    Entry entry = new Entry(rule, onChange);
    boolean isLast = position == 0 || position > chain.size();
    entries.add(isLast ? entries.size() : entries.indexOf(chain.get(position - 1)), entry);
    if (!isLast) {
      others.forEach(each -> each.onChange.run());
    }
    return entry;
  }

  public void removeIf(Predicate<Entry> condition) {
    List<Entry> before = List.copyOf(entries);
    if (entries.removeIf(condition)) {
      before.stream().map(each -> each.onChange).distinct().forEach(Runnable::run);
    }
  }

  /** Whether a rule drops everything that the host sends to a peer. */
  public boolean blocksOutputTo(NodeId peer) {
    return !peer.equals(setup.id()) && drops(Chain.OUTPUT, peer, Packet.ECHO);
  }

  /**
   * Whether it drops every such packet.
   *
   * @param peer null for the management network
   */
  public boolean drops(Chain chain, @Nullable NodeId peer, Packet packet) {
    return !entries.isEmpty() && dropping(chain, peer, packet).isPresent();
  }

  /** Whether it drops a request to the host, or the reply. */
  public boolean dropsIncoming(@Nullable NodeId peer, Packet request) {
    return drops(Chain.INPUT, peer, request) || drops(Chain.OUTPUT, peer, request.reply());
  }

  private Optional<Entry> dropping(Chain chain, @Nullable NodeId peer, Packet packet) {
    return chain(chain).stream()
        .filter(each -> each.rule.probability() == 1 && each.rule.matchesPortsOf(packet))
        .filter(
            each ->
                peer == null
                    ? each.rule.matchesManagement(setup.id())
                    : each.rule.matches(setup.id(), peer))
        .findFirst()
        .filter(each -> each.rule.target() == Target.DROP);
  }

  long estimatedBytes() {
    return entries.stream().mapToLong(each -> 200 + each.countedBefore.size() * 64L).sum();
  }
}
