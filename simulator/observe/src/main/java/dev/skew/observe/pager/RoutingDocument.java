package dev.skew.observe.pager;

import dev.skew.kernel.text.YamlValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A routing with the places of its parts. It is valid only if reading it reported no problem.
 *
 * @param routes indexed by {@link Route#id}
 * @param inhibitions the place of each inhibition of the routing, in order
 */
public record RoutingDocument(
    Routing routing,
    List<YamlValue> routes,
    List<YamlValue> receivers,
    List<YamlValue> inhibitions) {

  /** Reads a map with the keys of {@code alertmanager.yml}. */
  public static Optional<RoutingDocument> read(YamlValue configuration) {
    return new RoutingReader(List.of())
        .read(configuration)
        .map(routing -> of(routing, configuration, "inhibit_rules"));
  }

  /** Reads the {@code spec} of an AlertmanagerConfig that is the base of a configuration. */
  public static Optional<RoutingDocument> readBaseResource(YamlValue spec) {
    return new RoutingResourceReader()
        .readBase(spec)
        .map(routing -> of(routing, spec, "inhibitRules"));
  }

  /** Reads the {@code spec} of an AlertmanagerConfig as one of {@link RoutingBranches}. */
  public static RoutingDocument readResource(YamlValue spec) {
    return ofBranch(new RoutingResourceReader().readBranch(spec), spec, "inhibitRules");
  }

  /** Reads a branch that has the keys of {@code alertmanager.yml}. */
  public static RoutingDocument readPlainBranch(YamlValue spec) {
    return ofBranch(new RoutingReader(List.of()).readBranch(spec), spec, "inhibit_rules");
  }

  private static RoutingDocument ofBranch(Routing branch, YamlValue spec, String inhibitionsKey) {
    List<YamlValue> routes = new ArrayList<>(List.of(spec));
    if (!branch.root().routes().isEmpty()) {
      collect(Objects.requireNonNull(spec.at("route")), routes);
    }
    return new RoutingDocument(
        branch, routes, spec.itemsAt("receivers"), spec.itemsAt(inhibitionsKey));
  }

  /** Marks the receivers that comments among the lines of its file call pagers. */
  public RoutingDocument withPagersOf(String file, List<String> lines) {
    return new RoutingDocument(
        PagerComments.apply(routing, file, lines), routes, receivers, inhibitions);
  }

  /**
   * The text in an entry of a Secret, which can be gzipped; empty if it is encrypted or too long.
   */
  public static Optional<String> decodeSecret(String base64) {
    return RoutingFile.decode(base64);
  }

  private static RoutingDocument of(Routing routing, YamlValue map, String inhibitionsKey) {
    List<YamlValue> routes = new ArrayList<>();
    collect(Objects.requireNonNull(map.at("route")), routes);
    return new RoutingDocument(
        routing, routes, map.itemsAt("receivers"), map.itemsAt(inhibitionsKey));
  }

  private static void collect(YamlValue route, List<YamlValue> routes) {
    routes.add(route);
    YamlValue children = GoYaml.entries(route).get("routes");
    if (children != null) {
      children.itemsAt().forEach(child -> collect(child, routes));
    }
  }
}
