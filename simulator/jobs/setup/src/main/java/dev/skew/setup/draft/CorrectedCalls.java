package dev.skew.setup.draft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies the corrections of calls, each as soon as drafting has added both of its ends. */
final class CorrectedCalls {

  private final Nodes nodes;
  private final List<Corrections.Call> open;

  CorrectedCalls(Corrections corrections, Nodes nodes) {
    this.nodes = nodes;
    this.open = new ArrayList<>(corrections.calls());
  }

  /**
   * Applies those that it can.
   *
   * @param canAdd false once the graph has been ordered
   */
  void apply(boolean canAdd) {
    open.removeIf(
        each ->
            nodes
                .find(each.from())
                .flatMap(
                    from ->
                        nodes
                            .find(each.to())
                            .filter(to -> to != from && apply(from, to, each.use(), canAdd)))
                .isPresent());
  }

  /** The subjects of those that fit nothing. */
  List<String> unused() {
    return open.stream().map(each -> each.from() + ":" + each.to()).toList();
  }

  private static boolean apply(Node from, Node to, String use, boolean canAdd) {
    boolean isNone = use.equals(Corrections.NONE);
    boolean isIngress = from.role == Node.Role.INGRESS;
    if (canAdd && from.carriesMessages() && to.role == Node.Role.APPLICATION) {
      if (isNone) {
        from.excluded.add(to);
      } else {
        to.subscriptions.add(from);
      }
      return true;
    }
    if ((from.role != Node.Role.APPLICATION && !isIngress)
        || (!canAdd && !from.calls(to))
        || (isIngress
            && (isNone
                ? from.calls.size() == 1
                : to.role != Node.Role.APPLICATION || use.equals(Corrections.OPTIONAL)))) {
      return false;
    }
    if (isNone) {
      from.excluded.add(to);
      from.calls.removeIf(each -> each.to == to);
      return true;
    }
    Optional<Node.Call> old = from.calls.stream().filter(each -> each.to == to).findFirst();
    Node.Call call = from.call(to, Node.Basis.CORRECTION, "corrected");
    old.ifPresent(each -> call.paths.putAll(each.paths));
    old.filter(
            each -> !use.endsWith("%") && (each.isMeasured() || use.equals(Corrections.OPTIONAL)))
        .ifPresent(each -> call.take(each, 1));
    call.hasShare = use.endsWith("%");
    if (call.hasShare) {
      call.share = Double.parseDouble(use.replace("%", "")) / 100;
      call.isOptional = old.map(each -> each.isOptional).orElse(call.isOptional);
    } else {
      call.isOptional = use.equals(Corrections.OPTIONAL);
      call.share = call.isOptional ? call.share : 1;
    }
    return true;
  }
}
