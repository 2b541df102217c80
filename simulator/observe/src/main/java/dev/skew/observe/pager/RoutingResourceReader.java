package dev.skew.observe.pager;

import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads an AlertmanagerConfig as the Prometheus Operator does ({@code pkg/alertmanager/amcfg.go}).
 */
final class RoutingResourceReader {
  private final Map<String, Receiver> receivers = new LinkedHashMap<>();
  private int routeCount;

  /** Empty if the resource has no route. */
  Optional<Routing> read(YamlValue spec) {
    spec.itemsAt("receivers").forEach(each -> receivers.put(each.textAt("name"), receiver(each)));
    List<Inhibition> inhibitions =
        spec.itemsAt("inhibitRules").stream().map(RoutingResourceReader::inhibition).toList();
    return Optional.ofNullable(spec.at("route"))
        .filter(YamlValue::isMap)
        .map(root -> new Routing(route(root, ""), inhibitions, receivers, List.of()));
  }

  private static Receiver receiver(YamlValue receiver) {
    List<Receiver.Integration> integrations = new ArrayList<>();
    for (IntegrationType type : IntegrationType.values()) {
      for (YamlValue each : receiver.itemsAt(type.name().toLowerCase(Locale.ROOT) + "Configs")) {
        integrations.add(
            new Receiver.Integration(
                type, GoYaml.bool(each.at("sendResolved"), type.sendsResolvedByDefault())));
      }
    }
    return new Receiver(receiver.textAt("name"), integrations);
  }

  private static Inhibition inhibition(YamlValue rule) {
    return new Inhibition(
        matchers(rule, "sourceMatch"),
        matchers(rule, "targetMatch"),
        rule.itemsAt("equal").stream().map(YamlValue::textAt).toList());
  }

  private Route route(YamlValue route, String inherited) {
    String receiver = route.textAt("receiver").isEmpty() ? inherited : route.textAt("receiver");
    if (!receivers.containsKey(receiver)) {
      route.reject(
          receiver.isEmpty()
              ? "receiver is required on the first route"
              : "unknown receiver " + receiver + Suggestions.hint(receiver, receivers.keySet()));
    }
    return new Route(
        routeCount++,
        receiver,
        matchers(route, "matchers"),
        GoYaml.bool(route.at("continue"), false),
        Route.Grouping.DEFAULT,
        List.of(),
        List.of(),
        route.itemsAt("routes").stream().map(each -> route(each, receiver)).toList());
  }

  private static List<LabelMatcher> matchers(YamlValue parent, String key) {
    List<LabelMatcher> matchers = new ArrayList<>();
    for (YamlValue each : parent.itemsAt(key)) {
      try {
        matchers.add(MatcherParser.matcher(kind(each), each.textAt("name"), each.textAt("value")));
      } catch (IllegalArgumentException e) {
        each.reject(String.valueOf(e.getMessage()));
      }
    }
    return matchers;
  }

  /** {@code matchType} takes precedence over the deprecated {@code regex}. */
  private static LabelMatcher.Kind kind(YamlValue matcher) {
    if (matcher.textAt("name").isEmpty()) {
      throw new IllegalArgumentException("a matcher must be a map with name and value");
    }
    String type = matcher.textAt("matchType");
    if (type.isEmpty()) {
      return GoYaml.bool(matcher.at("regex"), false)
          ? LabelMatcher.Kind.MATCH
          : LabelMatcher.Kind.EQUAL;
    }
    return Stream.of(LabelMatcher.Kind.values())
        .filter(each -> each.operator().equals(type))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("matchType must be =, !=, =~ or !~"));
  }
}
