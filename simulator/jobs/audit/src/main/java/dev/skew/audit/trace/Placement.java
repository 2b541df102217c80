package dev.skew.audit.trace;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.prometheus.RulePatterns;
import dev.skew.monitoring.prometheus.StandIns;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Mount;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.observe.alert.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds out which servers load each unit of rules. */
public record Placement(Wiring wiring, List<PrometheusServer> servers) {
  private static final Fact DEPLOYED_OTHERWISE =
      Origin.ASSUMED.says("a configuration that no container runs is deployed in another way");

  public List<PlacedUnit> place(List<RuleUnit> units) {
    List<PlacedUnit> candidates = units.stream().map(this::findServers).toList();
    Set<String> loadedNames =
        candidates.stream()
            .filter(each -> each.isLoaded().isPossible())
            .flatMap(each -> each.unit().allRules().stream())
            .map(Rule::name)
            .collect(Collectors.toSet());
    return candidates.stream()
        .map(each -> each.isLeftOut() ? withOtherLoaders(each, loadedNames) : each)
        .toList();
  }

  private PlacedUnit findServers(RuleUnit stated) {
    RuleUnit unit = StandIns.complete(stated);
    List<Fact> assumptions = new ArrayList<>(stated.file().assumptions());
    if (!unit.file().equals(stated.file()) && stated.file().isTemplate()) {
      assumptions.add(StandIns.ASSUMPTION);
    }
    List<PlacedUnit.Loader> asked = new ArrayList<>();
    for (PrometheusServer server : servers) {
      server
          .rules()
          .loads(unit)
          .ifPresent(
              isLoaded ->
                  asked.add(
                      new PlacedUnit.Loader(
                          server,
                          server.rules().asLoaded(unit),
                          isLoaded.and(isStarted(server, unit).because(assumptions)))));
    }
    if (asked.isEmpty()) {
      return new PlacedUnit(unit, withoutServer(unit), List.of(), /* isLeftOut= */ false);
    }
    List<PlacedUnit.Loader> possible =
        asked.stream().filter(each -> each.isLoaded().isPossible()).toList();
    return new PlacedUnit(
        unit,
        Conclusion.any(asked.stream().map(PlacedUnit.Loader::isLoaded).toList()),
        unit.form() == RuleUnit.Form.FILE ? likeliest(unit, possible) : possible,
        possible.isEmpty());
  }

  private Conclusion withoutServer(RuleUnit unit) {
    if (unit.resource().filter(each -> each.kind().equals("VMRule")).isPresent()) {
      return Conclusion.unknown(
          Doubt.NO_SERVER, unit.file().origin().says("is a VMRule, and no file has a VMAlert"));
    }
    if (unit.form() == RuleUnit.Form.FOREIGN) {
      return Conclusion.unknown(Doubt.OTHER_RULER);
    }
    if (isForLocalChart(unit)) {
      return Conclusion.unknown(Doubt.UNRENDERED_CHART);
    }
    if (unit.form() != RuleUnit.Form.FILE) {
      return Conclusion.unknown(Doubt.NO_SERVER);
    }
    return new OtherLoaders(wiring, servers)
        .unreadConfiguration(unit)
        .map(fact -> Conclusion.unknown(Doubt.UNREAD_FILE, fact))
        .orElse(Conclusion.unknown(Doubt.NO_SERVER));
  }

  /** Whether the rules lie in a chart with unread templates for monitoring, or in its values. */
  private boolean isForLocalChart(RuleUnit unit) {
    String file = unit.file().origin().source();
    return wiring.unread().stream()
        .filter(
            each ->
                each.subjects().contains(Subject.RULES)
                    || each.subjects().contains(Subject.PROMETHEUS))
        .flatMap(each -> FileNames.chartOf(each.origin().source()).stream())
        .distinct()
        .filter(wiring.repository()::exists)
        .anyMatch(chart -> file.startsWith(FileNames.directory(chart)) || isValuesOf(chart, file));
  }

  private boolean isValuesOf(String chart, String file) {
    return wiring.repository().releases().stream()
        .filter(each -> each.chart().equals(chart))
        .flatMap(each -> each.layers().stream())
        .anyMatch(each -> each.origin().source().equals(file));
  }

  /** A name of a file or a ConfigMap can recur in each environment, and then means the nearest. */
  private static List<PlacedUnit.Loader> likeliest(
      RuleUnit unit, List<PlacedUnit.Loader> possible) {
    List<PlacedUnit.Loader> proven =
        possible.stream().filter(each -> RulePatterns.isProven(each.isLoaded())).toList();
    if (!proven.isEmpty() && !Mount.isEmbedded(unit.file().id())) {
      return proven;
    }
    List<PlacedUnit.Loader> near =
        FileNames.nearest(
            unit.file().origin().source(), possible, each -> each.server().origin().source());
    List<PlacedUnit.Loader> presumed =
        near.stream().filter(each -> each.isLoaded().answer() == Answer.YES).toList();
    return presumed.isEmpty() ? near : presumed;
  }

  /** A configuration can be a leftover if the rules seem meant for one that a container runs. */
  private Conclusion isStarted(PrometheusServer server, RuleUnit unit) {
    if (!(server.rules() instanceof RulePatterns patterns)) {
      return Conclusion.YES;
    }
    Conclusion isStarted = Conclusion.YES.because(patterns.config().assumptions());
    if (server.container().isPresent()
        || servers.stream().allMatch(each -> each.container().isEmpty())) {
      return isStarted;
    }
    return servers.stream().anyMatch(each -> isMeantFor(each, unit, server))
        ? Conclusion.unknown(
            Doubt.UNPLACED_FILE,
            server
                .origin()
                .says("loads the file, but no container is known to run this configuration"))
        : isStarted.because(List.of(DEPLOYED_OTHERWISE));
  }

  /**
   * Whether the container of a server mounts the rules, or names them and is no farther than a
   * rival.
   */
  private static boolean isMeantFor(
      PrometheusServer server, RuleUnit unit, PrometheusServer rival) {
    if (server.container().isEmpty() || !(server.rules() instanceof RulePatterns patterns)) {
      return false;
    }
    String id = unit.file().id();
    String file = unit.file().origin().source();
    boolean isAsNear =
        FileNames.sharedDepth(file, server.origin().source())
            >= FileNames.sharedDepth(file, rival.origin().source());
    return !patterns.pathsOf(id).isEmpty() || (isAsNear && patterns.fitsNameOf(id));
  }

  private PlacedUnit withOtherLoaders(PlacedUnit placed, Set<String> loadedNames) {
    RuleUnit unit = placed.unit();
    OtherLoaders others = new OtherLoaders(wiring, servers);
    Optional<Fact> otherRuler = others.mounting(unit);
    if (otherRuler.isPresent()) {
      return new PlacedUnit(
          unit, Conclusion.unknown(Doubt.OTHER_RULER, otherRuler.get()), List.of(), false);
    }
    Optional<Fact> doubt =
        unit.allRules().stream().map(Rule::name).allMatch(loadedNames::contains)
            ? Optional.of(
                unit.file()
                    .origin()
                    .says("may be a copy: other files have rules of the same names"))
            : others.suspectedFor(unit);
    return doubt
        .map(
            fact ->
                Conclusion.unknown(Doubt.UNPLACED_FILE, fact).because(placed.isLoaded().evidence()))
        .map(isLoaded -> new PlacedUnit(unit, isLoaded, List.of(), /* isLeftOut= */ true))
        .orElse(placed);
  }
}
