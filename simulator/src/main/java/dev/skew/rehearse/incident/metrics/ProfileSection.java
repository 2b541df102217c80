package dev.skew.rehearse.incident.metrics;

import dev.skew.kernel.text.YamlText;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Writes the monitoring profile that gives simulated targets the recorded labels. */
final class ProfileSection {
  /** The maximum number of relabeling steps in a profile. */
  private static final int MAX_STEPS = 200;

  private ProfileSection() {}

  static String of(ServerInventory inventory) {
    Map<String, Map<String, RecordedTarget>> jobs = new LinkedHashMap<>();
    for (RecordedServer each : inventory.servers()) {
      if (!each.role().isHost()) {
        jobs.computeIfAbsent(each.role().name(), job -> new LinkedHashMap<>())
            .put(each.name(), each.target());
      }
      Map<String, RecordedTarget> hosts =
          jobs.computeIfAbsent("node", job -> new LinkedHashMap<>());
      // Servers can share a recorded host, but two targets cannot have the same labels.
      if (each.host().isPresent() && !hosts.containsValue(each.host())) {
        hosts.put(each.name(), each.host());
      }
    }
    jobs.values().removeIf(Map::isEmpty);
    StringBuilder yaml = new StringBuilder();
    yaml.append("  scrape_interval: ").append(interval(inventory.intervalMillis())).append('\n');
    yaml.append("  labels: { region: '' }\n  jobs:\n");
    jobs.forEach((job, targets) -> yaml.append("    " + job + ":\n" + job(targets).indent(6)));
    return yaml.toString();
  }

  private static String job(Map<String, RecordedTarget> targets) {
    RecordedTarget first = targets.values().iterator().next();
    Map<String, String> common = new TreeMap<>(first.labels().toMap());
    // In the labels of a profile, a dollar sign starts a variable.
    common
        .entrySet()
        .removeIf(
            label ->
                label.getValue().contains("$")
                    || label.getKey().equals("instance")
                    || !isWritable(label.getKey())
                    || !targets.values().stream()
                        .allMatch(
                            each -> each.labels().get(label.getKey()).equals(label.getValue())));
    List<String> steps = steps(targets, name -> !common.containsKey(name));
    if (steps.size() > MAX_STEPS) {
      steps = steps(targets, "instance"::equals);
    }
    StringBuilder yaml = new StringBuilder();
    String name = common.remove("job");
    if (name != null) {
      yaml.append("job_name: ").append(YamlText.blockValue(name)).append('\n');
    }
    yaml.append("scrape_interval: ").append(interval(first.intervalMillis())).append('\n');
    if (!common.isEmpty()) {
      yaml.append("labels: ").append(YamlText.json(common)).append('\n');
    }
    return steps.isEmpty() ? yaml.toString() : yaml + "relabel_configs:\n" + String.join("", steps);
  }

  private static List<String> steps(
      Map<String, RecordedTarget> targets, Predicate<String> isIncluded) {
    List<String> steps = new ArrayList<>();
    targets.forEach(
        (node, target) ->
            target
                .labels()
                .forEach(
                    (name, value) -> {
                      if (isIncluded.test(name) && isWritable(name)) {
                        steps.add(
                            "  - { source_labels: [__meta_skew_node], regex: %s, target_label: %s, replacement: %s }\n"
                                .formatted(node, name, YamlText.quoted(value.replace("$", "$$"))));
                      }
                    }));
    return steps;
  }

  private static boolean isWritable(String label) {
    return Labels.isLegacyName(label) && !label.startsWith("__");
  }

  private static String interval(long millis) {
    return Math.max(1, Math.min(3600, Math.round(millis / 1000.0))) + "s";
  }
}
