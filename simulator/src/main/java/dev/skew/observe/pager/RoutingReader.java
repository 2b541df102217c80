package dev.skew.observe.pager;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Nearest;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.pager.Route.Grouping;
import dev.skew.observe.promql.Durations;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the configuration of an Alertmanager ({@code config/config.go}). */
final class RoutingReader {

  private static final YamlTree.Kind KIND =
      new YamlTree.Kind("an Alertmanager configuration", "route and receivers");

  private static final String BY_ALL = "...";

  private final Problems problems;
  private final Set<String> receivers = new LinkedHashSet<>();

  RoutingReader(String file) {
    this.problems = new Problems(file);
  }

  Routing read(String text) throws BadFileException {
    Route root = new Route("", List.of(), false, Grouping.DEFAULT, List.of());
    List<Inhibition> inhibitions = new ArrayList<>();
    YamlValue file = YamlValue.read(text, KIND, problems);
    if (file != null) {
      Map<String, YamlValue> fields =
          file.fields(
              "global",
              "templates",
              "route",
              "inhibit_rules",
              "receivers",
              "mute_time_intervals",
              "time_intervals");
      items(fields, "receivers").forEach(this::receiver);
      items(fields, "inhibit_rules").forEach(each -> inhibitions.add(inhibition(each)));
      if (fields.containsKey("route")) {
        root = root(fields.get("route"));
      } else {
        file.reject("route is required (the root of the routing tree)");
      }
    }
    problems.throwIfAny();
    return new Routing(root, inhibitions);
  }

  private static List<YamlValue> items(Map<String, YamlValue> fields, String key) {
    YamlValue value = fields.get(key);
    return value == null ? List.of() : value.items();
  }

  private void receiver(YamlValue receiver) {
    YamlValue name = receiver.entries().get("name");
    if (name == null) {
      receiver.reject("name is required; routes refer to receivers by name");
    } else if (!receivers.add(name.text())) {
      name.reject("duplicate receiver name; names must be unique");
    }
  }

  private static Inhibition inhibition(YamlValue inhibition) {
    Map<String, YamlValue> fields =
        inhibition.fields(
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
        items(fields, "equal").stream().map(YamlValue::text).toList());
  }

  private Route root(YamlValue route) {
    Route root = route(route, new Route("", List.of(), false, Grouping.DEFAULT, List.of()));
    if (root.receiver().isEmpty()) {
      route.reject("receiver is required on the root route (the default receiver)");
    }
    if (!root.matchers().isEmpty()) {
      route.reject("the root route must not have matchers; move them to a child route");
    }
    return root;
  }

  /** Reads a route, which has from the one above it what it does not say itself. */
  private Route route(YamlValue route, Route above) {
    Map<String, YamlValue> fields =
        route.fields(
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
            "mute_time_intervals",
            "active_time_intervals");
    Grouping grouping = grouping(fields, above.grouping());
    String receiver = receiver(fields, above.receiver());
    boolean isContinued =
        fields.containsKey("continue") && fields.get("continue").text().equals("true");
    Route itself = new Route(receiver, Matchers.read(fields, ""), isContinued, grouping, List.of());
    List<Route> below = new ArrayList<>();
    items(fields, "routes").forEach(each -> below.add(route(each, itself)));
    return new Route(receiver, itself.matchers(), isContinued, grouping, below);
  }

  private String receiver(Map<String, YamlValue> fields, String inherited) {
    YamlValue value = fields.get("receiver");
    if (value == null) {
      return inherited;
    }
    String name = value.text();
    if (!receivers.contains(name)) {
      value.reject("unknown receiver " + name + Nearest.hint(name, receivers));
    }
    return name;
  }

  private static Grouping grouping(Map<String, YamlValue> fields, Grouping inherited) {
    Set<String> labels = new LinkedHashSet<>();
    items(fields, "group_by").forEach(each -> labels.add(each.text()));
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

  private static long duration(Map<String, YamlValue> fields, String key, long inherited) {
    YamlValue value = fields.get(key);
    if (value == null) {
      return inherited;
    }
    try {
      long millis = Durations.parse(value.text());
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
