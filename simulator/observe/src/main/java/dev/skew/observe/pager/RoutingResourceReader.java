package dev.skew.observe.pager;

import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads an AlertmanagerConfig as the Prometheus Operator does ({@code pkg/alertmanager/amcfg.go}).
 */
final class RoutingResourceReader {
  private static final String OUTSIDE = "(outside these resources)";
  private static final String LIMITS =
      "read without time intervals and the operator's matcher on the namespace, and alerts that match no resource are assumed to page if they are urgent; the Secret that the operator generates has the whole routing";

  private final Map<String, Receiver> receivers = new LinkedHashMap<>();
  private int routeCount;

  /** Keeps apart the receivers of several resources. */
  private String prefix = "";

  /**
   * Joins resources into one tree, in which each gets every alert that it matches. The rest of the
   * cluster's tree is not known, so the other alerts page if they are urgent, as without a routing.
   */
  Routing readAll(List<YamlValue> resources) {
    int rootId = routeCount++;
    receivers.put(
        OUTSIDE,
        new Receiver(OUTSIDE, List.of(new Receiver.Integration(IntegrationType.WEBHOOK, true))));
    List<Route> branches = new ArrayList<>();
    List<Inhibition> inhibitions = new ArrayList<>();
    for (YamlValue resource : resources) {
      prefix = resources.size() == 1 ? "" : resource.textAt("metadata", "name") + "/";
      Optional<Routing> branch = Optional.ofNullable(resource.at("spec")).flatMap(this::read);
      if (branch.isPresent()) {
        branches.add(continued(branch.get().root()));
        inhibitions.addAll(branch.get().inhibitions());
      }
    }
    if (branches.isEmpty()) {
      resources.get(0).reject("spec.route is required to route alerts");
    }
    Route root =
        new Route(
            rootId,
            OUTSIDE,
            List.of(),
            false,
            Route.Grouping.DEFAULT,
            List.of(),
            List.of(),
            branches);
    return new Routing(root, inhibitions, receivers, List.of(resources.get(0).problem(0, LIMITS)));
  }

  private static Route continued(Route route) {
    return new Route(
        route.id(),
        route.receiver(),
        route.matchers(),
        true,
        route.grouping(),
        route.muteIntervals(),
        route.activeIntervals(),
        route.routes());
  }

  /** Empty if the resource has no route. */
  Optional<Routing> read(YamlValue spec) {
    spec.itemsAt("receivers")
        .forEach(each -> receivers.put(prefix + each.textAt("name"), receiver(each)));
    List<Inhibition> inhibitions =
        spec.itemsAt("inhibitRules").stream().map(RoutingResourceReader::inhibition).toList();
    return Optional.ofNullable(spec.at("route"))
        .filter(YamlValue::isMap)
        .map(
            root ->
                new Routing(
                    route(root, "", Route.Grouping.DEFAULT), inhibitions, receivers, List.of()));
  }

  private Receiver receiver(YamlValue receiver) {
    List<Receiver.Integration> integrations = new ArrayList<>();
    for (IntegrationType type : IntegrationType.values()) {
      for (YamlValue each : receiver.itemsAt(type.name().toLowerCase(Locale.ROOT) + "Configs")) {
        integrations.add(
            new Receiver.Integration(
                type, GoYaml.bool(each.at("sendResolved"), type.sendsResolvedByDefault())));
      }
    }
    return new Receiver(prefix + receiver.textAt("name"), integrations);
  }

  private static Inhibition inhibition(YamlValue rule) {
    return new Inhibition(
        matchers(rule, "sourceMatch"),
        matchers(rule, "targetMatch"),
        rule.itemsAt("equal").stream().map(YamlValue::textAt).toList());
  }

  private Route route(YamlValue route, String inherited, Route.Grouping ofParent) {
    Route.Grouping grouping = grouping(route, ofParent);
    String receiver =
        route.textAt("receiver").isEmpty() ? inherited : prefix + route.textAt("receiver");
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
        grouping,
        List.of(),
        List.of(),
        route.itemsAt("routes").stream().map(each -> route(each, receiver, grouping)).toList());
  }

  private static Route.Grouping grouping(YamlValue route, Route.Grouping inherited) {
    Set<String> labels = new LinkedHashSet<>();
    route.itemsAt("groupBy").forEach(each -> labels.add(each.textAt()));
    return new Route.Grouping(
        labels.isEmpty() ? inherited.labels() : labels,
        labels.isEmpty() ? inherited.isByAll() : labels.contains("..."),
        millis(route, "groupWait", inherited.waitMillis()),
        Math.max(
            RoutingReader.MIN_INTERVAL_MILLIS,
            millis(route, "groupInterval", inherited.intervalMillis())),
        Math.max(
            RoutingReader.MIN_INTERVAL_MILLIS,
            millis(route, "repeatInterval", inherited.repeatMillis())));
  }

  private static long millis(YamlValue route, String key, long inherited) {
    try {
      return route.textAt(key).isEmpty()
          ? inherited
          : Math.min(Durations.parse(route.textAt(key)), Long.MAX_VALUE / 1_000_000);
    } catch (IllegalArgumentException e) {
      route.reject(key + " must be a duration such as 30s or 1h30m");
      return inherited;
    }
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
