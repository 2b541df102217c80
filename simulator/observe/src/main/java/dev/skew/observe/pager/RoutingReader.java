package dev.skew.observe.pager;

import static dev.skew.kernel.text.YamlFields.items;

import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.pager.Route.Grouping;
import dev.skew.observe.promql.Durations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the configuration of an Alertmanager ({@code config/config.go}). */
final class RoutingReader {

  static final int MAX_NOTES = 100;

  private static final String BY_ALL = "...";

  /** Bounds the number of flushes in a run. */
  static final long MIN_INTERVAL_MILLIS = 1_000;

  private final Map<String, Receiver> receivers = new LinkedHashMap<>();
  private final Map<String, TimeInterval> intervals = new LinkedHashMap<>();
  private final List<Problem> notes;
  private int routeCount;

  RoutingReader(List<Problem> notes) {
    this.notes = new ArrayList<>(notes);
  }

  /** The result is valid only if no problem was reported. */
  Optional<Routing> read(YamlValue file) {
    Map<String, YamlValue> fields =
        GoYaml.fields(
            file,
            "global",
            "templates",
            "route",
            "inhibit_rules",
            "receivers",
            "mute_time_intervals",
            "time_intervals",
            "tracing",
            "event_recorder");
    readDefinitions(fields);
    List<Inhibition> inhibitions = inhibitions(fields);
    YamlValue route = fields.get("route");
    if (route == null) {
      file.reject("route is required (the root of the routing tree)");
      return Optional.empty();
    }
    Route root = root(route);
    if (receivers.values().stream().noneMatch(Receiver::delivers)) {
      notes.add(
          fields
              .getOrDefault("receivers", file)
              .problem(
                  0,
                  "no receiver has an integration, so nobody is notified; add one such as webhook_configs"));
    }
    return Optional.of(new Routing(root, inhibitions, receivers, notes.stream().sorted().toList()));
  }

  /**
   * Reads a resource that has the keys of a configuration file, and whose first route can have
   * matchers.
   */
  Routing readBranch(YamlValue spec) {
    Map<String, YamlValue> fields = new LinkedHashMap<>(GoYaml.entries(spec));
    fields.values().removeIf(YamlValue::isEmpty);
    readDefinitions(fields);
    routeCount = 1;
    Optional<Route> first =
        Optional.ofNullable(fields.get("route"))
            .map(route -> route(route, "", RoutingBranches.UNSET));
    if (first.filter(route -> route.receiver().isEmpty()).isPresent()) {
      spec.reject("receiver is required on the first route");
    }
    return RoutingBranches.branch(first, inhibitions(fields), receivers);
  }

  private void readDefinitions(Map<String, YamlValue> fields) {
    receivers.putAll(
        new ReceiverReader(GoYaml.entries(fields.get("global")), notes)
            .read(items(fields, "receivers")));
    items(fields, "mute_time_intervals").forEach(this::interval);
    items(fields, "time_intervals").forEach(this::interval);
  }

  private static List<Inhibition> inhibitions(Map<String, YamlValue> fields) {
    return items(fields, "inhibit_rules").stream().map(RoutingReader::inhibition).toList();
  }

  private void interval(YamlValue interval) {
    Map<String, YamlValue> fields = GoYaml.fields(interval, "name", "time_intervals");
    String name = GoYaml.text(fields.get("name"));
    List<TimeInterval.Period> periods =
        items(fields, "time_intervals").stream()
            .map(each -> TimeIntervalReader.period(each, notes))
            .toList();
    if (name.isEmpty()) {
      interval.reject("name is required; routes refer to time intervals by name");
    } else if (intervals.putIfAbsent(name, new TimeInterval(name, periods)) != null) {
      interval.reject("duplicate time interval name; names must be unique");
    }
  }

  private List<TimeInterval> intervals(List<YamlValue> names) {
    return TimeIntervalReader.resolve(names, intervals, "time_intervals");
  }

  private static String labelName(YamlValue value) {
    String name = GoYaml.text(value);
    if (name.isEmpty()) {
      value.reject("must be a label name");
    }
    return name;
  }

