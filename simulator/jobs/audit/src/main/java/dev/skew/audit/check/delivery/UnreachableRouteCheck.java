package dev.skew.audit.check.delivery;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.trace.RoutedAlert;
import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.observe.pager.Route;
import dev.skew.observe.promql.Quotes;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.List;

/** Reports the routes that no label set can take. */
record UnreachableRouteCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    List<AuditFinding> findings = new ArrayList<>();
    for (RoutedTree tree : RoutedTree.allOf(inspection).toList()) {
      tree.reachability().blocked().forEach(each -> findings.add(blocked(tree, each)));
      for (Reachability.Child child : tree.reachability().reachable()) {
        child.route().matchers().stream()
            .filter(UnreachableRouteCheck::looksLikeRegex)
            .forEach(each -> findings.add(wrongOperator(tree, child, each)));
      }
    }
    return findings;
  }

  private AuditFinding blocked(RoutedTree tree, Reachability.Blocked blocked) {
    Route route = blocked.child().route();
    List<LabelMatcher> needed = blocked.child().needed();
    Origin place = tree.router().originOf(route);
    String message = "no alert can take the route to " + Quotes.quote(route.receiver());
    if (blocked.shadow().isPresent()) {
      // A route without matchers to its parent's receiver is a fallback, which is meant for no
      // particular alert.
      boolean isFallback =
          route.matchers().isEmpty()
              && route.receiver().equals(blocked.child().parent().receiver());
      return info.warning(
              place, message, "move the route before that one, or set continue: true there")
          .because(
              tree.router()
                  .originOf(blocked.shadow().get())
                  .says("this earlier route takes all of its alerts"))
          .affecting(isFallback ? List.of() : missing(tree, route, needed));
    }
    return info.warning(
            place, message, "list the values in one regular expression, or move the route")
        .because(place.says("no alert satisfies " + Listing.of(needed, 6)))
        .affecting(
            route.matchers().stream()
                .flatMap(each -> missing(tree, route, preferring(each, needed)).stream())
                .toList());
  }

  private static boolean looksLikeRegex(LabelMatcher matcher) {
    return matcher.kind() == LabelMatcher.Kind.EQUAL
        && matcher.value().matches(".*(\\w\\|\\w|\\.[*+]).*")
        && !Placeholders.areIn(matcher.value());
  }

  private AuditFinding wrongOperator(
      RoutedTree tree, Reachability.Child child, LabelMatcher matcher) {
    AuditFinding finding =
        info.warning(
            tree.router().originOf(child.route()),
            matcher + " compares a regular expression as plain text",
            "use =~ or match_re");
    try {
      LabelMatcher meant =
          LabelMatcher.of(LabelMatcher.Kind.MATCH, matcher.name(), matcher.value());
      return finding.affecting(missing(tree, child.route(), preferring(meant, child.needed())));
    } catch (IllegalArgumentException e) {
      return finding; // an invalid expression would match no alert either
    }
  }

  /** Replaces all matchers of one label. */
  private static List<LabelMatcher> preferring(LabelMatcher matcher, List<LabelMatcher> all) {
    return all.stream().map(each -> each.name().equals(matcher.name()) ? matcher : each).toList();
  }

  private static List<AlertName> missing(
      RoutedTree tree, Route route, List<LabelMatcher> matchers) {
    return tree.missing(route, matchers).stream().map(RoutedAlert::name).toList();
  }
}
