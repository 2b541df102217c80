package dev.skew.audit.trace;

import dev.skew.audit.finding.Level;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Version;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.scrape.ExporterCatalog;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.monitoring.scrape.TargetPrograms;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the metrics that the stock exporter at each of their targets does not serve. */
final class ExportedMetrics {
  private static final Fact KEEPS_FLAGS =
      Origin.ASSUMED.says("an exporter runs with the flags that these files give it");

  private final Wiring wiring;
  private final Scrapes scrapes;
  private final PrometheusServer server;
  private final Installations installations;
  private final Map<String, Boolean> mentioned = new HashMap<>(); // never iterated

  /** A metric, and the installations of its exporter that a selector reads. */
  private record Supply(
      String metric, ExporterCatalog catalog, Sources sources, List<Installation> all) {
    String title() {
      return catalog.exporter().title();
    }

    /** The way of adding metrics, if one of the installations may use it. */
    Optional<ExporterCatalog.Additions> additions() {
      return catalog
          .additions()
          .filter(way -> all.stream().anyMatch(each -> each.mayHave(way.setting())));
    }
  }

  ExportedMetrics(PrometheusServer server, Wiring wiring, Scrapes scrapes) {
    this.server = server;
    this.wiring = wiring;
    this.scrapes = scrapes;
    this.installations = new Installations(wiring);
  }

  /** Returns empty if one of the targets may have the metric. */
  Optional<Presence> check(VectorSelector selector, Sources best) {
    String metric = selector.metric();
    // The kubelet is named like cAdvisor, but serves the metrics of containers at another path.
    List<Scrape> serving =
        best.scrapes().stream()
            .filter(each -> each.program().role() != TargetPrograms.Role.KUBELET)
            .toList();
    return ExporterCatalog.about(metric)
        .filter(any -> !serving.isEmpty())
        .filter(catalog -> serving.stream().allMatch(each -> runs(catalog.exporter(), each)))
        .map(
            catalog ->
                supplyOf(
                    metric,
                    catalog,
                    new Sources(best.request(), best.fit(), serving, best.labels())))
        .flatMap(
            supply ->
                withoutName(supply)
                    .or(() -> withoutCollector(supply))
                    .or(() -> withoutSystemBus(supply))
                    .or(() -> withoutValue(supply, selector))
                    .filter(any -> supply.additions().isEmpty() || !isDefinedByTeam(supply)));
  }

  private static boolean runs(KnownExporter exporter, Scrape scrape) {
    return scrape.program().exporter().isPresent()
        ? scrape.program().exporter().get().equals(exporter)
            && (scrape.isBlackboxProbe() || !scrape.job().path().endsWith("/probe"))
        : !scrape.program().isOtherService() && scrape.target().hasPortOf(exporter);
  }

  private Supply supplyOf(String metric, ExporterCatalog catalog, Sources best) {
    return new Supply(
        metric,
        catalog,
        best,
        best.scrapes().stream()
            .flatMap(each -> installations.at(each.target(), catalog).stream())
            .distinct()
            .toList());
  }

  private Optional<Presence> withoutName(Supply supply) {
    ExporterCatalog catalog = supply.catalog;
    Version first = catalog.firstRelease();
    boolean isAnyOlder =
        versionsOf(supply).anyMatch(each -> !each.isAtLeast(first.major(), first.minor()));
    if (!catalog.decides(supply.metric) || isAnyOlder) {
      return Optional.empty();
    }
    Optional<ExporterCatalog.Lifetime> lifetime = catalog.lifetimeOf(supply.metric);
    if (lifetime.isEmpty()) {
      return Optional.of(
          unexported(supply, supply.title() + " has no metric " + supply.metric, fixOf(supply)));
    }
    return versionsOf(supply).count() == supply.all.size()
        ? outsideReleases(supply, lifetime.get())
        : Optional.empty();
  }

  private Optional<Presence> outsideReleases(Supply supply, ExporterCatalog.Lifetime lifetime) {
    Version running = versionsOf(supply).findFirst().orElseThrow();
    String reason = "%s %s has no metric %s".formatted(supply.title(), running, supply.metric);
    if (versionsOf(supply).allMatch(lifetime::beginsAfter)) {
      return Optional.of(
          unexported(
              supply,
              reason,
              "upgrade it to %s or later".formatted(lifetime.since().orElseThrow())));
    }
    return versionsOf(supply).allMatch(lifetime::endsBy)
        ? Optional.of(
            unexported(
                supply,
                reason + ", which was removed in " + lifetime.removed().orElseThrow(),
                fixOf(supply)))
        : Optional.empty();
  }

  private static Stream<Version> versionsOf(Supply supply) {
    return supply.all.stream().flatMap(each -> each.version().stream());
  }

  private String fixOf(Supply supply) {
    if (isDefinedByTeam(supply)) {
      ExporterCatalog.Additions way = supply.catalog.additions().orElseThrow();
      return "start it with --%s, without which it ignores the file that defines this metric"
          .formatted(way.flag());
    }
    Version release = versionsOf(supply).findFirst().orElse(supply.catalog.lastRelease());
    return MetricNames.nearest(supply.metric, supply.catalog.namesIn(release))
            .map(name -> "write " + name + ", if that is meant")
            .orElse("use one of the metrics that it exports")
        + supply.catalog.additions().map(way -> ", or add it with " + way.title()).orElse("");
  }

