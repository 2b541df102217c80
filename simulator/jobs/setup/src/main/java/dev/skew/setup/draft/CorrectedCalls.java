package dev.skew.setup.draft;

import dev.skew.rehearse.init.Notes;
import dev.skew.setup.draft.Corrections.Use;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies the corrections of calls, each as soon as drafting has added both of its ends. */
final class CorrectedCalls {

  static final String ONLY_ROUTES =
      "the routes of an ingress lead to applications, and are required, none or a share";

  private final Nodes nodes;
  private final Corrections corrections;
  private final List<Corrections.Call> open;

  CorrectedCalls(Corrections corrections, Nodes nodes) {
    this.nodes = nodes;
    this.corrections = corrections;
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
    AnsweredSettings.applyTo(nodes, corrections);
  }

  /** Asks about the corrections that had no effect, unless what they say is true anyway. */
  void askAboutUnused(DraftGraph graph, Notes notes) {
    for (Corrections.Call each : open) {
      String subject = each.from() + ":" + each.to();
      Optional<String> obstacle = obstacleOf(each);
      if (obstacle.isEmpty()) {
        Decisions.askAboutUnused(subject, graph, notes);
      } else if (each.use() != Use.NONE) {
        Decisions.askAboutInapplicable(subject, obstacle.get(), notes);
      }
    }
  }

  /** Why there is no such call; empty if one of its names is unknown. */
  private Optional<String> obstacleOf(Corrections.Call correction) {
    return Stream.of(correction.from(), correction.to())
        .filter(nodes::isLeftOut)
        .findFirst()
        .map(Decisions::isLeftOut)
        .or(
            () ->
                nodes
                    .find(correction.from())
                    .flatMap(from -> nodes.find(correction.to()).map(to -> obstacle(from, to))));
  }

  private static String obstacle(Node from, Node to) {
    if (from == to) {
      return "both are names of " + from.ownName;
    }
    return switch (from.role()) {
      case INGRESS -> ONLY_ROUTES;
      case APPLICATION ->
          "%s is a part of a broker; state the call to that broker".formatted(to.ownName);
      default ->
          "%s makes no calls; if it is a service of yours, add %1$s=application"
              .formatted(from.ownName);
    };
  }

  private Optional<Edge> resolve(Corrections.Call correction) {
    Optional<Node> from = nodes.find(correction.from());
    Optional<Node> to = nodes.find(correction.to());
    if (from.isEmpty() || to.isEmpty() || from.equals(to)) {
      return Optional.empty();
    }
    return Optional.of(new Edge(from.get(), to.get(), correction));
  }

  /** A correction with its nodes. */
  private record Edge(Node from, Node to, Corrections.Call stated) {

    /** Returns false unless the edge leads from a broker to an application. */
    boolean correctSubscription() {
      if (!from.carriesMessages() || to.role() != Node.Role.APPLICATION) {
        return false;
      }
      if (stated.use() == Use.NONE) {
        from.exclude(to);
      } else {
        from.allow(to);
        to.subscriptions.add(from);
        to.deliveries.put(from, Call.corrected(to, stated.citation()));
      }
      return true;
    }

    /** Returns false if a scenario cannot express the correction. */
    boolean correctCall() {
      if (from.role() != Node.Role.APPLICATION && !isValidRoute()) {
        return false;
      }
      if (stated.use() == Use.NONE) {
        to.hasLostCaller |= from.calls(to);
        from.exclude(to);
      } else {
        replaceCall();
      }
      return true;
    }

    /** The routes of an ingress lead to applications, and are never optional. */
    private boolean isValidRoute() {
      return from.role() == Node.Role.INGRESS
          && (stated.use() == Use.NONE
              || (stated.use() != Use.OPTIONAL && to.role() == Node.Role.APPLICATION));
    }

    /** The new call keeps what the correction does not contradict. */
    private void replaceCall() {
      Optional<Call> old = from.callTo(to);
      from.allow(to);
      Call call = Call.corrected(to, stated.citation());
      from.replaceCall(call);
      if (old.filter(each -> !Call.Basis.ADDRESS.isStrongerThan(each.basis)).isEmpty()) {
        from.addedCallees.add(to);
      }
      old.ifPresent(each -> call.paths.putAll(each.paths));
      if (stated.use() == Use.SHARE) {
        old.ifPresent(each -> call.isOptional = each.isOptional);
        call.share = stated.share().orElseThrow();
        call.isShareStated = true;
      } else {
        old.ifPresent(call::copyUseOf);
        call.isOptional = stated.use() == Use.OPTIONAL;
      }
    }
  }
}
