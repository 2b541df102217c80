package dev.skew.audit.change;

import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.Stage;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.observe.pager.PagingPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells which servers, workloads and alerts of two revisions are the same. */
final class Comparison {
  private final Answers before;
  private final Answers now;
  private final Pairs<PrometheusServer> servers;
  private final Pairs<Answers.Alert> alerts;
  private final Pairs<Workloads.Workload> workloads;
  private final List<Feed> earlierFeeds;
  private final List<Feed> currentFeeds;
  private final LostDefinitions lostDefinitions;

  /** The way of an alert through one server before a change, and the way that takes its place. */
  record Passage(
      Answers.Alert earlier, Answers.Alert current, Answers.Way before, Optional<Answers.Way> now) {

    /** A loss of this alert, which depends on the lines of one stage. */
    Loss loss(Loss.Kind kind, String effect, Stage stage, List<Fact> evidence) {
      AlertName alert = current.name();
      return new Loss(
          kind,
          effect,
          alert.name(),
          List.of(alert),
          List.of(),
          evidence,
          Places.linesOf(before, stage).toList(),
          now.stream().flatMap(way -> Places.linesOf(way, stage)).toList());
    }
  }

  Comparison(Answers before, Answers now) {
    this.before = before;
    this.now = now;
    Workloads earlierWorkloads = new Workloads(before);
    Workloads currentWorkloads = new Workloads(now);
    this.workloads = earlierWorkloads.pairWith(currentWorkloads);
    this.earlierFeeds = Feed.allOf(before, earlierWorkloads);
    this.currentFeeds = Feed.allOf(now, currentWorkloads);
    this.lostDefinitions = new LostDefinitions(before, now);
    this.servers = pairServers();
    this.alerts = pairAlerts();
  }

  private Pairs<PrometheusServer> pairServers() {
    return new Pairs<>(
        before.wiring().servers(),
        now.wiring().servers(),
        List.of(
            each -> List.of(pathOf(each.origin()), containerOf(each), jobsOf(each)),
            each -> List.of(pathOf(each.origin()), containerOf(each)),
            each -> List.of(pathOf(each.origin())),
            each -> List.of(FileNames.last(each.origin().source()), jobsOf(each)),
            Comparison::jobsOf,
            each -> List.of(FileNames.last(each.origin().source()))));
  }

  private String containerOf(PrometheusServer server) {
    return server.container().map(each -> pathOf(each.origin()) + " " + each.name()).orElse("");
  }

  static List<String> jobsOf(PrometheusServer server) {
    return server.jobs().stream().map(ScrapeConfig::name).sorted().toList();
  }

  private Pairs<Answers.Alert> pairAlerts() {
    return new Pairs<>(
        before.alerts(),
        now.alerts(),
        List.of(
            each -> List.of(each.name().name(), each.expression(), severityOf(each), pathOf(each)),
            each -> List.of(each.name().name(), each.expression(), pathOf(each)),
            each -> List.of(each.name().name(), severityOf(each), pathOf(each)),
            each -> List.of(each.name().name(), each.expression()),
            each -> List.of(each.name().name(), severityOf(each)),
            each -> List.of(each.expression(), pathOf(each)),
            each -> List.of(each.name().name()),
            each -> List.of(each.expression())));
  }

  private static String severityOf(Answers.Alert alert) {
    return PagingPolicy.severityOf(alert.rule());
  }

  private String pathOf(Answers.Alert alert) {
    return pathOf(alert.name().origin());
  }

  /**
   * The path from the root, for a place of either revision. The copy can lie inside the original.
   */
  private String pathOf(Origin place) {
    String path = before.revision().pathOf(place);
    return path.equals(place.source()) ? now.revision().pathOf(place) : path;
  }

  Answers before() {
    return before;
  }

  Answers now() {
    return now;
  }

  Pairs<PrometheusServer> servers() {
    return servers;
  }

  Pairs<Answers.Alert> alerts() {
    return alerts;
  }

  Pairs<Workloads.Workload> workloads() {
    return workloads;
  }

  List<Feed> earlierFeeds() {
    return earlierFeeds;
  }

  List<Feed> currentFeeds() {
    return currentFeeds;
  }

  LostDefinitions lostDefinitions() {
    return lostDefinitions;
  }

  /** The passages of the alerts that both revisions have, and that could notify before. */
  List<Passage> passages() {
    List<Passage> passages = new ArrayList<>();
    for (Answers.Alert earlier : before.alerts()) {
      alerts
          .successorOf(earlier)
          .ifPresent(current -> passages.addAll(passagesOf(earlier, current)));
    }
    return passages;
  }

  private List<Passage> passagesOf(Answers.Alert earlier, Answers.Alert current) {
    List<Passage> passages = new ArrayList<>();
    for (Answers.Way way : earlier.ways()) {
      PrometheusServer server = way.trace().server();
      Answers.Way best = Answers.Way.best(through(server, earlier));
      boolean isFirst =
          passages.stream().noneMatch(each -> isSame(each.before.trace().server(), server));
      boolean isRetired = servers.successorOf(server).isEmpty() && hasRemainingServer(earlier);
      if (isFirst && !isRetired && best.isWired().isPossible()) {
        passages.add(new Passage(earlier, current, best, successorOf(server, earlier, current)));
      }
    }
    return passages;
  }

  private boolean hasRemainingServer(Answers.Alert earlier) {
    return earlier.ways().stream()
        .anyMatch(each -> servers.successorOf(each.trace().server()).isPresent());
  }

  /**
   * An alert can move to another server, but one that it already had does not make up for a loss.
   */
  private Optional<Answers.Way> successorOf(
      PrometheusServer server, Answers.Alert earlier, Answers.Alert current) {
    List<Answers.Way> same =
        servers.successorOf(server).map(each -> through(each, current)).orElse(List.of());
    List<PrometheusServer> known =
        earlier.ways().stream()
            .flatMap(each -> servers.successorOf(each.trace().server()).stream())
            .toList();
    List<Answers.Way> gained =
        current.ways().stream()
            .filter(way -> known.stream().noneMatch(each -> isSame(each, way.trace().server())))
            .toList();
    return Stream.of(same, gained)
        .filter(each -> !each.isEmpty())
        .findFirst()
        .map(Answers.Way::best);
  }

  private static List<Answers.Way> through(PrometheusServer server, Answers.Alert alert) {
    return alert.ways().stream().filter(each -> isSame(each.trace().server(), server)).toList();
  }

  @SuppressWarnings("ReferenceEquality") // each server is read once, and is costly to compare
  static boolean isSame(PrometheusServer first, PrometheusServer second) {
    return first == second;
  }

  /** The losses of workloads come first, since they explain those of alerts. */
  List<Loss> losses() {
    List<Passage> passages = passages();
    MutedPages mutedPages = new MutedPages();
    return Stream.of(
            new ScrapeLosses(this, passages).all().stream(),
            passages.stream()
                .flatMap(each -> new AlertLosses(this, each, mutedPages).find().stream()),
            new RoleLosses(this).all().stream(),
            new RemovedRules(this).all().stream())
        .flatMap(each -> each)
        .toList();
  }
}