  private static Inhibition inhibition(YamlValue inhibition) {
    Map<String, YamlValue> fields =
        GoYaml.fields(
            inhibition,
            "name",
            "source_matchers",
            "source_match",
            "source_match_re",
            "target_matchers",
            "target_match",
            "target_match_re",
            "equal");
    return new Inhibition(
        Matchers.read(fields, "source_"),
        Matchers.read(fields, "target_"),
        items(fields, "equal").stream().map(RoutingReader::labelName).toList());
  }

  private Route root(YamlValue route) {
    Route root = route(route, "", Grouping.DEFAULT);
    if (root.receiver().isEmpty()) {
      route.reject("receiver is required on the root route (the default receiver)");
    }
    checkRoot(root, route);
    return root;
  }

  static void checkRoot(Route root, YamlValue route) {
    if (!root.matchers().isEmpty()) {
      route.reject("the root route must not have matchers; move them to a child route");
    }
    if (root.isContinued()) {
      route.reject("the root route must not have continue; remove it");
    }
    if (!root.muteIntervals().isEmpty() || !root.activeIntervals().isEmpty()) {
      route.reject("the root route must not have time intervals; move them to a child route");
    }
  }

  /** Reads a route, which inherits unset fields from its parent. */
  private Route route(YamlValue route, String parentReceiver, Grouping parentGrouping) {
    if (route.isEmpty()) {
      route.reject("empty route; remove it");
    }
    Map<String, YamlValue> fields =
        GoYaml.fields(
            route,
            "receiver",
            "group_by",
            "group_wait",
            "group_interval",
            "repeat_interval",
            "continue",
            "matchers",
            "match",
            "match_re",
            "routes",
            "labels",
            "mute_time_intervals",
            "active_time_intervals");
    Grouping grouping = grouping(fields, parentGrouping);
    String receiver = receiver(fields, parentReceiver);
    return new Route(
        routeCount++,
        receiver,
        Matchers.read(fields, ""),
        GoYaml.bool(fields.get("continue"), /* absent= */ false),
        grouping,
        intervals(items(fields, "mute_time_intervals")),
        intervals(items(fields, "active_time_intervals")),
        items(fields, "routes").stream().map(each -> route(each, receiver, grouping)).toList());
  }

  private String receiver(Map<String, YamlValue> fields, String inherited) {
    YamlValue value = fields.get("receiver");
    String name = GoYaml.text(value);
    if (value == null || name.isEmpty()) {
      return inherited;
    }
    if (!receivers.containsKey(name)) {
      value.reject("unknown receiver " + name + Suggestions.hint(name, receivers.keySet()));
    }
    return name;
  }

  private Grouping grouping(Map<String, YamlValue> fields, Grouping inherited) {
    Set<String> labels = new LinkedHashSet<>();
    for (YamlValue each : items(fields, "group_by")) {
      String name = labelName(each);
      if (!labels.add(name) && !name.equals(BY_ALL)) {
        each.reject("duplicate label; remove one");
      }
    }
    boolean isByAll = labels.contains(BY_ALL);
    YamlValue own = fields.get("group_by");
    if (own != null && isByAll && labels.size() > 1) {
      own.reject("'...' groups by all labels and cannot be combined with other labels");
    }
    return new Grouping(
        own != null ? labels : inherited.labels(),
        own != null ? isByAll : inherited.isByAll(),
        duration(fields, "group_wait", inherited.waitMillis()),
        duration(fields, "group_interval", inherited.intervalMillis()),
        duration(fields, "repeat_interval", inherited.repeatMillis()));
  }

  private long duration(Map<String, YamlValue> fields, String key, long inherited) {
    YamlValue value = fields.get(key);
    if (value == null) {
      return inherited;
    }
    try {
      long millis = Durations.parse(value.text());
      if (millis > Long.MAX_VALUE / 1_000_000) {
        value.reject("must be at most 292y");
        return inherited;
      }
      if (key.equals("group_interval") && millis > 0 && millis < MIN_INTERVAL_MILLIS) {
        notes.add(value.problem(0, "simulated as 1s, the shortest supported interval"));
        return MIN_INTERVAL_MILLIS;
      }
      if (millis > 0 || key.equals("group_wait")) {
        return millis;
      }
      value.reject("must be greater than 0");
    } catch (IllegalArgumentException e) {
      value.reject("must be a duration such as 30s or 1h30m, got " + value.text());
    }
    return inherited;
  }
}
