package dev.skew.system.pekko.fault;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.pekko.cluster.LocalOrder;
import dev.skew.system.pekko.cluster.PekkoDeployment;
import dev.skew.system.pekko.cluster.PekkoServer;
import dev.skew.system.pekko.fault.MemberAction.Down;
import dev.skew.system.pekko.fault.MemberAction.Leave;
import dev.skew.system.pekko.settings.PekkoSettings;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;

/** The commands {@code chaos pekko down} and {@code chaos pekko leave}. */
public final class MemberCommands {

  private static final Flag<String> VIA =
      Flag.name("via", "node that receives the request, if not the member itself");

  public static final List<FaultType<?>> ALL =
      List.of(
          declare("down", Down.class, "mark members as down (Pekko Management's operation Down)")
              .phrase("mark the member as down[, through {via}]")
              .apply(MemberCommands::down),
          declare(
                  "leave",
                  Leave.class,
                  "let members leave gracefully (Pekko Management's operation Leave)")
              .phrase("let the member leave its cluster[, through {via}]")
              .apply(MemberCommands::leave));

  private MemberCommands() {}

  private static <F extends MemberAction> FaultType<F> declare(
      String name, Class<F> type, String summary) {
    return FaultType.of(PekkoSettings.ROLE, name, type)
        .atOnce()
        .with(VIA, MemberAction::via)
        .makeRecord(summary)
        .select((action, selector, choices) -> choices.ofRole(PekkoSettings.ROLE, selector))
        .validate(MemberCommands::checkReceiverName)
        .refuse(
            active ->
                active.nodes().stream()
                    .flatMap(member -> refusal(active, member).stream())
                    .findFirst())
        .planned();
  }

  private static Optional<Reason> checkReceiverName(MemberAction action, FaultScope scope) {
    List<String> names =
        scope.withRole(PekkoSettings.ROLE).stream().map(each -> each.id().name()).toList();
    boolean isUnknown =
        !action.via().isEmpty() && !names.isEmpty() && !names.contains(action.via());
    return isUnknown
        ? Optional.of(PekkoReason.UNKNOWN_PEKKO_NODE.with(action.via(), String.join(", ", names)))
        : Optional.empty();
  }

  private static Optional<Reason> refusal(
      ActiveFault<? extends MemberAction> active, NodeId member) {
    NodeId receiver = receiverOf(active, member);
    PekkoServer server = active.get(PekkoDeployment.class).running(receiver).orElse(null);
    if (server == null) {
      return Optional.of(PekkoReason.PEKKO_NODE_SILENT.with(receiver));
    }
    if (!server.hasCluster()) {
      return Optional.of(PekkoReason.NO_PEKKO_CLUSTER.with(receiver));
    }
    return server.membership().members().stream()
            .anyMatch(each -> each.node().equals(member.name()))
        ? Optional.empty()
        : Optional.of(PekkoReason.UNKNOWN_PEKKO_MEMBER.with(receiver, member));
  }

  private static void down(ActiveFault<Down> active) {
    PekkoDeployment deployment = active.get(PekkoDeployment.class);
    for (NodeId member : active.nodes()) {
      NodeId receiver = receiverOf(active, member);
      deployment
          .running(receiver)
          .ifPresent(server -> deployment.downings().onDown(member, server.membership()));
      active
          .get(Cluster.class)
          .deliverLocally(receiver, new LocalOrder("down", program -> program.down(member.name())));
    }
  }

  private static void leave(ActiveFault<Leave> active) {
    for (NodeId member : active.nodes()) {
      active
          .get(Cluster.class)
          .deliverLocally(
              receiverOf(active, member),
              new LocalOrder("leave", program -> program.leave(member.name())));
    }
  }

  private static NodeId receiverOf(ActiveFault<? extends MemberAction> active, NodeId member) {
    return active.get(PekkoDeployment.class).members().stream()
        .filter(node -> node.name().equals(active.fault().via()))
        .findFirst()
        .orElse(member);
  }
}
