package dev.skew.rehearse.adopt;

import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlBlock;
import dev.skew.kernel.text.YamlFlow;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.promql.Mode;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes the user's profile with adopted names. */
final class ProfileText {
  private static final String JOBS = "jobs";
  private static final String SERVICES = "services";
  private static final String JOB_NAME = "job_name";

  private ProfileText() {}

  /**
   * @param metrics entries in YAML
   * @param isPlanned whether the services are those of the automatic plan
   */
  static String of(
      MonitoringProfile declared,
      Mode mode,
      Naming naming,
      AdoptedExporters exporters,
      List<String> metrics,
      boolean isPlanned) {
    YamlBlock added = new YamlBlock();
    if (mode != declared.mode()) {
      added.put("promql_mode", mode == Mode.V2 ? 2 : 3);
    }
    added.put(JOBS, sources(naming, /* areServices= */ false));
    YamlBlock services = sources(naming, true).merged(exporters.settings(), "", path -> {});
    if (isPlanned && !services.isEmpty()) {
      added.comment("The services of the automatic plan. With your own scenario, use its names.");
    }
    added.put(SERVICES, services);
    YamlBlock entries = new YamlBlock();
    metrics.forEach(entries::item);
    added.put("metrics", entries);
    return declared
        .source()
        .map(ProfileText::read)
        .orElseGet(YamlBlock::new)
        .merged(added, "", path -> {})
        .toString();
  }

  /** A job that has only a name becomes a map, so that it can be merged. */
  private static YamlBlock read(SourceText file) {
    YamlValue root =
        YamlValue.read(
            file.text(), new YamlTree.Kind("a profile", JOBS), new Problems(file.name()));
    if (MonitoringProfile.BUILT_IN.contains(file.name()) || root == null || !root.isMap()) {
      return new YamlBlock()
          .put("extends", root == null || root.isMap() ? file.name() : root.text());
    }
    YamlBlock profile = new YamlBlock();
    root.entries()
        .forEach(
            (key, value) -> {
              if (key.equals(JOBS) || key.equals(SERVICES)) {
                YamlBlock jobs = new YamlBlock();
                value
                    .entries()
                    .forEach(
                        (name, job) -> {
                          if (job.isScalar()) {
                            jobs.put(name, new YamlBlock().copy(JOB_NAME, job));
                          } else {
                            jobs.copy(name, job);
                          }
                        });
                profile.put(key, jobs);
              } else {
                profile.copy(key, value);
              }
            });
    return profile;
  }

  private static YamlBlock sources(Naming naming, boolean areServices) {
    Map<String, List<Naming.Step>> byName = new TreeMap<>();
    for (Naming.Step step : naming.steps()) {
      Source source = step.source();
      if (source.service().isEmpty() != areServices) {
        byName
            .computeIfAbsent(
                areServices ? source.service() : source.job().label(), key -> new ArrayList<>())
            .add(step);
      }
    }
    YamlBlock sources = new YamlBlock();
    byName.forEach((name, steps) -> sources.put(name, settings(steps)));
    return sources;
  }

  private static YamlBlock settings(List<Naming.Step> steps) {
    YamlBlock settings = new YamlBlock();
    YamlBlock labels = new YamlBlock();
    YamlBlock targets = new YamlBlock();
    YamlBlock series = new YamlBlock();
    for (Naming.Step step : steps) {
      if (!step.isTarget() || !step.from().pattern().equals(".*")) {
        (step.isTarget() ? targets : series)
            .item(
                new YamlFlow()
                    .list("source_labels", List.of(step.isTarget() ? "__address__" : step.label()))
                    .put("regex", step.from().pattern())
                    .put("target_label", step.label())
                    .put("replacement", step.to()));
      } else if (step.label().equals("job")) {
        settings.put(JOB_NAME, step.to());
      } else {
        labels.put(step.label(), step.to());
      }
    }
    return settings
        .put("labels", labels)
        .put("relabel_configs", targets)
        .put("metric_relabel_configs", series);
  }
}
