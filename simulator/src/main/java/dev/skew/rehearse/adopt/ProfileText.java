package dev.skew.rehearse.adopt;

import dev.skew.kernel.text.YamlFlow;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.observe.promql.Mode;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.SourceText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes adopted names as a monitoring profile. */
final class ProfileText {
  private ProfileText() {}

  /**
   * @param metrics entries in YAML
   */
  static String of(MonitoringProfile declared, Mode mode, Naming naming, List<String> metrics) {
    YamlWriter yaml = new YamlWriter();
    declared
        .source()
        .map(SourceText::name)
        .filter(MonitoringProfile.BUILT_IN::contains)
        .ifPresent(name -> yaml.put("extends", name));
    if (mode != declared.mode()) {
      yaml.put("promql_mode", mode == Mode.V2 ? 2 : 3);
    }
    Map<String, List<Naming.Step>> jobs = new TreeMap<>();
    Map<String, List<Naming.Step>> services = new TreeMap<>();
    for (Naming.Step step : naming.steps()) {
      String service = step.source().service();
      (service.isEmpty() ? jobs : services)
          .computeIfAbsent(
              service.isEmpty() ? step.source().job().label() : service, key -> new ArrayList<>())
          .add(step);
    }
    write(yaml, "jobs", jobs);
    if (!services.isEmpty()) {
      yaml.comment(
          "These are services of the automatic plan. With your own scenario, use its names.");
    }
    write(yaml, "services", services);
    if (!metrics.isEmpty()) {
      yaml.begin("metrics");
      metrics.forEach(each -> yaml.source("- " + each));
      yaml.end();
    }
    return yaml.toString();
  }

  private static void write(YamlWriter yaml, String key, Map<String, List<Naming.Step>> sources) {
    if (!sources.isEmpty()) {
      yaml.begin(key);
      sources.forEach((name, steps) -> write(yaml.begin(name), steps).end());
      yaml.end();
    }
  }

  private static YamlWriter write(YamlWriter yaml, List<Naming.Step> steps) {
    Map<String, String> labels = new TreeMap<>();
    Map<String, List<YamlFlow>> relabeling = new LinkedHashMap<>();
    for (Naming.Step step : steps) {
      if (step.isTarget() && step.from().pattern().equals(".*")) {
        labels.put(step.label(), step.to());
      } else {
        relabeling
            .computeIfAbsent(
                step.isTarget() ? "relabel_configs" : "metric_relabel_configs",
                key -> new ArrayList<>())
            .add(
                new YamlFlow()
                    .list("source_labels", List.of(step.isTarget() ? "__address__" : step.label()))
                    .put("regex", step.from().pattern())
                    .put("target_label", step.label())
                    .put("replacement", step.to()));
      }
    }
    Optional.ofNullable(labels.remove("job")).ifPresent(name -> yaml.put("job_name", name));
    if (!labels.isEmpty()) {
      yaml.begin("labels");
      labels.forEach(yaml::put);
      yaml.end();
    }
    relabeling.forEach(
        (key, items) -> {
          yaml.begin(key);
          items.forEach(yaml::item);
          yaml.end();
        });
    return yaml;
  }
}
