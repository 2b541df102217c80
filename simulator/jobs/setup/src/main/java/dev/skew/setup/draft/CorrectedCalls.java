package dev.skew.setup.draft;

import dev.skew.setup.draft.Corrections.Use;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** Applies the corrections of calls, each as soon as drafting has added both of its ends. */
final class CorrectedCalls {

  private final Nodes nodes;
  private final List<Corrections.Call> open;

  CorrectedCalls(Corrections corrections, Nodes nodes) {
    this.nodes = nodes;
    this.open = new ArrayList<>(corrections.calls());
  }

  /** Applies the corrections whose ends exist, which can add calls and subscriptions. */
  void apply() {
    open.removeIf(
        each ->
            resolve(each)
                .map(edge -> edge.correctSubscription() || edge.correctCall())
                .orElse(false));
  }

  /** Only changes or removes calls. Once cycles have been broken, a new call could close one. */
  void applyToExistingCalls() {
    open.removeIf(
        each ->
            resolve(each)
                .map(edge -> edge.from.calls(edge.to) && edge.correctCall())
                .orElse(false));
  }

  /** The subjects of the corrections that fit nothing. */
  List<String> unused() {
    return open.stream().map(each -> each.from() + ":" + each.to()).toList();
  }

  private Optional<Edge> resolve(Corrections.Call correction) {
    Optional<Node> from = nodes.find(correction.from());
    Optional<Node> to = nodes.find(correction.to());
    if (from.isEmpty() || to.isEmpty() || from.equals(to)) {
      return Optional.empty();
    }
    return Optional.of(
        new Edge(
            from.get(), to.get(), correction.use(), correction.share(), correction.citation()));
  }

  /** A correction with its nodes. */
  private record Edge(Node from, Node to, Use use, OptionalDouble share, Citation citation) {

    /** Returns false unless the edge leads from a broker to an application. */
    boolean correctSubscription() {
      if (!from.carriesMessages() || to.role() != Node.Role.APPLICATION) {
        return false;
      }
      if (use == Use.NONE) {
        from.exclude(to);
      } else {
        from.allow(to);
        to.subscriptions.add(from);
        to.deliveries.put(from, Call.corrected(to, citation));
      }
      return true;
    }

    /** Returns false if a scenario cannot express the correction. */
    boolean correctCall() {
      if (from.role() != Node.Role.APPLICATION && !isValidRoute()) {
        return false;
      }
      if (use == Use.NONE) {
        to.hasLostCaller |= from.calls(to);
        from.exclude(to);
      } else {
        replaceCall();
      }
      return true;
    }

    /**
     * An ingress keeps at least one route. Its routes lead to applications, and are never optional.
     */
    private boolean isValidRoute() {
      return from.role() == Node.Role.INGRESS
          && switch (use) {
            case NONE -> from.calls().size() != 1;
            case OPTIONAL -> false;
            case REQUIRED, SHARE -> to.role() == Node.Role.APPLICATION;
          };
    }

    /** The new call keeps what the correction does not contradict. */
    private void replaceCall() {
      Optional<Call> old = from.callTo(to);
      from.allow(to);
      Call call = Call.corrected(to, citation);
      from.replaceCall(call);
      old.ifPresent(each -> call.paths.putAll(each.paths));
      switch (use) {
        case REQUIRED -> {
          old.filter(Call::isMeasured).ifPresent(call::copyUseOf);
          call.isOptional = false;
          call.share = 1;
        }
        case OPTIONAL -> {
          old.ifPresent(call::copyUseOf);
          call.isOptional = true;
        }
        case SHARE -> {
          old.ifPresent(each -> call.isOptional = each.isOptional);
          call.share = share.orElseThrow();
        }
        case NONE -> throw new IllegalStateException("a removed call is not replaced");
      }
      call.isShareStated = use == Use.SHARE;
    }
  }
}
