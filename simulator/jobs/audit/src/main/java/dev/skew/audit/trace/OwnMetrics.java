package dev.skew.audit.trace;

import dev.skew.audit.finding.Level;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.scrape.Address;
import dev.skew.monitoring.scrape.MetricFamily;
import dev.skew.monitoring.scrape.TargetPrograms;
import dev.skew.monitoring.source.DefaultBuckets;
import dev.skew.monitoring.source.MetricLibrary;
import dev.skew.monitoring.source.SourceCode;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Doubts that a team's application exports a metric which its source code does not name. */
final class OwnMetrics {
  private static final Fact NAMED_IN_CODE =
      Origin.ASSUMED.says(
          "the source code in these files names all metrics that have its own prefix");

  private final Wiring wiring;
  private final SourceCode code;
  private final ServedDefinitions served;

  /** The families of which the code names a metric that a rule reads. Null until it is needed. */
  private @Nullable Set<String> defined;

  OwnMetrics(Wiring wiring, SourceCode code, ServedDefinitions served) {
    this.wiring = wiring;
    this.code = code;
    this.served = served;
  }

  /**
   * Whether the code gives a metric of its own the prefix of a common program, such as {@code
   * redis_}.
   */
  boolean borrowsName(String metric) {
    return !code.lacksClient() && code.names(metric);
  }

  /**
   * A dependency can define the metric, or the code can compute its name, so most gaps are notes.
   */
  Optional<Presence> check(String metric, Sources best) {
    SeriesRequest request = best.request();
    if (metric.isEmpty()
        || request.isOfScrape()
        || request.family().author() == MetricFamily.Author.COMMON_PROGRAM
        || !code.exists()
        || best.scrapes().stream().anyMatch(this::isBuiltElsewhere)) {
      return Optional.empty();
    }
    if (code.lacksClient()) {
      return withoutClient(best.scrapes());
    }
    if (code.mayDefine(metric) || isInSettings(metric, request)) {
      return Optional.empty();
    }
    Fact unnamed = best.scrapes().get(0).job().origin().says("no source file has " + metric);
    boolean isOwn = best.scrapes().stream().anyMatch(this::runsOwnCode);
    if (request.family().author() == MetricFamily.Author.LIBRARY) {
      return MetricLibrary.of(metric)
          .filter(library -> isOwn && !code.uses(library))
          .map(
              library ->
                  suspicion("the application does not seem to use " + library.needs(), unnamed));
    }
    boolean isOwnFamily = isDefined(request.family());
    String reason = "the source code does not name a metric that the rule reads";
    if (isOwnFamily
        && best.scrapes().stream().allMatch(this::runsOwnCode)
        && !code.hasFragmentOf(metric)) {
      return Optional.of(missing(Level.ERROR, reason, List.of(unnamed, NAMED_IN_CODE)));
    }
    return isOwn || (isOwnFamily && best.scrapes().stream().noneMatch(Scrape::isPresumed))
        ? Optional.of(suspicion(reason, unnamed))
        : Optional.empty();
  }

  private boolean isInSettings(String metric, SeriesRequest request) {
    return served.of(metric, request.matchers()).stream().anyMatch(each -> !each.isGeneral());
  }

  private Optional<Presence> withoutClient(List<Scrape> scrapes) {
    if (scrapes.stream().anyMatch(each -> builtFromSource(each).isEmpty())) {
      return Optional.empty();
    }
    Container built = builtFromSource(scrapes.get(0)).orElseThrow();
    return Optional.of(
        suspicion(
            "the source code uses no library for metrics",
            built.origin().says("builds " + built.name() + " from it")));
  }

  /** Whether every source of a histogram is built from code that keeps a library's buckets. */
  boolean keeps(DefaultBuckets buckets, Sources best) {
    return best.areFound()
        && best.scrapes().stream()
            .allMatch(
                scrape ->
                    builtFromSource(scrape)
                        .flatMap(Container::buildContext)
                        .filter(directory -> code.keeps(buckets, directory))
                        .isPresent());
  }

  /** Compose can build from a neighboring checkout, a submodule or a URL. */
  private boolean isBuiltElsewhere(Scrape scrape) {
    return builtFromSource(scrape)
        .flatMap(Container::buildContext)
        .filter(directory -> !wiring.repository().exists(directory) && !code.existsIn(directory))
        .isPresent();
  }

  /** A team also runs its code on the host of Docker, or as an image that its pipeline builds. */
  private boolean runsOwnCode(Scrape scrape) {
    return scrape.program().role() == TargetPrograms.Role.APPLICATION
        && (builtFromSource(scrape).isPresent()
            || scrape
                .target()
                .address()
                .map(Address::host)
                .filter(host -> host.equals("host.docker.internal") || code.hasDirectory(host))
                .isPresent());
  }

  private boolean isDefined(MetricFamily family) {
    if (defined == null) {
      defined =
          wiring.units().stream()
              .flatMap(RuleUnit::selectors)
              .map(VectorSelector::metric)
              .filter(code::names)
              .map(each -> MetricFamily.of(each).prefix())
              .collect(Collectors.toCollection(TreeSet::new));
    }
    return defined.contains(family.prefix());
  }

  private Optional<Container> builtFromSource(Scrape scrape) {
    return wiring.hosts().of(scrape.target()).stream()
        .filter(each -> each.hasSetting("build"))
        .findFirst();
  }

  private static Presence suspicion(String reason, Fact evidence) {
    return missing(Level.NOTE, reason, List.of(evidence));
  }

  private static Presence missing(Level level, String reason, List<Fact> evidence) {
    return Presence.missing(
        new Presence.Gap(
            Presence.Cause.NOT_IN_CODE,
            level,
            reason,
            "compare the name with what the application exports"),
        evidence);
  }
}
