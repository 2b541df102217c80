package dev.skew.monitoring.routing;

import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.observe.pager.Receiver;
import dev.skew.observe.pager.Route;
import dev.skew.observe.pager.RoutingDocument;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Where the parts of a routing are written, and what placeholders leave open about them.
 *
 * @param routes indexed by {@link Route#id}
 * @param receivers the receivers, by their names in the routing
 */
public record RoutingSources(
    List<Entry> routes, Map<String, Destination> receivers, List<Entry> inhibitions) {
  private static final List<String> CONDITIONS =
      List.of(
          "continue",
          "match",
          "match_re",
          "matchers",
          "equal",
          "source_match",
          "source_match_re",
          "source_matchers",
          "target_match",
          "target_match_re",
          "target_matchers",
          "sourceMatch",
          "targetMatch");

  /**
   * A route or an inhibition.
   *
   * @param applies unknown if it may be absent, or may have other conditions than those that were
   *     read
   */
  public record Entry(Origin origin, Conclusion applies) {
    Entry onlyIf(Conclusion condition) {
      return new Entry(origin, applies.and(condition));
    }
  }

  /** A receiver. */
  public record Destination(Origin origin, List<Integration> integrations, Conclusion delivers) {}

  static RoutingSources of(ConfigFile file, RoutingDocument document) {
    Map<String, Destination> receivers = new LinkedHashMap<>();
    for (YamlValue value : document.receivers()) {
      Receiver receiver = document.routing().receivers().get(value.textAt("name"));
      if (receiver != null) {
        receivers.put(
            receiver.name(), destination(receiver, file.part(value), file.part("global")));
      }
    }
    List<Entry> routes = document.routes().stream().map(each -> entry(file.part(each))).toList();
    for (Route route : Router.withDescendants(document.routing().root()).toList()) {
      Origin place = routes.get(route.id()).origin();
      receivers.putIfAbsent(route.receiver(), new Destination(place, List.of(), templated(place)));
    }
    return new RoutingSources(
        routes,
        receivers,
        document.inhibitions().stream().map(each -> entry(file.part(each))).toList());
  }

  Destination receiver(String name) {
    return Objects.requireNonNull(receivers.get(name), name);
  }

  private static Destination destination(
      Receiver receiver, ConfigFile entry, Optional<ConfigFile> global) {
    boolean mayGetIntegration =
        entry.entries().entrySet().stream()
            .anyMatch(
                each ->
                    !each.getKey().equals("name")
                        && Placeholders.areIn(each.getKey() + each.getValue().text()));
    Conclusion otherwise = mayGetIntegration ? templated(entry.origin()) : Conclusion.no();
    return new Destination(
        entry.origin(),
        Integration.in(entry, global),
        receiver.delivers() ? Conclusion.YES : otherwise);
  }

  private static Entry entry(ConfigFile value) {
    boolean isTemplated =
        CONDITIONS.stream()
            .flatMap(key -> value.part(key).stream())
            .anyMatch(ConfigFile::hasPlaceholders);
    return new Entry(value.origin(), isTemplated ? templated(value.origin()) : Conclusion.YES);
  }

  private static Conclusion templated(Origin place) {
    return Conclusion.unknown(Doubt.TEMPLATED_VALUE, place.says("has a placeholder"));
  }
}
