package dev.skew.monitoring.routing;

import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.Repository;
import dev.skew.observe.pager.Receiver;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.RoutingBranches;
import dev.skew.observe.pager.RoutingDocument;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A routing as far as it could be read.
 *
 * @param problems the problems that no placeholder explains
 * @param gap a placeholder that stands for the root, or for keys of a route
 */
record TreeReading(Optional<Router> router, List<Problem> problems, Optional<Origin> gap) {

  private static final String INSERTED = "__INSERTED_ROUTES__";

  static TreeReading of(
      ConfigFile written,
      Function<YamlValue, Optional<RoutingDocument>> reader,
      Repository repository) {
    ConfigFile file = withoutEmptyAlternatives(written);
    Optional<ConfigFile> root =
        file.part("route")
            .filter(
                route ->
                    route.root().isMap() && skeletonOf(route).anyMatch(TreeReading::isFilledIn));
    // The routes of a resource have other keys.
    boolean isResource = file.root().path().equals("spec");
    return root.isEmpty() || isResource
        ? read(file, reader, repository)
        : read(
            ConfigTree.mapOf(file).with("route", withStandIns(root.get())).toFile(file),
            reader,
            repository);
  }

  /** A template often falls back to an empty receiver while its credentials are not set. */
  private static ConfigFile withoutEmptyAlternatives(ConfigFile file) {
    if (!file.hasOptionalBlocks()) {
      return file;
    }
    List<ConfigFile> receivers = file.items("receivers");
    Set<String> filled =
        receivers.stream()
            .filter(TreeReading::hasIntegration)
            .map(each -> each.text("name"))
            .collect(Collectors.toCollection(TreeSet::new));
    List<ConfigTree> kept =
        receivers.stream()
            .filter(each -> hasIntegration(each) || !filled.contains(each.text("name")))
            .map(ConfigTree::of)
            .toList();
    return kept.size() == receivers.size()
        ? file
        : ConfigTree.mapOf(file).with("receivers", kept).toFile(file);
  }

  private static boolean hasIntegration(ConfigFile receiver) {
    return !Integration.in(receiver, Optional.empty()).isEmpty();
  }

  /**
   * A placeholder for whole routes becomes one route that may take any alert to an unknown
   * receiver.
   */
  private static ConfigTree withStandIns(ConfigFile route) {
    if (isFilledIn(route)) {
      return ConfigTree.emptyMap(route.origin())
          .with("receiver", INSERTED)
          .with("match", ConfigTree.emptyMap(route.origin()).with("alertname", INSERTED));
    }
    List<ConfigFile> children =
        route
            .part("routes")
            .filter(TreeReading::isFilledIn)
            .map(List::of)
            .orElse(route.items("routes"));
    return children.isEmpty()
        ? ConfigTree.of(route)
        : ConfigTree.mapOf(route)
            .with("routes", children.stream().map(TreeReading::withStandIns).toList());
  }

  private static TreeReading read(
      ConfigFile file,
      Function<YamlValue, Optional<RoutingDocument>> reader,
      Repository repository) {
    ConfigFile.Reading<Optional<RoutingDocument>> reading = file.readWith(reader);
    String name = file.origin().source();
    Optional<Router> router =
        reading
            .result()
            .map(each -> routerOf(file, each.withPagersOf(name, repository.linesOf(name))));
    if (reading.problems().isEmpty()) {
      return new TreeReading(router, List.of(), Optional.empty());
    }
    Set<String> excused =
        file.descendants()
            .filter(each -> isFilledIn(each) || Placeholders.areIn(each.text("value")))
            .map(each -> each.root().path())
            .collect(Collectors.toCollection(TreeSet::new));
    if (file.hasOptionalBlocks()) {
      alternativesIn(file).forEach(each -> excused.add(each.root().path()));
    }
    if (hasTemplatedReceivers(file)) {
      // A placeholder can define the receiver that seems to be missing.
      file.part("route").stream()
          .flatMap(TreeReading::skeletonOf)
          .flatMap(route -> route.part("receiver").stream())
          .forEach(each -> excused.add(each.root().path()));
    }
    List<Problem> problems =
        reading.problems().stream()
            .filter(each -> !excused.contains(each.path()) && !Placeholders.areIn(each.path()))
            .toList();
    Optional<Origin> gap =
        firstTemplated(file.part("route").stream().flatMap(TreeReading::skeletonOf));
    return new TreeReading(router, problems, gap);
  }

  private static boolean hasTemplatedReceivers(ConfigFile file) {
    Stream<ConfigFile> names =
        file.items("receivers").stream().map(each -> each.part("name").orElse(each));
    return firstTemplated(Stream.concat(file.part("receivers").stream(), names)).isPresent();
  }

  private static boolean isFilledIn(ConfigFile value) {
    return ReplacedValues.isPlaceholder(value.text());
  }

  /** The keys and names that both sides of a condition in a template can have. */
  private static Stream<ConfigFile> alternativesIn(ConfigFile file) {
    return Stream.concat(
        file.descendants()
            .flatMap(
                map ->
                    map.root().repeatedKeys().stream()
                        .flatMap(key -> map.part(key.text()).stream())),
        file.items("receivers").stream().flatMap(each -> each.part("name").stream()));
  }

  private static Optional<Origin> firstTemplated(Stream<ConfigFile> values) {
    return values
        .filter(each -> isFilledIn(each) || each.hasTemplatedKeys())
        .map(ConfigFile::origin)
        .findFirst();
  }

  /** A route, and all routes and lists of routes below it. */
  private static Stream<ConfigFile> skeletonOf(ConfigFile route) {
    return Stream.of(
            Stream.of(route),
            route.part("routes").stream(),
            route.items("routes").stream().flatMap(TreeReading::skeletonOf))
        .flatMap(each -> each);
  }

  /** A receiver that a route names by a placeholder is added without integrations. */
  private static Router routerOf(ConfigFile file, RoutingDocument document) {
    Routing read = document.routing();
    RoutingSources sources = RoutingSources.of(file, document);
    Map<String, Receiver> receivers = new LinkedHashMap<>();
    sources
        .receivers()
        .keySet()
        .forEach(
            name ->
                receivers.put(
                    name, read.receivers().getOrDefault(name, new Receiver(name, List.of()))));
    if (!read.receivers().containsKey(RoutingBranches.OUTSIDE)) {
      receivers.remove(RoutingBranches.OUTSIDE);
    }
    Conclusion isComplete =
        file.hasOptionalBlocks()
            ? Conclusion.unknown(
                Doubt.TEMPLATED_VALUE, file.origin().says("has conditions or loops"))
            : Conclusion.YES;
    return new Router(
        file,
        new Routing(read.root(), read.inhibitions(), receivers, read.notes()),
        sources,
        isComplete,
        List.of());
  }
}
