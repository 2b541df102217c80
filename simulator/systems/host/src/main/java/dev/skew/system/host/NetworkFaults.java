package dev.skew.system.host;

import static dev.skew.world.fault.spi.FaultType.Layer.NETWORK;

import dev.skew.kernel.Reason;
import dev.skew.system.host.tools.HostAction;
import dev.skew.world.fault.Cause;
import dev.skew.world.fault.Direction;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.NetworkFault.Bandwidth;
import dev.skew.world.fault.NetworkFault.Corrupt;
import dev.skew.world.fault.NetworkFault.Delay;
import dev.skew.world.fault.NetworkFault.Duplicate;
import dev.skew.world.fault.NetworkFault.Heal;
import dev.skew.world.fault.NetworkFault.Loss;
import dev.skew.world.fault.NetworkFault.Partition;
import dev.skew.world.fault.NetworkFault.Reorder;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.Reach;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.Arguments;
import dev.skew.world.fault.spi.Choices;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.SearchEntry;
import dev.skew.world.fault.spi.Verb;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The {@code chaos network} commands. */
final class NetworkFaults {

  private static final Flag<Direction> DIRECTION =
      Flag.choice(
          "direction",
          Direction.values(),
          Direction.BOTH,
          "traffic to affect, as seen from the target nodes");
  private static final Flag<NodeSelector> PEERS =
      Flag.nodes("peers", NodeSelector.REST, "nodes at the other end of the affected links");
  private static final Flag<Cause> CAUSE =
      Flag.choice(
          "cause",
          Cause.values(),
          Cause.AUTO,
          "what produces it; auto is a firewall for a partition or inbound loss, otherwise a qdisc");
  private static final Flag<Boolean> CLIENTS =
      Flag.toggle("clients", "also partition the nodes from clients");
  private static final Flag<Duration> LATENCY =
      Flag.duration("latency", null, "latency added to each packet");
  private static final Flag<Duration> JITTER =
      Flag.duration("jitter", Duration.ZERO, "variation around the latency");
  private static final Flag<Double> CORRELATION =
      Flag.probability("correlation", 0.0, "correlation with the previous packet");
  private static final Flag<NetworkFault.Spread> SPREAD =
      Flag.choice(
          "distribution",
          NetworkFault.Spread.values(),
          NetworkFault.Spread.UNIFORM,
          "jitter distribution");
  private static final Flag<Double> PROBABILITY =
      Flag.probability("probability", null, "probability per packet, such as 10% or 0.1");
  private static final Flag<Double> BURST =
      Flag.number("burst", 1.0, "mean number of packets lost in a row");
  private static final Flag<Integer> GAP =
      Flag.count("gap", 1, "only every Nth packet may be reordered");
  private static final Flag<Long> RATE_LIMIT =
      Flag.bandwidth("rate", "bandwidth limit, such as 10Mbit");

