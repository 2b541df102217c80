package dev.skew.audit.check.expression;

import dev.skew.audit.trace.Ruler;
import dev.skew.audit.trace.StockExporters;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.evidence.Version;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.ruler.RemoteRuler;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.source.DefaultBuckets;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.ServerFacts;
import dev.skew.observe.promql.Expr;
import java.util.List;
import java.util.Optional;

/** Tells the rule linter what the inputs of an audit state about a server. */
final class AuditedServer implements ServerFacts {
  private final Ruler ruler;
  private final PrometheusServer server;
  private final List<Container> neighbors;
  private final ScrapeIntervals intervals;
  private final Holds normalizesBounds;
  private final StockExporters stock;

  AuditedServer(Ruler ruler, Wiring wiring) {
    this.ruler = ruler;
    this.server = ruler.server();
    this.stock = new StockExporters(server, wiring);
    this.neighbors = neighborsOf(ruler, wiring);
    this.intervals = new ScrapeIntervals(ruler);
    this.normalizesBounds = normalizationOf(server);
  }

  /** The containers on the server's platform. A repository can also hold an older deployment. */
  private static List<Container> neighborsOf(Ruler ruler, Wiring wiring) {
    PrometheusServer server = ruler.server();
    boolean isOfOperator =
        !server.jobs().isEmpty()
            && ruler.units().stream().allMatch(each -> each.form() == RuleUnit.Form.RESOURCE);
    if (server.container().isEmpty() && !isOfOperator) {
      return List.of();
    }
    boolean isInCluster =
        isOfOperator || server.container().flatMap(Container::workload).isPresent();
    return wiring.containers().stream()
        .filter(each -> each.workload().isPresent() == isInCluster)
        .toList();
  }

  /** A running server needs no inference, because its series are looked up. */
  private static Holds normalizationOf(PrometheusServer server) {
    boolean isOlder = server.version().filter(each -> !each.isAtLeast(3, 0)).isPresent();
    if (server.isRunning()
        || server.jobs().isEmpty()
        || isOlder
        || queriesVictoriaMetrics(server)) {
      return Holds.NO;
    }
    boolean isCertain =
        server.version().isPresent()
            && server.otherSources().isEmpty()
            && server.jobs().stream().noneMatch(AuditedServer::mayKeepIntegerBounds);
    return isCertain ? Holds.YES : Holds.PERHAPS;
  }

  /** Federated series have no type, so Prometheus does not recognize their buckets. */
  private static boolean mayKeepIntegerBounds(ScrapeConfig job) {
    return job.path().endsWith("/federate") || job.metricRelabeling().mayWrite("le");
  }

  private static boolean queriesVictoriaMetrics(PrometheusServer server) {
    return RemoteRuler.of(server).filter(ruler -> ruler.source().isVictoria()).isPresent();
  }

  @Override
  public boolean isVictoriaMetrics() {
    return queriesVictoriaMetrics(server);
  }

  @Override
  public long scrapeMillis() {
    return intervals.shortestMillis();
  }

  @Override
  public long scrapeMillis(Expr.MatrixSelector window) {
    return intervals.shortestMillisOf(window.vector());
  }

  @Override
  public boolean hasOnlyKnownJobs() {
    return intervals.hasAllJobs();
  }

  /** A group that states no interval is read with the default, whatever the server sets. */
  @Override
  public boolean usesIntervalOf(RuleGroup group) {
    return group.statesInterval();
  }

  @Override
  public boolean hasLeftOpenRanges() {
    return server.version().filter(each -> each.isAtLeast(3, 0)).isPresent();
  }

  @Override
  public Holds normalizesBounds() {
    return normalizesBounds;
  }

  /** A running server shows which metrics it has. */
  @Override
  public Holds hasUpgraded(String exporter, String version) {
    Version wanted = Version.parse(version, Origin.ASSUMED).orElse(null);
    if (wanted == null) {
      return Holds.PERHAPS;
    }
    List<Container> running =
        neighbors.stream()
            .filter(each -> each.program().replace('_', '-').equals(exporter.replace('_', '-')))
            .toList();
    List<Version> versions = running.stream().flatMap(each -> each.version().stream()).toList();
    if (server.isRunning()
        || versions.stream().anyMatch(each -> !each.isAtLeast(wanted.major(), wanted.minor()))) {
      return Holds.NO;
    }
    return !running.isEmpty() && running.stream().allMatch(AuditedServer::hasKnownRelease)
        ? Holds.YES
        : Holds.PERHAPS;
  }

  /** An official image without a version is the latest, but a third party's can be of any age. */
  private static boolean hasKnownRelease(Container exporter) {
    return exporter.version().isPresent()
        || (exporter.isOfficial() && !Placeholders.areIn(exporter.image()));
  }

  @Override
  public boolean isPlaceholder(String text) {
    return Placeholders.areIn(text);
  }

  @Override
  public boolean storesUnchanged(String exporter) {
    return exporter.equals("Kubernetes") && stock.hasPlainKubelet();
  }

  @Override
  public Optional<Double> topBucket(Expr.VectorSelector selector) {
    return ruler.bucketsOf(selector).map(DefaultBuckets::top);
  }
}
