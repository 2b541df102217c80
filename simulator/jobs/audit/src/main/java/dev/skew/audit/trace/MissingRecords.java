package dev.skew.audit.trace;

import dev.skew.audit.finding.Level;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.evidence.Vocabulary;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.observe.alert.Rule;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Explains a metric that is named like a recorded one, but that no rule of a server records. */
final class MissingRecords {
  private final PrometheusServer server;
  private final NavigableMap<String, Origin> loaded;
  private final NavigableMap<String, Origin> unloaded;
  private final NavigableSet<String> unusedRecords;
  private final Vocabulary spellings;

  MissingRecords(
      PrometheusServer server, List<RuleUnit> loadedUnits, List<RuleUnit> unloadedUnits) {
    this.server = server;
    this.loaded = recordsIn(loadedUnits);
    this.unloaded = recordsIn(unloadedUnits);
    this.spellings = new Vocabulary(loaded.keySet());
    this.unusedRecords = new TreeSet<>(loaded.keySet());
    loadedUnits.stream()
        .flatMap(RuleUnit::selectors)
        .forEach(each -> unusedRecords.remove(each.metric()));
  }

  private static NavigableMap<String, Origin> recordsIn(List<RuleUnit> units) {
    NavigableMap<String, Origin> places = new TreeMap<>();
    for (RuleUnit unit : units) {
      unit.allRules().stream()
          .filter(Rule.Recording.class::isInstance)
          .forEach(each -> places.putIfAbsent(each.name(), unit.originOf(each)));
    }
    return places;
  }

  Presence explain(String metric) {
    Optional<Presence> gap =
        loaded.containsKey(metric)
            ? Optional.empty()
            : inUnloadedFile(metric).or(() -> misspelled(metric)).or(() -> besideSiblings(metric));
    return gap.orElseGet(
        () ->
            Presence.of(
                Conclusion.unknown(
                    Doubt.OUTSIDE_RECORDS,
                    server.origin().says("no rule records the selected series of " + metric))));
  }

  private boolean hasOnlyOwnRecords() {
    return !server.hasUnknownJobs() && !importsSeries(server);
  }

  /** Whether a server gets series that another may have recorded. */
  static boolean importsSeries(PrometheusServer server) {
    return !server.otherSources().isEmpty()
        || server.jobs().stream().anyMatch(job -> job.path().endsWith("/federate"));
  }

  private Optional<Presence> inUnloadedFile(String metric) {
    return Optional.ofNullable(unloaded.get(metric))
        .map(
            place ->
                missing(
                    hasOnlyOwnRecords() ? Level.ERROR : Level.WARNING,
                    "the recording rules in " + place.source() + " are not loaded",
                    "load that file on the same server",
                    place.says("records " + metric)));
  }

  private Optional<Presence> misspelled(String metric) {
    return spellings
        .correct(metric)
        .or(() -> renamedRecord(metric))
        .map(
            meant ->
                missing(
                    Level.WARNING,
                    "no rule of this server records " + metric,
                    "use the same name in both rules",
                    Objects.requireNonNull(loaded.get(meant)).says("records " + meant)));
  }

  /** Some exporters use colons too, so the name has to resemble those of the team's own rules. */
  private Optional<Presence> besideSiblings(String metric) {
    boolean isClosed = hasOnlyOwnRecords();
    String family =
        metric.substring(0, (isClosed ? metric.indexOf(':') : metric.lastIndexOf(':')) + 1);
    return Optional.ofNullable(loaded.ceilingKey(family))
        .filter(name -> name.startsWith(family))
        .map(
            sibling ->
                missing(
                    isClosed ? Level.WARNING : Level.NOTE,
                    "no rule of this server records " + metric,
                    "correct the name, or add the recording rule",
                    server.origin().says("has similar rules, such as " + sibling)));
  }

  /**
   * A recorded metric that no rule reads, and whose name differs only in its end or in a number.
   */
  private Optional<String> renamedRecord(String metric) {
    return Stream.of(unusedRecords.lower(metric), unusedRecords.higher(metric))
        .filter(Objects::nonNull)
        .filter(
            name ->
                Spellings.areNear(name, metric)
                    || name.replaceAll("\\d", "").equals(metric.replaceAll("\\d", "")))
        .findFirst();
  }

  private static Presence missing(Level level, String reason, String fix, Fact evidence) {
    return Presence.missing(
        new Presence.Gap(Presence.Cause.NOT_RECORDED, level, reason, fix), List.of(evidence));
  }
}
