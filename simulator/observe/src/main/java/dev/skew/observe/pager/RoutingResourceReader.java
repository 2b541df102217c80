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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads an AlertmanagerConfig as the Prometheus Operator does ({@code pkg/alertmanager/amcfg.go}).
 */
final class RoutingResourceReader {

  private static final String LIMITS =
      "read without time intervals and the operator's matcher on the namespace, and alerts that match no resource are assumed to page if they are urgent; the Secret that the operator generates has the whole routing";

  private final Map<String, Receiver> receivers = new LinkedHashMap<>();
  private int routeCount;

  /** Keeps apart the receivers of several resources. */
  private String prefix = "";

  /** The time intervals by name; null if time intervals are left out. */
  private @Nullable Map<String, TimeInterval> intervals;

  /**
   * Joins resources for {@link Routing#read}. Recordings depend on the result, so it leaves out
   * namespaces, time intervals, and the inhibitions of a resource without a route. Alerts that
   * match no resource page if they are urgent.
   */
  Routing readAll(List<YamlValue> resources) {
    List<Routing> branches = new ArrayList<>();
    for (YamlValue resource : resources) {
      prefix = resources.size() == 1 ? "" : resource.textAt("metadata", "name") + "/";
      YamlValue spec = resource.at("spec");
      if (spec != null) {
        Optional<Route> route = firstRoute(spec, RoutingBranches.UNSET);
        List<Inhibition> inhibitions = inhibitions(spec);
        branches.add(
            RoutingBranches.branch(route, route.isPresent() ? inhibitions : List.of(), receivers));
      }
    }
    if (routeCount == 0) {
      resources.get(0).reject("spec.route is required to route alerts");
    }
    Receiver outside =
        new Receiver(
            RoutingBranches.OUTSIDE,
            List.of(new Receiver.Integration(IntegrationType.WEBHOOK, /* sendsResolved= */ true)));
    return RoutingBranches.join(
        RoutingBranches.base(outside, List.of(resources.get(0).problem(0, LIMITS))),
        branches,
        RoutingBranches.Order.FIRST_AND_CONTINUED);
  }

  Routing readBranch(YamlValue spec) {
    readIntervals(spec);
    routeCount = 1;
    return RoutingBranches.branch(
        firstRoute(spec, RoutingBranches.UNSET), inhibitions(spec), receivers);
  }

  /** Reads the resource that an Alertmanager names as its {@code alertmanagerConfiguration}. */
  Optional<Routing> readBase(YamlValue spec) {
    readIntervals(spec);
    Optional<Route> root = firstRoute(spec, Route.Grouping.DEFAULT);
    root.ifPresentOrElse(
        route -> RoutingReader.checkRoot(route, Objects.requireNonNull(spec.at("route"))),
        () -> spec.reject("route is required (the root of the routing tree)"));
    return root.map(route -> new Routing(route, inhibitions(spec), receivers, List.of()));
  }

  /** The API version v1beta1 calls them {@code timeIntervals}. */
  private void readIntervals(YamlValue spec) {
    intervals = new LinkedHashMap<>();
    for (String key : List.of("muteTimeIntervals", "timeIntervals")) {
      for (YamlValue each : spec.itemsAt(key)) {
        String name = each.textAt("name");
        intervals.put(
            name,
            new TimeInterval(
                name,
                each.itemsAt("timeIntervals").stream()
                    .map(TimeIntervalReader::periodOfResource)
                    .toList()));
      }
    }
  }

  private List<TimeInterval> intervalsOf(YamlValue route, String key) {
    return intervals == null
        ? List.of()
        : TimeIntervalReader.resolve(route.itemsAt(key), intervals, "spec.muteTimeIntervals");
  }

  private Optional<Route> firstRoute(YamlValue spec, Route.Grouping inherited) {
    spec.itemsAt("receivers")
        .forEach(each -> receivers.put(prefix + each.textAt("name"), receiver(each)));
    return Optional.ofNullable(spec.at("route"))
        .filter(YamlValue::isMap)
        .map(route -> route(route, "", inherited));
  }

  private static List<Inhibition> inhibitions(YamlValue spec) {
    return spec.itemsAt("inhibitRules").stream().map(RoutingResourceReader::inhibition).toList();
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
    if (!receivers.containsKey(receiver) && (inherited.isEmpty() || !receiver.equals(inherited))) {
      Objects.requireNonNullElse(route.at("receiver"), route)
          .reject(
              receiver.isEmpty()
                  ? "receiver is required on the first route"
                  : "unknown receiver "
                      + receiver
                      + Suggestions.hint(receiver, receivers.keySet()));
    }
    return new Route(
        routeCount++,
        receiver,
        matchers(route, "matchers"),
        GoYaml.bool(route.at("continue"), /* absent= */ false),
        grouping,
        intervalsOf(route, "muteTimeIntervals"),
        intervalsOf(route, "activeTimeIntervals"),
        route.itemsAt("routes").stream().map(each -> route(each, receiver, grouping)).toList());
  }

  private static Route.Grouping grouping(YamlValue route, Route.Grouping inherited) {
    Set<String> labels = new LinkedHashSet<>();
    route.itemsAt("groupBy").forEach(each -> labels.add(each.textAt()));
    return new Route.Grouping(
        labels.isEmpty() ? inherited.labels() : labels,
        labels.isEmpty() ? inherited.isByAll() : labels.contains("..."),
        millis(route, "groupWait", 0).orElse(inherited.waitMillis()),
        millis(route, "groupInterval", RoutingReader.MIN_INTERVAL_MILLIS)
            .orElse(inherited.intervalMillis()),
        millis(route, "repeatInterval", RoutingReader.MIN_INTERVAL_MILLIS)
            .orElse(inherited.repeatMillis()));
  }

  private static Optional<Long> millis(YamlValue route, String key, long least) {
    YamlValue value = route.at(key);
    if (value == null || value.textAt().isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          Math.max(least, Math.min(Durations.parse(value.text()), Long.MAX_VALUE / 1_000_000)));
    } catch (IllegalArgumentException e) {
      value.reject(key + " must be a duration such as 30s or 1h30m");
      return Optional.empty();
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
      return GoYaml.bool(matcher.at("regex"), /* absent= */ false)
          ? LabelMatcher.Kind.MATCH
          : LabelMatcher.Kind.EQUAL;
    }
    return Stream.of(LabelMatcher.Kind.values())
        .filter(each -> each.operator().equals(type))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("matchType must be =, !=, =~ or !~"));
  }
}
