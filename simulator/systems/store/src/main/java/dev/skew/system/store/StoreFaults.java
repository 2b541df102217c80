package dev.skew.system.store;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.Mitigation.StoreTimeout;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.NodeSelector.Named;
import dev.skew.world.fault.QuarantineAct;
import dev.skew.world.fault.Refusal;
import dev.skew.world.fault.RunbookAct.Merge;
import dev.skew.world.fault.SelectorText;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.Choices;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The operator actions of the quorum store. */
final class StoreFaults {

  private static final Flag<NodeSelector> NODE =
      new Flag<>(
          "node",
          "NODE",
          StoreFaults::parseSingleNode,
          NodeSelector::toString,
          null,
          "store node, such as store-1");
  private static final Pattern KEY_PATTERN = Pattern.compile("[a-zA-Z0-9._:-]{1,128}");
  private static final Flag<String> KEY_FLAG =
      new Flag<>("key", "KEY", StoreFaults::key, text -> text, "", "merge only this key");

  static final List<FaultType<?>> ALL =
      List.of(
          FaultType.of("node", "quarantine", QuarantineAct.class)
              .on(NODE)
              .atOnce()
              .with(Flag.toggle("lift", "release the node from quarantine"), QuarantineAct::isLift)
              .with(
                  Flag.toggle("force", "proceed even if some keys lose their replica quorum"),
                  QuarantineAct::isForced)
              .makeRecord("quarantine a store node by majority vote, so that peers ignore it")
              .phrase("quarantine a store node[{force} by force]")
              .phraseIf("--lift", "lift the quarantine of a store node[{force} by force]")
              .select(StoreFaults::selectQuarantined)
              .refuse(StoreFaults::refuseVote)
              .apply(active -> vote(active, active.fault(), active::answer))
              .answered(),
          NodeRemoval.TYPE,
          FaultType.of("store", "merge", Merge.class)
              .withoutNodes()
              .atOnce()
              .with(Flag.name("keyspace", "merge only keys in this keyspace"), Merge::keyspace)
              .with(KEY_FLAG, Merge::key)
              .with(keep(), Merge::keep)
              .makeRecord("resolve conflicts by merging siblings")
              .phrase("merge the siblings[ of the key {key}][ in {keyspace}][, keeping {keep}]")
              .validate(
                  (merge, scope) ->
                      Refusal.ifUnknown(
                          "keyspace", merge.keyspace(), StoreSystem.keyspaceNames(scope)))
              .requiring((merge, nodes, choices) -> SiblingMerge.lack(merge, choices.scope()))
              .refuse(SiblingMerge::refusal)
              .referringTo(Merge::keep, StoreReason.UNKNOWN_MERGE_POLICY)
              .apply(SiblingMerge::apply),
          FaultType.of("store", "timeout", StoreTimeout.class)
              .withoutNodes()
              .with(
                  Flag.number("factor", null, "timeout multiplier, at least 1"),
                  StoreTimeout::factor)
              .makeRecord("increase the time that coordinators wait for replicas")
              .phrase("multiply the timeouts of coordinators by {factor}")
              .select((fault, selector, choices) -> choices.of(selector))
              .preflight((fault, nodes, choices) -> requireStore(choices.scope()))
              .reconcile(ActiveFault::updateMitigations));

  private StoreFaults() {}

  private static NodeSelector parseSingleNode(String text) {
    NodeSelector selector = SelectorText.read(text);
    boolean plain = selector.role() == null && selector.region() == null;
    if (plain && selector.amount() instanceof Named named && named.names().size() == 1) {
      return selector;
    }
    throw new IllegalArgumentException("must be the name of one store node, got " + text);
  }

  private static Flag<String> keep() {
    Flag<String> name =
        Flag.name("keep", "value to keep: newest, union, longest, highest-writer, or a node name");
    return new Flag<>(name.name(), "WHICH", name.read(), name.write(), "newest", name.help());
  }

  private static String key(String text) {
    if (!KEY_PATTERN.matcher(text).matches()) {
      throw new IllegalArgumentException("must be a key such as carts:7, got " + text);
    }
    return text;
  }

  private static Optional<Reason> requireStore(FaultScope scope) {
    return scope.withRole(StoreSystem.ROLE).isEmpty()
        ? Optional.of(StoreReason.NO_STORE.with())
        : Optional.empty();
  }

  private static List<NodeId> selectQuarantined(
      QuarantineAct action, NodeSelector selector, Choices choices) {
    return choices.ofRole(
        StoreSystem.ROLE,
        selector,
        StoreReason.NO_STORES_TO_QUARANTINE,
        StoreReason.CANNOT_QUARANTINE);
  }

  static Optional<Reason> refuseVote(ActiveFault<?> active) {
    NodeId node = active.nodes().get(0);
    if (active.get(StoreDeployment.class).plan().ring().isRemoved(node)) {
      return Optional.of(StoreReason.REMOVED.with(node));
    }
    return coordinator(active).isPresent()
        ? Optional.empty()
        : Optional.of(StoreReason.NO_STORE_UP.with());
  }

  static void vote(ActiveFault<?> active, QuarantineAct action, ActiveFault.Answer answer) {
    NodeId node = active.nodes().get(0);
    StoreReason done =
        action.isLift() ? StoreReason.QUARANTINE_LIFTED : StoreReason.QUARANTINE_STARTED;
    active
        .get(Cluster.class)
        .console()
        .ask(
            coordinator(active).orElseThrow(),
            id -> new QuarantineRequest(id, node, action.isLift(), action.isForced()),
            done.with(node),
            answer);
  }

  /** The first other member that can put the quarantine to a vote. */
  private static Optional<NodeId> coordinator(ActiveFault<?> active) {
    StoreObservation store = active.get(StoreDeployment.class).store();
    return store.members().stream()
        .filter(member -> !active.nodes().contains(member) && store.node(member) != null)
        .filter(member -> !store.isQuarantined(member))
        .findFirst();
  }
}
