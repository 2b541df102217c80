package dev.skew.rehearse.scenario;

import dev.skew.world.topology.Region;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of network links. The most specific rule applies in full: nodes, then clients, then
 * regions, then the default. Values that a rule omits come from the default.
 *
 * @param client between a client and any node; null if clients have no rule of their own
 * @param betweenRegions the rules for pairs of regions, in file order
 * @param betweenNodes the rules for pairs of nodes, in file order
 * @param congestionControl the algorithm of all machines
 */
public record LinkSettings(
    Link standard,
    @Nullable Link client,
    List<RegionRule> betweenRegions,
    List<NodeRule> betweenNodes,
    CongestionControl congestionControl) {

  public static final LinkSettings DEFAULT =
      new LinkSettings(Link.DEFAULT, null, List.of(), List.of(), CongestionControl.CUBIC);

  public LinkSettings {
    betweenRegions = List.copyOf(betweenRegions);
    betweenNodes = List.copyOf(betweenNodes);
  }

  /** The TCP congestion control algorithm ({@code net.ipv4.tcp_congestion_control}). */
  public enum CongestionControl implements Labelled.ByName {
    CUBIC,
    BBR
  }

  /** Whether all links are the same, so that callers can skip the scan of all node pairs. */
  public boolean isUniform() {
    return client == null && betweenRegions.isEmpty() && betweenNodes.isEmpty();
  }

  /** The link from one node to another. */
  public Link between(Topology.Node from, Topology.Node to) {
    for (NodeRule rule : betweenNodes) {
      if (rule.matches(from.id().name(), to.id().name())) {
        return rule.link();
      }
    }
    boolean involvesClient =
        from.roleName().equals(Topology.CLIENT) || to.roleName().equals(Topology.CLIENT);
    if (involvesClient && client != null) {
      return client;
    }
    for (RegionRule rule : betweenRegions) {
      if (rule.matches(from.region(), to.region())) {
        return rule.link();
      }
    }
    return standard;
  }

  /** A rule for links from one region to another, and back unless {@code oneWay}. */
  public record RegionRule(Region from, Region to, boolean oneWay, Link link) {

    boolean matches(Region source, Region target) {
      return (from.equals(source) && to.equals(target))
          || (!oneWay && from.equals(target) && to.equals(source));
    }
  }

  /** A rule for links from one node to another, and back unless {@code oneWay}. */
  public record NodeRule(String from, String to, boolean oneWay, Link link) {

    boolean matches(String source, String target) {
      return (from.equals(source) && to.equals(target))
          || (!oneWay && from.equals(target) && to.equals(source));
    }
  }

  /**
   * One direction of a link, in tc-netem's terms.
   *
   * @param latency the one-way latency
   * @param jitterCorrelation the correlation between the latencies of consecutive packets, in [0,
   *     1)
   * @param duplicate the fraction of packets that arrive twice
   * @param corrupt the fraction of packets that arrive with a flipped bit
   * @param fifo whether packets keep their order regardless of latency
   */
  public record Link(
      Distribution latency,
      double jitterCorrelation,
      Loss loss,
      double duplicate,
      Reorder reorder,
      double corrupt,
      Bandwidth bandwidth,
      boolean fifo) {

    public static final Link DEFAULT =
        new Link(
            Distributions.micros(500),
            0,
            Loss.NONE,
            0,
            Reorder.NONE,
            0,
            Bandwidth.UNLIMITED,
            /* fifo= */ false);
  }

  /**
   * Packet loss.
   *
   * @param probability the long-run loss ratio
   * @param correlation the correlation between consecutive losses, in [0, 1)
   * @param burst the mean number of consecutive losses (Gilbert-Elliott); 1 for no bursts
   */
  public record Loss(double probability, double correlation, double burst) {

    public static final Loss NONE = new Loss(0, 0, 1);
  }

  /**
   * Packet reordering: selected packets skip the latency and overtake earlier ones.
   *
   * @param gap every nth packet is eligible
   */
  public record Reorder(double probability, int gap) {

    public static final Reorder NONE = new Reorder(0, 1);
  }

  /**
   * A bandwidth limit.
   *
   * @param bitsPerSecond 0 for no limit
   * @param queueBytes the queue size above which packets are dropped
   */
  public record Bandwidth(long bitsPerSecond, long queueBytes) {

    public static final Bandwidth UNLIMITED = new Bandwidth(0, 1_500_000);

    public boolean isLimited() {
      return bitsPerSecond > 0;
    }
  }
}
