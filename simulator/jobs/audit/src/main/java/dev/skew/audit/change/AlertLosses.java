package dev.skew.audit.change;

import dev.skew.audit.finding.Stage;
import dev.skew.audit.trace.RoutedAlert;
import dev.skew.audit.trace.Trace;
import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.routing.Integration;
import dev.skew.monitoring.routing.Router;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.promql.Durations;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out whether an alert gets a worse answer at some stage, or loses its pager. */
record AlertLosses(Comparison comparison, Comparison.Passage passage, MutedPages mutedPages) {
  private static final long HOUR_MILLIS = 3_600_000;
  private static final long DAY_MILLIS = 24 * HOUR_MILLIS;
  private static final int MUCH_LONGER = 10;

  /** These doubts say that Skew cannot read something, and not that it is missing. */
  private static final List<Doubt> UNREADABLE =
      List.of(
          Doubt.UNREAD_FILE,
          Doubt.UNRENDERED_CHART,
          Doubt.TEMPLATED_VALUE,
          Doubt.UNINTERPRETED_KEY,
          Doubt.OTHER_RULER);

  static boolean isUnreadable(Conclusion conclusion) {
    return conclusion.doubt().filter(UNREADABLE::contains).isPresent();
  }

  Optional<Loss> find() {
    if (passage.now().isEmpty()) {
      return Optional.of(
          passage.loss(
              Loss.Kind.REGRESSION,
              "takes " + Loss.ALERTS + " from one of the servers",
              Stage.LOAD,
              List.of()));
    }
    Answers.Way now = passage.now().get();
    return Stream.of(Stage.values())
        .filter(stage -> now.at(stage).answer().compareTo(passage.before().at(stage).answer()) < 0)
        .findFirst()
        .map(stage -> worseAt(stage, now.at(stage)))
        .or(() -> lostReceiver(now.trace()))
        .or(() -> mutedPages.find(passage, now))
        .or(() -> withSameAnswers(now));
  }

  /** The worst loss that the answers do not show, because they rest on assumptions. */
  private Optional<Loss> withSameAnswers(Answers.Way now) {
    return Stream.of(
            new LostObjects(comparison, passage).find(),
            comparison.lostDefinitions().find(passage),
            new ReplacedMetrics(comparison, passage, now).find(),
            new ComposeProfiles(comparison, passage, now).find(),
            new InvertedCondition(passage).find(),
            longerWait(now.trace()))
        .flatMap(Optional::stream)
        .min(Comparator.comparing(Loss::kind));
  }

  private Optional<Loss> longerWait(Trace now) {
    long before = passage.before().trace().rule().forMillis();
    long wait = now.rule().forMillis();
    if (wait < HOUR_MILLIS
        || wait / MUCH_LONGER < before
        || !PagingPolicy.isUrgent(PagingPolicy.severityOf(now.rule()))) {
      return Optional.empty();
    }
    String effect =
        "makes %s of urgent severity wait %s instead of %s"
            .formatted(Loss.ALERTS, Durations.format(wait), Durations.format(before));
    Loss.Kind kind = wait < DAY_MILLIS ? Loss.Kind.DELAY : Loss.Kind.REGRESSION;
    return Optional.of(passage.loss(kind, effect, Stage.MATCH, List.of()));
  }

  /** Whether a job that the change gives a service discovery may find the same targets. */
  private boolean gainsDiscovery() {
    return passage.now().stream()
        .flatMap(way -> way.trace().server().jobs().stream())
        .anyMatch(job -> new Discovery(job).isNewTo(passage.before().trace().server()));
  }

  private Loss worseAt(Stage stage, Conclusion now) {
    List<Fact> evidence = now.evidence().stream().filter(each -> !each.isAssumed()).toList();
    boolean mayHaveOtherSource =
        now.doubt().filter(each -> each != Doubt.SUSPECTED_DEFECT).isPresent()
            && stage == Stage.SCRAPE
            && (!passage.earlier().metrics().containsAll(passage.current().metrics())
                || gainsDiscovery());
    boolean isUndecided =
        mayHaveOtherSource
            || (stage == Stage.SCRAPE && new NewJobSuspicion(comparison, passage).explainsDoubt())
            || (isUnreadable(now) && passage.before().isWired() != Answer.YES);
    String effect =
        now.doubt()
            .filter(each -> each != Doubt.SUSPECTED_DEFECT)
            .map(doubt -> "makes %s unknown, because %s".formatted(Loss.ALERTS, doubt.reason()))
            .orElse(
                (now.isPossible() ? "may keep " : "keeps ")
                    + Loss.ALERTS
                    + " from "
                    + goalOf(stage));
    return passage.loss(
        isUndecided ? Loss.Kind.UNDECIDED : Loss.Kind.REGRESSION, effect, stage, evidence);
  }

  private static String goalOf(Stage stage) {
    return switch (stage) {
      case LOAD -> "being loaded";
      case SCRAPE -> "getting series";
      case MATCH -> "firing";
      case DELIVER -> "reaching a receiver";
    };
  }

  private Optional<Loss> lostReceiver(Trace now) {
    List<RoutedAlert> routed = RoutedAlert.of(now).toList();
    if (routed.isEmpty()) {
      return Optional.empty();
    }
    Router router = routed.get(0).router();
    List<String> reached = now.delivery().receivers();
    for (RoutedAlert earlier : RoutedAlert.of(passage.before().trace()).toList()) {
      List<Router.Match> certain =
          earlier.matches().stream().filter(Router.Match::isCertain).toList();
      for (String receiver : earlier.pagersOf(certain)) {
        Optional<String> effect = effectOn(receiver, earlier.router(), router, reached);
        if (effect.isPresent()) {
          Fact route =
              router
                  .originOf(routed.get(0).matches().get(0).route())
                  .says(
                      "the route now leads to "
                          + (reached.isEmpty() ? "no one" : Listing.of(reached, 3)));
          return Optional.of(
              passage.loss(Loss.Kind.REGRESSION, effect.get(), Stage.DELIVER, List.of(route)));
        }
      }
    }
    return Optional.empty();
  }

  /** A receiver may be renamed or replaced, as long as a pager stays a pager. */
  private static Optional<String> effectOn(
      String receiver, Router before, Router now, List<String> reached) {
    boolean losesPager =
        PagingPolicy.isPager(before.routing(), receiver)
            && reached.stream().noneMatch(each -> PagingPolicy.isPager(now.routing(), each));
    if (reached.contains(receiver)) {
      List<String> earlier = integrationsOf(before, receiver);
      List<String> current = integrationsOf(now, receiver);
      boolean losesOne =
          !PagingPolicy.isPager(now.routing(), receiver)
              && earlier.containsAll(current)
              && !current.containsAll(earlier);
      return Optional.of(
              "takes an integration of the receiver \"%s\" from %s"
                  .formatted(receiver, Loss.ALERTS))
          .filter(any -> losesPager || losesOne);
    }
    boolean isReplaced =
        !now.routing().receivers().containsKey(receiver)
            && reached.stream()
                .anyMatch(
                    each ->
                        !before.routing().receivers().containsKey(each)
                            || integrationsOf(now, each)
                                .containsAll(integrationsOf(before, receiver)));
    return Optional.of(
            "keeps %s from reaching the receiver \"%s\"".formatted(Loss.ALERTS, receiver))
        .filter(any -> losesPager || !isReplaced);
  }

  private static List<String> integrationsOf(Router router, String receiver) {
    return router.integrationsOf(receiver).stream().map(Integration::list).toList();
  }
}
