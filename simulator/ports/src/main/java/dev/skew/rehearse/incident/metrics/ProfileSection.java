package dev.skew.rehearse.incident.metrics;

import dev.skew.kernel.text.YamlBlock;
import dev.skew.kernel.text.YamlFlow;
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

  static YamlBlock of(ServerInventory inventory) {
    Map<String, Map<String, RecordedTarget>> jobs = new LinkedHashMap<>();
    for (RecordedServer each : inventory.servers()) {
      if (!each.role().isHost()) {
        add(jobs, each.role().name(), each, each.target());
      }
      add(jobs, "node", each, each.host());
      for (String job : each.role().spec().companions.keySet()) {
        add(jobs, job, each, each.companion(job));
      }
    }
    jobs.values().removeIf(Map::isEmpty);
    YamlBlock byName = new YamlBlock();
    jobs.forEach((job, targets) -> byName.put(job, job(targets)));
    return new YamlBlock()
        .put("scrape_interval", interval(inventory.intervalMillis()))
        .put("labels", new YamlFlow().put("region", ""))
        .put("jobs", byName);
  }

  /** Servers can share a recorded host, but two targets cannot have the same labels. */
  private static void add(
      Map<String, Map<String, RecordedTarget>> jobs,
      String job,
      RecordedServer server,
      RecordedTarget target) {
    Map<String, RecordedTarget> targets = jobs.computeIfAbsent(job, key -> new LinkedHashMap<>());
    if (target.isPresent() && !targets.containsValue(target)) {
      targets.put(server.name(), target);
    }
  }

  private static YamlBlock job(Map<String, RecordedTarget> targets) {
    RecordedTarget first = targets.values().iterator().next();
    Map<String, String> common = new TreeMap<>(first.labels().toMap());
    for (RecordedTarget each : targets.values()) {
      common.entrySet().retainAll(each.labels().toMap().entrySet());
    }
    common.keySet().removeIf(label -> label.equals("instance") || !isWritable(label));
    // In the labels of a profile, a dollar sign starts a variable.
    common.values().removeIf(value -> value.contains("$"));
    List<YamlFlow> steps = steps(targets, name -> !common.containsKey(name));
    if (steps.size() > MAX_STEPS) {
      steps = steps(targets, "instance"::equals);
    }
    YamlBlock job = new YamlBlock();
    String name = common.remove("job");
    if (name != null) {
      job.put("job_name", name);
    }
    job.put("scrape_interval", interval(first.intervalMillis()));
    if (!common.isEmpty()) {
      job.quoted("labels", common);
    }
    YamlBlock relabeling = new YamlBlock();
    steps.forEach(relabeling::item);
    return job.put("relabel_configs", relabeling);
  }

  private static List<YamlFlow> steps(
      Map<String, RecordedTarget> targets, Predicate<String> isIncluded) {
    List<YamlFlow> steps = new ArrayList<>();
    for (var target : targets.entrySet()) {
      Labels labels = target.getValue().labels();
      for (String name : labels.names()) {
        if (isIncluded.test(name) && isWritable(name)) {
          steps.add(
              new YamlFlow()
                  .list("source_labels", List.of("__meta_skew_node"))
                  .put("regex", target.getKey())
                  .put("target_label", name)
                  .singleQuoted("replacement", labels.get(name).replace("$", "$$")));
        }
      }
    }
    return steps;
  }

  private static boolean isWritable(String label) {
    return Labels.isLegacyName(label) && !label.startsWith("__");
  }

  private static String interval(long millis) {
    return Math.max(1, Math.min(3600, Math.round(millis / 1000.0))) + "s";
  }
}