  static final List<FaultType<?>> ALL =
      List.of(
          onLinks(
                  reach(FaultType.on(NETWORK, "network", "partition", Partition.class))
                      .with(CLIENTS, fault -> fault.reach().clients())
                      .make("partition nodes from their peers", args -> new Partition(reach(args)))
                      .phrase(
                          "cut the network links[ to {peers}][{clients}, also to clients]"
                              + "[, {direction} only][, in the {cause}]"))
              .causeIf(fault -> fault.cause() == Cause.FIREWALL, List.of("firewall"))
              .causeIf(fault -> fault.cause() == Cause.QDISC, List.of("qdisc"))
              .drillIf(fault -> fault.cause() == Cause.QDISC, List.of("partition", "message-loss"))
              .search(
                  SearchEntry.perRole("partition", "", "--clients").exceptAll(),
                  SearchEntry.perRole(
                          "one-way partition", "--direction outbound", "--direction inbound")
                      .exceptAll()),
          impairment(
                  FaultType.on(NETWORK, "network", "delay", Delay.class)
                      .with(LATENCY, Delay::latency)
                      .with(JITTER, Delay::jitter)
                      .with(CORRELATION, Delay::correlation)
                      .with(SPREAD, Delay::spread),
                  "add network latency",
                  args ->
                      new Delay(
                          args.get(LATENCY),
                          args.get(JITTER),
                          args.get(CORRELATION),
                          args.get(SPREAD),
                          reach(args)))
              .phrase(
                  "delay packets by {latency}[ on the links to {peers}][, with {jitter} of jitter]"
                      + "[, {direction} only][, in the {cause}]")
              .search(
                  SearchEntry.perRole(
                      "slow links",
                      "--latency 50ms",
                      "--latency 250ms",
                      "--latency 1s",
                      "--latency 3s")),
          impairment(
                  FaultType.on(NETWORK, "network", "loss", Loss.class)
                      .with(PROBABILITY, Loss::probability)
                      .with(CORRELATION, Loss::correlation)
                      .with(BURST, Loss::burst),
                  "drop packets",
                  args ->
                      new Loss(
                          args.get(PROBABILITY),
                          args.get(CORRELATION),
                          args.get(BURST),
                          reach(args)))
              .phrase(
                  "drop {probability} of the packets[ on the links to {peers}][, in bursts of {burst}]"
                      + "[, {direction} only][, in the {cause}]")
              .causeIf(fault -> fault.cause() == Cause.FIREWALL, List.of("firewall"))
              .causeIf(
                  fault -> fault.cause() == Cause.QDISC && fault.probability() == 1,
                  List.of("qdisc"))
              .drillIf(fault -> fault.probability() == 1, List.of("partition", "message-loss"))
              .search(
                  SearchEntry.perRole(
                      "packet loss",
                      "--probability 5%",
                      "--probability 25%",
                      "--probability 60%",
                      "--probability 90%")),
          impairment(
                  FaultType.on(NETWORK, "network", "duplicate", Duplicate.class)
                      .with(PROBABILITY, Duplicate::probability)
                      .with(CORRELATION, Duplicate::correlation),
                  "duplicate packets",
                  args -> new Duplicate(args.get(PROBABILITY), args.get(CORRELATION), reach(args)))
              .phrase(
                  "duplicate {probability} of the packets[ on the links to {peers}][, {direction} only]"
                      + "[, in the {cause}]"),
          impairment(
                  FaultType.on(NETWORK, "network", "reorder", Reorder.class)
                      .with(PROBABILITY, Reorder::probability)
                      .with(CORRELATION, Reorder::correlation)
                      .with(GAP, Reorder::gap),
                  "reorder packets",
                  args ->
                      new Reorder(
                          args.get(PROBABILITY), args.get(CORRELATION), args.get(GAP), reach(args)))
              .phrase(
                  "reorder {probability} of the packets[ on the links to {peers}][, {direction} only]"
                      + "[, in the {cause}]"),
          // A packet with a wrong checksum is dropped, so it looks like a loss.
          impairment(
                  FaultType.on(NETWORK, "network", "corrupt", Corrupt.class)
                      .with(PROBABILITY, Corrupt::probability)
                      .with(CORRELATION, Corrupt::correlation),
                  "corrupt packets",
                  args -> new Corrupt(args.get(PROBABILITY), args.get(CORRELATION), reach(args)))
              .phrase(
                  "corrupt {probability} of the packets[ on the links to {peers}][, {direction} only]"
                      + "[, in the {cause}]"),
          impairment(
                  FaultType.on(NETWORK, "network", "bandwidth", Bandwidth.class)
                      .with(RATE_LIMIT, Bandwidth::bitsPerSecond),
                  "limit link bandwidth",
                  args -> new Bandwidth(args.get(RATE_LIMIT), reach(args)))
              .phrase(
                  "limit the links[ to {peers}] to {rate}[, {direction} only][, in the {cause}]")
              .search(
                  SearchEntry.perRole(
                      "narrow links", "--rate 100kbit", "--rate 20kbit", "--rate 2kbit")),
          FaultType.on(NETWORK, "network", "heal", Heal.class)
              .onAllNodes()
              .atOnce()
              .makeRecord("clear the network faults on nodes")
              .apply(NetworkFaults::heal));

  private NetworkFaults() {}

  /** Completes a fault of links that applies to all nodes by default. */
  private static <F extends NetworkFault> FaultType<F> impairment(
      Verb.Builder<F> builder, String summary, Function<Arguments, F> make) {
    return onLinks(reach(builder.onAllNodes()).make(summary, make));
  }

  private static <F extends NetworkFault> Verb.Builder<F> reach(Verb.Builder<F> builder) {
    return builder
        .with(DIRECTION, fault -> fault.reach().direction())
        .with(PEERS, fault -> fault.reach().peers())
        .with(CAUSE, fault -> fault.reach().cause());
  }

  private static Reach reach(Arguments args) {
    return new Reach(args.get(DIRECTION), args.get(PEERS), args.get(CLIENTS), args.get(CAUSE));
  }

  private static <F extends NetworkFault> FaultType<F> onLinks(FaultType<F> type) {
    return type.validate((fault, scope) -> checkCause(fault))
        .preflight(
            (fault, nodes, choices) ->
                Choices.dependsOnLeader(fault.reach().peers())
                    ? Optional.empty()
                    : LinkSelection.refusal(fault, nodes, choices))
        .refuse(active -> LinkSelection.refusal(active.fault(), active.nodes(), active.choices()))
        .apply(Impairment::start);
  }

  private static Optional<Reason> checkCause(NetworkFault fault) {
    boolean drops =
        fault instanceof Partition || (fault instanceof Loss loss && loss.isIndependent());
    return fault.cause() == Cause.FIREWALL && !drops
        ? Optional.of(HostReason.NOT_A_FIREWALL_FAULT.with())
        : Optional.empty();
  }

  /** A fault that also applies to other nodes continues on those. */
  private static void heal(ActiveFault<Heal> heal) {
    for (ActiveFault<Fault> fault : heal.active(Fault.class)) {
      if (fault.fault() instanceof NetworkFault || fault.fault() instanceof HostAction.AddRule) {
        NodeFaults.repair(fault, heal);
      }
    }
  }
}
