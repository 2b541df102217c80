package dev.skew.audit.trace;

import dev.skew.audit.finding.AlertName;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.routing.Alertmanager;
import dev.skew.monitoring.ruler.RemoteRuler;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.observe.alert.Rule;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Follows each alert through the servers that may load it. */
public final class Tracer {
  /** Evaluates the rules that no server of the inputs loads. */
  private static final PrometheusServer NO_SERVER =
      new PrometheusServer(
          Origin.ASSUMED,
          unit -> Optional.empty(),
          List.of(),
          /* hasUnknownJobs= */ true,
          List.of(),
          PrometheusServer.Alerting.UNKNOWN,
          Optional.empty(),
          Optional.empty());

  private final Wiring wiring;
  private final List<PlacedUnit> units;
  private final ServerKnowledge knowledge;
  private final Deliveries deliveries = new Deliveries();

  // None of the maps is iterated.
  private final IdentityHashMap<PrometheusServer, Ruler> rulers = new IdentityHashMap<>();
  private final IdentityHashMap<PrometheusServer, List<Alertmanager>> notified =
      new IdentityHashMap<>();
  private int traceCount;

  /** The sender differs from the loader only for rules that no server loads. */
  private record Way(
      PlacedUnit.Loader loader, PlacedUnit.Loader sender, Alertmanager alertmanager) {}

  public Tracer(Wiring wiring, List<PlacedUnit> units, ServerKnowledge knowledge) {
    this.wiring = wiring;
    this.units = units;
    this.knowledge = knowledge;
  }

  public List<TracedAlert> alerts() {
    List<TracedAlert> all = new ArrayList<>();
    for (PlacedUnit placed : units) {
      List<AlertName> names = placed.alertNames();
      List<List<Trace>> ways = waysOf(placed).map(way -> follow(names, way)).toList();
      for (int i = 0; i < names.size(); i++) {
        int position = i;
        all.add(
            new TracedAlert(
                names.get(i),
                onOwnDataSource(ways.stream().map(each -> each.get(position)).toList())));
      }
    }
    return all;
  }

  /** Grafana is one server for each data source, and all of them load the whole file. */
  private static List<Trace> onOwnDataSource(List<Trace> ways) {
    List<Trace> own =
        ways.stream()
            .filter(
                way ->
                    RemoteRuler.of(way.server())
                        .map(ruler -> ruler.evaluates(way.rule()))
                        .orElse(true))
            .toList();
    return own.isEmpty() ? ways : own;
  }

  private static List<PlacedUnit.Loader> loadersOf(PlacedUnit placed) {
    return placed.loaders().isEmpty()
        ? List.of(new PlacedUnit.Loader(NO_SERVER, placed.unit(), placed.isLoaded()))
        : placed.loaders();
  }

  private Stream<Way> waysOf(PlacedUnit placed) {
    List<Way> ways = new ArrayList<>();
    for (PlacedUnit.Loader loader : loadersOf(placed)) {
      for (PlacedUnit.Loader sender : sendersOf(placed, loader)) {
        alertmanagersOf(sender).forEach(each -> ways.add(new Way(loader, sender, each)));
      }
    }
    return ways.stream();
  }

  /** Rules that are not loaded would get the labels of the servers for which they are meant. */
  private List<PlacedUnit.Loader> sendersOf(PlacedUnit placed, PlacedUnit.Loader loader) {
    if (!placed.isLeftOut() || placed.isLoaded().isPossible()) {
      return List.of(loader);
    }
    List<PlacedUnit.Loader> meant =
        wiring.servers().stream()
            .filter(each -> each.rules().loads(placed.unit()).isPresent())
            .map(each -> new PlacedUnit.Loader(each, placed.unit(), placed.isLoaded()))
            .toList();
    return meant.isEmpty()
        ? List.of(loader)
        : FileNames.nearest(
            placed.unit().file().origin().source(), meant, each -> each.server().origin().source());
  }

  /** The traces of all alerts of a unit. */
  private List<Trace> follow(List<AlertName> names, Way way) {
    List<Rule.Alerting> rules = way.loader().unit().alerts();
    return IntStream.range(0, rules.size())
        .mapToObj(i -> trace(names.get(i), rules.get(i), way))
        .toList();
  }

  private List<Alertmanager> alertmanagersOf(PlacedUnit.Loader loader) {
    if (!loader.isBy(NO_SERVER)) {
      return notified.computeIfAbsent(loader.server(), knowledge::alertmanagersOf);
    }
    return loader.unit().form() == RuleUnit.Form.FOREIGN
        ? List.of(Alertmanager.UNKNOWN)
        : wiring.alertmanagers().near(loader.unit().file().origin().source());
  }

  private Trace trace(AlertName name, Rule.Alerting rule, Way way) {
    PlacedUnit.Loader loader = way.loader();
    PlacedUnit.Loader sender = way.sender();
    Ruler ruler = rulers.computeIfAbsent(loader.server(), any -> rulerOf(loader));
    List<PartialLabels> labels =
        rulers.computeIfAbsent(sender.server(), any -> rulerOf(sender)).labels().ofAlert(rule);
    return new Trace(
        name,
        new Part(Part.Kind.ALERT, name.origin(), String.valueOf(traceCount++)),
        rule,
        loader.unit(),
        ruler,
        loader.isLoaded().and(knowledge.rulesOf(loader.server()).loads(loader.unit(), rule)),
        throughDataSource(ruler.presenceOf(rule.expression()), loader.server()),
        sender.isBy(NO_SERVER)
            ? deliveries.route(labels, way.alertmanager())
            : deliveries.send(labels, sender.server(), way.alertmanager()));
  }

  private static Presence throughDataSource(Presence series, PrometheusServer server) {
    if (!(server.rules() instanceof RemoteRuler ruler)) {
      return series;
    }
    Reliance servers =
        Reliance.any(ruler.dataSources().stream().map(each -> Reliance.on(each.part())).toList());
    Reliance address =
        ruler.source().endpoint().map(each -> Reliance.on(each.part())).orElse(Reliance.NONE);
    return series.relyingOn(Reliance.all(List.of(series.reliance(), servers, address)));
  }

  private Ruler rulerOf(PlacedUnit.Loader loader) {
    PrometheusServer server = loader.server();
    List<PrometheusServer> sources =
        RemoteRuler.of(server).map(RemoteRuler::dataSources).orElse(List.of());
    List<RuleUnit> loaded =
        units.stream()
            .flatMap(each -> loadersOf(each).stream())
            .filter(each -> each.isBy(server) || sources.stream().anyMatch(each::isBy))
            .map(PlacedUnit.Loader::unit)
            .toList();
    List<RuleUnit> unloaded =
        units.stream().filter(each -> !each.isLoaded().isPossible()).map(PlacedUnit::unit).toList();
    return new Ruler(
        server,
        loader.isBy(NO_SERVER) ? SeriesLookup.WITHOUT_SERVER : knowledge.seriesOf(server),
        loaded,
        unloaded,
        hasAllRules(server));
  }

  private boolean hasAllRules(PrometheusServer server) {
    return ScrapedSeries.hasAllRuleFiles(server, wiring)
        && wiring.units().stream().noneMatch(ScrapedSeries::hasUnreadRules);
  }
}