  private Presence unexported(Supply supply, String reason, String fix) {
    Scrape first = supply.sources.scrapes().get(0);
    Version last = supply.catalog.lastRelease();
    boolean isAnyNewer =
        versionsOf(supply).anyMatch(each -> each.isAtLeast(last.major(), last.minor() + 1));
    Level level = levelOf(supply);
    List<Fact> evidence = new ArrayList<>();
    evidence.add(first.target().origin().says("the job " + first.job().name() + " scrapes it"));
    versionsOf(supply).forEach(each -> evidence.add(each.origin().says("runs version " + each)));
    evidence.add(MissingTargets.NO_OTHER_JOB);
    return Presence.missing(
        new Presence.Gap(
            Presence.Cause.NOT_EXPORTED,
            level == Level.ERROR && isAnyNewer ? Level.WARNING : level,
            reason,
            fix),
        evidence);
  }

  /** The more likely it is that something else supplies the metric, the lower is the level. */
  private Level levelOf(Supply supply) {
    SeriesRequest request = supply.sources.request();
    boolean mayBeOfOtherProgram =
        request.exporter().isEmpty()
            && request.onJob().isEmpty()
            && (server.hasUnknownJobs() || (supply.catalog.isShared() && hasApplication()));
    if (mayBeOfOtherProgram
        || !server.otherSources().isEmpty()
        || (supply.catalog.isShared() && supply.all.stream().anyMatch(Installation::isFork))
        || supply.additions().filter(ExporterCatalog.Additions::areUsual).isPresent()) {
      return Level.NOTE;
    }
    if (scrapes.select(request.matchers(), /* isOfScrape= */ false).stream()
        .anyMatch(each -> each.program().isRelay())) {
      return request.exporter().isPresent() ? Level.WARNING : Level.NOTE;
    }
    return supply.additions().isPresent() ? Level.WARNING : Level.ERROR;
  }

  private boolean hasApplication() {
    return scrapes.all().stream()
        .anyMatch(each -> each.program().role() == TargetPrograms.Role.APPLICATION);
  }

  private Optional<Presence> withoutCollector(Supply supply) {
    return supply
        .catalog
        .collectorOf(supply.metric)
        .filter(collector -> supply.all.stream().allMatch(each -> isOff(collector, each)))
        .filter(any -> server.otherSources().isEmpty())
        .filter(any -> supply.additions().filter(ExporterCatalog.Additions::areUsual).isEmpty())
        .map(collector -> uncollected(supply, collector));
  }

  private Optional<Presence> withoutSystemBus(Supply supply) {
    if (!supply.metric.startsWith("node_systemd_")
        || !server.otherSources().isEmpty()
        || !supply.all.stream().allMatch(Installation::lacksSystemBus)) {
      return Optional.empty();
    }
    return Optional.of(
        Presence.missing(
            new Presence.Gap(
                Presence.Cause.DROPPED_METRIC,
                Level.WARNING,
                "the collector systemd of node_exporter cannot reach systemd from its container",
                "mount /var/run/dbus/system_bus_socket at the same path"),
            supply.all.stream()
                .map(each -> each.origin().says("mounts no socket of D-Bus"))
                .toList()));
  }

  /** A target, relabeling or another source can give the series any value. */
  private Optional<Presence> withoutValue(Supply supply, VectorSelector selector) {
    ExportedLabels labels = new ExportedLabels(supply.catalog, supply.all);
    return selector.matchers().stream()
        .filter(any -> server.otherSources().isEmpty())
        .filter(
            matcher ->
                supply.sources.scrapes().stream().noneMatch(each -> maySet(matcher.name(), each)))
        .flatMap(matcher -> labels.check(supply.metric, matcher).stream())
        .findFirst();
  }

  private static boolean maySet(String label, Scrape scrape) {
    return scrape.job().metricRelabeling().mayWrite(label)
        || scrape.target().labels().names().contains(label);
  }

  private static boolean isOff(ExporterCatalog.Collector collector, Installation installation) {
    return installation.settings().filter(collector::isOffWith).isPresent();
  }

  private Presence uncollected(Supply supply, ExporterCatalog.Collector collector) {
    List<Fact> evidence = new ArrayList<>();
    supply.all.forEach(each -> evidence.add(each.origin().says("runs without it")));
    evidence.add(KEEPS_FLAGS);
    // A file that was not applied, such as a template or an override, may turn it on.
    boolean isFlagElsewhere = mentions("--" + Pattern.quote(collector.flag()) + "(?![\\w.-])");
    return Presence.missing(
        new Presence.Gap(
            Presence.Cause.DROPPED_METRIC,
            isFlagElsewhere ? Level.NOTE : Level.ERROR,
            "the collector %s of %s is off".formatted(collector.name(), supply.title()),
            "start it with --" + collector.flag()),
        evidence);
  }

  private boolean isDefinedByTeam(Supply supply) {
    return supply.catalog.additions().isPresent() && isInScriptOrQuery(supply.metric);
  }

  /** A script writes the whole name; the name of a query and of a column add up to it. */
  private boolean isInScriptOrQuery(String metric) {
    if (mentions("(HELP|TYPE|echo|printf?)\\W+(-\\w\\W+)?" + metric + "\\b")) {
      return true;
    }
    for (int cut = metric.lastIndexOf('_'); cut > 0; cut = metric.lastIndexOf('_', cut - 1)) {
      if (mentions("^\\s*\"?" + metric.substring(0, cut) + "\"?:")
          && mentions("- *" + metric.substring(cut + 1) + "\"?:")) {
        return true;
      }
    }
    return false;
  }

  private boolean mentions(String pattern) {
    return mentioned.computeIfAbsent(
        pattern, key -> wiring.repository().mentions(Pattern.compile(key)));
  }
}
