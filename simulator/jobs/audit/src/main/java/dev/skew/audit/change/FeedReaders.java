package dev.skew.audit.change;

import dev.skew.audit.trace.Reliance;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.ruler.RemoteRuler;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import java.util.List;
import java.util.function.Predicate;

/** Finds the alerts that read the series of a feed, among those that both revisions have. */
final class FeedReaders {
  private final List<Reader> readers;
  private final List<Feed> addedFeeds;

  /** An alert of both revisions, with the jobs and targets that supply it in each. */
  record Reader(Comparison.Passage passage, Supply before, Supply now) {

    static Reader of(Comparison.Passage passage) {
      return new Reader(
          passage,
          Supply.of(passage.before().trace().series().reliance()),
          Supply.of(
              passage.now().map(way -> way.trace().series().reliance()).orElse(Reliance.NONE)));
    }

    boolean usesServerOf(Feed feed) {
      PrometheusServer server = passage.before().trace().server();
      return RemoteRuler.of(server).isPresent() || Comparison.isSame(server, feed.server());
    }

    /** Whether it is like {@code up == 0}, which is written for no particular job. */
    boolean watchesAnyTarget() {
      return ExprTrees.walk(passage.earlier().rule().expression(), VectorSelector.class)
          .allMatch(
              each ->
                  ScrapeConfig.isOfScrape(each.metric())
                      && each.matchers().stream()
                          .noneMatch(
                              matcher -> matcher.name().equals("job") && !matcher.isNegated()));
    }

    /** A rule that now selects other series may have given up a job on purpose. */
    boolean selectsTheSame() {
      return selectorsOf(passage.earlier()).equals(selectorsOf(passage.current()));
    }

    private static List<String> selectorsOf(Answers.Alert alert) {
      return ExprTrees.walk(alert.rule().expression(), VectorSelector.class)
          .map(PromqlEngine::format)
          .toList();
    }
  }

  FeedReaders(Comparison comparison, List<Comparison.Passage> passages, List<Feed> addedFeeds) {
    this.addedFeeds = addedFeeds;
    // An alert that has left its server has not lost a job, and is a loss of its own.
    this.readers =
        passages.stream()
            .filter(each -> each.now().isPresent())
            .filter(each -> !new NewJobSuspicion(comparison, each).explainsDoubt())
            .map(Reader::of)
            .filter(Reader::selectsTheSame)
            .toList();
  }

  /** The readers that lose a feed, and for which the change adds no other. */
  List<Reader> deprivedOf(Feed feed, Predicate<Reader> losesFeed) {
    List<Reader> losing =
        readers.stream().filter(each -> each.usesServerOf(feed) && losesFeed.test(each)).toList();
    if (losing.isEmpty()) {
      return losing;
    }
    List<Feed> added =
        addedFeeds.stream()
            .filter(each -> each.works().answer() == Answer.YES)
            .filter(
                each ->
                    !each.job().name().equals(feed.job().name())
                        || (feed.isDiscovered() && each.workload().isPresent()))
            .toList();
    return losing.stream()
        .filter(reader -> added.stream().noneMatch(each -> each.isAmong(reader.now.meant())))
        .toList();
  }

  /** The readers that were wired, and are written for the job of a feed. */
  List<Reader> wiredThrough(Feed feed) {
    return readers.stream()
        .filter(each -> each.usesServerOf(feed) && feed.isAmong(each.before.meant()))
        .filter(each -> each.passage.before().isWired() == Answer.YES && !each.watchesAnyTarget())
        .toList();
  }
}
