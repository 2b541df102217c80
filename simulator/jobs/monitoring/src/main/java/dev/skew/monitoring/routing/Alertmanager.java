package dev.skew.monitoring.routing;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.observe.pager.RoutingBranches;
import java.util.List;
import java.util.Optional;

/**
 * A program that routes the alerts of a server.
 *
 * @param router its one tree; empty if its configuration is missing, unread or refused
 * @param isInUse whether the server's alerts enter that tree
 */
public record Alertmanager(Part part, Optional<Router> router, Conclusion isInUse) {
  public static final Alertmanager UNKNOWN =
      new Alertmanager(
          new Part(Part.Kind.ALERTMANAGER, Origin.ASSUMED, ""),
          Optional.empty(),
          Conclusion.unknown(Doubt.NO_ROUTING));

  public Alertmanager {
    if (router.isEmpty() && isInUse.answer() == Answer.YES) {
      throw new IllegalArgumentException(
          "alerts cannot enter the missing tree of " + part.origin());
    }
  }

  public static Alertmanager of(Router router) {
    return new Alertmanager(router.part(), Optional.of(router), Conclusion.YES);
  }

  /** An Alertmanager with the operator's default configuration, which notifies nobody. */
  public static Alertmanager discarding(ConfigFile place) {
    return of(Router.ofRoot(place, "null", Conclusion.YES));
  }

  /** One whose base configuration is not in the files, for the given reason. */
  public static Alertmanager outside(ConfigFile place, Conclusion unknown) {
    return of(Router.ofRoot(place, RoutingBranches.OUTSIDE, unknown));
  }

  static Alertmanager unread(Origin place) {
    return new Alertmanager(
        new Part(Part.Kind.ALERTMANAGER, place, ""),
        Optional.empty(),
        Conclusion.unknown(Doubt.UNREAD_FILE, place.says("has a routing that could not be read")));
  }

  /** Joins branches to its base configuration. */
  public Alertmanager with(List<Branch> branches) {
    return with(branches, RoutingBranches.Order.FIRST_AND_CONTINUED);
  }

  public Alertmanager with(List<Branch> branches, RoutingBranches.Order order) {
    if (branches.isEmpty() && router.isPresent() && !router.get().hasBase()) {
      return new Alertmanager(part, Optional.empty(), router.get().isComplete());
    }
    return branches.isEmpty()
        ? this
        : new Alertmanager(part, router.map(base -> BranchJoin.of(base, branches, order)), isInUse);
  }

  Alertmanager inUseIf(Conclusion condition) {
    return new Alertmanager(part, router, isInUse.and(condition));
  }
}
