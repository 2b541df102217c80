package dev.skew.setup.draft;

import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Products;
import dev.skew.rehearse.init.Setting;
import dev.skew.rehearse.init.SourceLine;
import dev.skew.setup.question.Weights;
import java.util.List;

/** Asks about the addresses that name no callee, unless corrections have supplied those callees. */
final class UnknownCallees {
  private static final String UNKNOWN =
      "Left out, because the inputs do not say what is behind these addresses";

  private UnknownCallees() {}

  /** Asks the questions about one node, whose calls must be complete. */
  static void ask(Node caller, Notes notes) {
    askAboutUpstreams(caller, notes);
    askAboutAddresses(caller, notes);
    if (caller.role() == Node.Role.APPLICATION && !caller.isAuxiliary() && !hasDatabase(caller)) {
      caller.component.settings().stream()
          .filter(UnaddressedStores::isMissingSet)
          .forEach(each -> askAboutMissingSet(caller, each.value(), notes));
    }
  }

  private static void askAboutUpstreams(Node caller, Notes notes) {
    List<String> upstreams =
        caller.settings.stream()
            .filter(each -> each.origin() == Setting.Origin.UPSTREAM && each.value().isEmpty())
            .map(each -> each.source().map(SourceLine::text).orElse(caller.ownName))
            .distinct()
            .toList();
    if (caller.hasAddedCalleeForEach(upstreams)) {
      return;
    }
    notes.ask(
        Weights.UNKNOWN_UPSTREAM,
        "Left out, because the inputs lack the variables in these upstreams",
        "--set %s:NAME=required".formatted(caller.ownName),
        upstreams.toArray(String[]::new));
  }

  private static void askAboutAddresses(Node caller, Notes notes) {
    for (String variable : caller.unansweredAddresses()) {
      notes.ask(
          Weights.UNKNOWN_ADDRESS,
          UNKNOWN,
          remedy(caller, "NAME"),
          variable + " of " + caller.ownName);
    }
  }

  private static boolean hasDatabase(Node caller) {
    return caller.calls().stream()
        .anyMatch(
            call -> Pools.isPooled(call.to.name) || (call.isSettled() && call.to.isDatabase()));
  }

  private static void askAboutMissingSet(Node caller, String name, Notes notes) {
    String usualDatabase = Products.byName("database").orElseThrow().system();
    notes.ask(
        Weights.MISSING_VARIABLES,
        "These sets of variables are not among the inputs, and can name a database",
        "--set db=%s --set %s:db=required".formatted(usualDatabase, caller.ownName),
        Decisions.missingDatabase(caller, usualDatabase),
        name);
  }

  static void askAboutHost(Node caller, String host, String name, Notes notes) {
    notes.ask(
        Weights.UNKNOWN_ADDRESS,
        UNKNOWN,
        remedy(caller, name),
        Decisions.unknownHost(caller, name),
        host + " of " + caller.ownName);
  }

  private static String remedy(Node caller, String name) {
    return "--set %s=external --set %s:%1$s=required".formatted(name, caller.ownName);
  }
}
