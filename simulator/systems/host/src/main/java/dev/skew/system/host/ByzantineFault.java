package dev.skew.system.host;

import dev.skew.kernel.text.Keyword;
import dev.skew.world.fault.FaultTargets;
import dev.skew.world.fault.NodeFault.Lie;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.NodeSelector.Count;
import dev.skew.world.fault.Untruth;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.ByzantineSystem;
import dev.skew.world.fault.spi.Choices;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** {@code chaos node lie}, for the systems that implement {@link ByzantineSystem}. */
final class ByzantineFault {

  /** All behaviors that store nodes support. */
  static final Set<Untruth> ALL =
      Collections.unmodifiableSet(EnumSet.complementOf(EnumSet.of(Untruth.VOTE)));

  /** The command-line keyword for all store behaviors. */
  private static final String ALL_KEYWORD = "all";

  private static final Flag<Double> PROBABILITY =
      Flag.probability(
          "probability", null, "probability per eligible response, such as 10% or 0.1");

  static final FaultType<Lie> TYPE =
      FaultType.of("node", "lie", Lie.class)
          .onNodes(
              NodeSelector.of(new Count(1)),
              "target store nodes, or consensus members with --what vote")
          .with(PROBABILITY, Lie::probability)
          .with(flag(), Lie::what)
          .makeRecord("make nodes send false responses to peers (Byzantine fault)")
          .phrase("send false responses to peers, {probability} of the time[, of the kind {what}]")
          .select(ByzantineFault::select)
          .reconcile(ByzantineFault::reconcile);

  private ByzantineFault() {}

  private static List<NodeId> select(Lie lie, NodeSelector selector, Choices choices) {
    return Plugins.of(ByzantineSystem.class).stream()
        .filter(system -> system.supports(lie.what()))
        .findFirst()
        .orElseThrow()
        .selectByzantine(selector, choices);
  }

  /** Overlapping faults have independent probabilities, and share their behaviors. */
  private static void reconcile(ActiveFault<Lie> active) {
    for (NodeId node : active.nodes()) {
      double honestProbability = 1;
      Set<Untruth> behaviors = EnumSet.noneOf(Untruth.class);
      for (Lie lie : active.activeOn(node, Lie.class)) {
        honestProbability *= 1 - lie.probability();
        behaviors.addAll(lie.what());
      }
      active.targets().lie(node, new FaultTargets.Dishonesty(1 - honestProbability, behaviors));
    }
  }

  private static Flag<Set<Untruth>> flag() {
    String kinds = labels(EnumSet.allOf(Untruth.class), "|");
    return new Flag<>(
        "what",
        kinds + "|" + ALL_KEYWORD,
        ByzantineFault::read,
        ByzantineFault::write,
        ALL,
        "comma-separated behaviors. Store nodes: wrong values, stale values"
            + " presented as new, wrong row hashes, or all three. Consensus members:"
            + " double votes");
  }

  private static Set<Untruth> read(String text) {
    if (text.equals(ALL_KEYWORD)) {
      return ALL;
    }
    Set<Untruth> kinds = EnumSet.noneOf(Untruth.class);
    for (String word : text.split(",", -1)) {
      Optional<Untruth> found = Keyword.find(Untruth.values(), word);
      if (found.isEmpty()) {
        throw new IllegalArgumentException(
            "must be a comma-separated list of %s, or %s, got %s"
                .formatted(labels(EnumSet.allOf(Untruth.class), ", "), ALL_KEYWORD, text));
      }
      kinds.add(found.get());
    }
    return Collections.unmodifiableSet(kinds);
  }

  private static String write(Set<Untruth> kinds) {
    return kinds.equals(ALL) ? ALL_KEYWORD : labels(kinds, ",");
  }

  private static String labels(Set<Untruth> kinds, String separator) {
    return Arrays.stream(Untruth.values())
        .filter(kinds::contains)
        .map(Untruth::label)
        .collect(Collectors.joining(separator));
  }
}
