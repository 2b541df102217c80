package dev.skew.audit.trace;

import dev.skew.audit.finding.Level;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.operator.OperatorSelection;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.scrape.Address;
import dev.skew.monitoring.scrape.MetricFamily;
import dev.skew.monitoring.scrape.Target;
import dev.skew.monitoring.scrape.TargetPrograms;
import dev.skew.rehearse.init.Products;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the program after which a metric is named, if the files deploy it and no job scrapes it.
 */
final class UnscrapedPrograms {
  private static final Pattern GATEWAY = Pattern.compile("(?i)push.?gateway|statsd");
  private static final Fact IS_OF_NAMESAKE =
      Origin.ASSUMED.says(
          "a metric comes from the workload after which it is named, and only these files scrape that workload");

  private final PrometheusServer server;
  private final Wiring wiring;
  private final Scrapes scrapes;

  /** Null until it is needed. */
  private @Nullable List<Deployed> unscraped;

  /**
   * A workload, a Compose service or a Helm release.
   *
   * @param isStated false for a release, whose chart can create a monitor without being asked
   */
  private record Deployed(
      String kind, String name, Origin origin, List<ConfigFile> definitions, boolean isStated) {

    /** A program that pushes its metrics has to be told where. */
    boolean namesGateway() {
      return definitions.stream()
          .map(each -> ConfigTree.of(each).toYaml())
          .anyMatch(GATEWAY.asPredicate());
    }

    boolean isNamedIn(String metric) {
      return metric.startsWith(name.replace('-', '_') + "_")
          || metric.startsWith(Spellings.plain(name) + "_");
    }
  }

  UnscrapedPrograms(PrometheusServer server, Wiring wiring, Scrapes scrapes) {
    this.server = server;
    this.wiring = wiring;
    this.scrapes = scrapes;
  }

  /** Returns empty if the selector names a job, or if a collector may pass the metric on. */
  Optional<Presence> check(String metric, Sources best) {
    SeriesRequest request = best.request();
    if (request.isOfScrape()
        || metric.contains(":")
        || request.exporter().isPresent()
        || request.family().author() != MetricFamily.Author.OTHER
        || !request.onJob().isEmpty()
        || best.fit().compareTo(SeriesRequest.Fit.APPLICATION) > 0
        || best.fit() == SeriesRequest.Fit.OPEN
        || !server.otherSources().isEmpty()
        || best.scrapes().stream().anyMatch(UnscrapedPrograms::mayReachAnyProgram)
        || ownScrapes().anyMatch(each -> each.program().isNamedAfter(request.family()))) {
      return Optional.empty();
    }
    return unscraped().stream()
        .filter(each -> each.isNamedIn(metric) && !each.namesGateway())
        .findFirst()
        .map(program -> program.isStated ? missing(program, best) : leftToChart(program));
  }

  private static Presence leftToChart(Deployed release) {
    return Presence.of(
        Conclusion.unknown(
            Doubt.OUTSIDE_TARGETS,
            release.origin.says(
                "nothing scrapes the release "
                    + release.name
                    + ", unless its chart creates a monitor")));
  }

  private static boolean mayReachAnyProgram(Scrape scrape) {
    return scrape.program().role() == TargetPrograms.Role.COLLECTOR || scrape.isDiscovered();
  }

  /** Another application that is scraped can have a metric about this one. */
  private Presence missing(Deployed program, Sources best) {
    boolean isShown =
        !best.areFound()
            && wiring.firstUnread(Subject.MONITORS).isEmpty()
            && wiring.firstUnread(Subject.PROMETHEUS).isEmpty();
    List<Fact> evidence = new ArrayList<>();
    evidence.add(program.origin.says("deploys it, and the metric has its name"));
    scrapes.all().stream()
        .filter(
            each -> each.isBlackboxProbe() && each.program().isNamedAfter(best.request().family()))
        .limit(1)
        .forEach(probe -> evidence.add(MissingTargets.probesOnly(probe)));
    evidence.add(IS_OF_NAMESAKE);
    return Presence.missing(
        new Presence.Gap(
            Presence.Cause.NOT_SCRAPED,
            isShown ? Level.ERROR : Level.NOTE,
            "nothing scrapes the %s %s".formatted(program.kind, program.name),
            "add a job or a monitor for its metrics, or select the job that has them"),
        evidence);
  }

  private Stream<Scrape> ownScrapes() {
    return scrapes.all().stream().filter(each -> !each.isBlackboxProbe());
  }

  private List<Deployed> unscraped() {
    if (unscraped == null) {
      Set<String> scraped =
          ownScrapes().flatMap(each -> namesAt(each.target())).collect(Collectors.toSet());
      unscraped =
          (server.container().flatMap(Container::network).isPresent() ? services() : inCluster())
              .filter(each -> !each.name.isEmpty() && !scraped.contains(each.name))
              .filter(each -> Products.byName(each.name).isEmpty())
              .toList();
    }
    return unscraped;
  }

  /** A job can reach a workload through a Service or an alias that has another name. */
  private Stream<String> namesAt(Target target) {
    Stream<Manifest> addressed =
        target.address().stream().flatMap(each -> wiring.cluster().namedLike(each.host()).stream());
    return Stream.concat(
        Stream.concat(target.workload().stream(), addressed)
            .flatMap(each -> wiring.cluster().workloadsOf(each).stream())
            .map(Manifest::name),
        wiring.hosts().of(target).stream().map(Container::name));
  }

  /** An address outside the project can lead to a published port. */
  private Stream<Deployed> services() {
    String file = server.container().orElseThrow().origin().source();
    Set<String> outsidePorts =
        ownScrapes()
            .map(Scrape::target)
            .filter(each -> wiring.hosts().of(each).isEmpty())
            .flatMap(each -> each.address().stream())
            .map(Address::port)
            .collect(Collectors.toSet());
    return wiring.containers().stream()
        .filter(each -> each.origin().source().equals(file))
        .filter(
            each ->
                each.network()
                    .filter(
                        network ->
                            network.hasOwnLoopback()
                                && Collections.disjoint(network.ports().keySet(), outsidePorts))
                    .isPresent())
        .map(
            each ->
                new Deployed(
                    "service",
                    each.name(),
                    each.origin(),
                    each.definitions(),
                    /* isStated= */ true));
  }

  /** A server that runs elsewhere has nothing to do with the cluster. */
  private Stream<Deployed> inCluster() {
    if (server.container().isEmpty() && !(server.rules() instanceof OperatorSelection)) {
      return Stream.empty();
    }
    return Stream.concat(
        wiring.cluster().workloads().stream()
            .filter(each -> !each.isGenerated())
            .map(
                each ->
                    new Deployed(
                        each.kind(),
                        each.name(),
                        each.file().origin(),
                        List.of(each.file()),
                        /* isStated= */ true)),
        wiring.repository().releases().stream()
            .map(
                each ->
                    new Deployed(
                        "release",
                        each.name().orElse(""),
                        each.origin(),
                        each.layers(),
                        /* isStated= */ false)));
  }
}
