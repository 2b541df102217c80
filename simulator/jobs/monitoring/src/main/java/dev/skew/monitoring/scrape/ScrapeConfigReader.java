package dev.skew.monitoring.scrape;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the entries of {@code scrape_configs}. */
public final class ScrapeConfigReader {
  private static final String JOB = "job";

  private ScrapeConfigReader() {}

  public static ScrapeConfig read(
      ConfigFile job, Optional<Long> defaultIntervalMillis, KubernetesDiscovery discovery) {
    return read(job, defaultIntervalMillis, discovery, TargetFiles.UNKNOWN);
  }

  public static ScrapeConfig read(
      ConfigFile job,
      Optional<Long> defaultIntervalMillis,
      KubernetesDiscovery discovery,
      TargetFiles files) {
    String name = job.text("job_name");

    PartialLabels defaults = defaultLabels(job);
    List<Sighting> sightings = discovery.sightings(job, defaults);
    Stream<Target> discovered =
        sightings.stream().flatMap(each -> each.target().stream()).distinct();
    List<Target> targets =
        Stream.concat(discovered, targets(job, defaults, files).stream()).toList();
    boolean honorsLabels = job.isTrue("honor_labels");
    Optional<Fact> otherLabels =
        targets.stream()
            .filter(each -> each.labels().isOpen())
            .findFirst()
            .map(
                each ->
                    each.origin()
                        .says("discovery can give the targets of " + name + " other labels"));
    return new ScrapeConfig(
        name,
        job.origin(),
        intervalMillis(job, defaultIntervalMillis),
        pathOf(job),
        targets,
        Relabeling.read(job.itemsOrPlaceholder("metric_relabel_configs")),
        honorsLabels,
        otherLabels,
        Optional.of(job),
        sightings,
        Conclusion.YES);
  }

  /** The labels that a job gives its targets before relabeling. */
  static PartialLabels defaultLabels(ConfigFile job) {
    PartialLabels defaults =
        PartialLabels.NONE
            .with(JOB, job.text("job_name"))
            .with("__metrics_path__", pathOf(job))
            .with("__scheme__", job.textOr("scheme", "http"));
    for (Map.Entry<String, ConfigFile> parameter : job.entries("params").entrySet()) {
      defaults =
          defaults.with(
              "__param_" + parameter.getKey(),
              parameter.getValue().texts().stream().findFirst().orElse(""));
    }
    return defaults;
  }

  private static String pathOf(ConfigFile job) {
    return job.textOr("metrics_path", "/metrics");
  }

  /** The interval of a job or of {@code global}, where zero means the inherited one. */
  public static Optional<Long> intervalMillis(ConfigFile settings, Optional<Long> inheritedMillis) {
    String text = settings.text("scrape_interval");
    return text.matches("(0[a-z]*)?") && !settings.hasTemplatedKeys()
        ? inheritedMillis
        : ScrapeConfig.interval(text);
  }

  /** The targets of a job, or of an entry of {@code alertmanagers}. */
  public static List<Target> targets(ConfigFile job, PartialLabels defaults) {
    return targets(job, defaults, TargetFiles.UNKNOWN);
  }

  private static List<Target> targets(ConfigFile job, PartialLabels defaults, TargetFiles files) {
    Relabeling relabeling = Relabeling.read(job.itemsOrPlaceholder("relabel_configs"));
    List<Target> targets = new ArrayList<>();
    job.itemsOrPlaceholder("static_configs")
        .forEach(group -> targets.addAll(inGroup(group, defaults, relabeling)));
    job.entries()
        .forEach(
            (key, discovery) -> {
              if (key.equals("file_sd_configs")) {
                targets.addAll(inFiles(discovery, defaults, relabeling, files));
              } else if (key.equals("http_sd_configs") || Placeholders.areIn(key)) {
                targets.addAll(withAnyLabels(discovery, defaults, relabeling));
              } else if (key.endsWith("_sd_configs")) {
                // The other mechanisms add only meta labels.
                Target.of(defaults.opened(), relabeling, discovery.origin())
                    .ifPresent(targets::add);
              }
            });
    return targets;
  }

  private static List<Target> inFiles(
      ConfigFile discovery, PartialLabels defaults, Relabeling relabeling, TargetFiles files) {
    List<TargetFiles.Content> contents =
        discovery.items().stream()
            .flatMap(each -> each.itemsOrPlaceholder("files").stream())
            .map(files::matching)
            .toList();
    PartialLabels labels = defaults.withUnknown(List.of("__meta_filepath"));
    List<Target> targets = new ArrayList<>();
    contents.stream()
        .flatMap(each -> each.groups().stream())
        .forEach(group -> targets.addAll(inGroup(group, labels, relabeling)));
    if (contents.isEmpty() || !contents.stream().allMatch(TargetFiles.Content::isComplete)) {
      targets.addAll(withAnyLabels(discovery, defaults, relabeling));
    }
    return targets;
  }

  private static List<Target> inGroup(
      ConfigFile group, PartialLabels defaults, Relabeling relabeling) {
    if (!group.has("targets") && group.hasTemplatedKeys()) {
      return withAnyLabels(group, defaults, relabeling);
    }
    PartialLabels own = group.labels("labels");
    PartialLabels labels = defaults.overriddenBy(own.closed());
    List<Target> targets = new ArrayList<>();
    for (ConfigFile address : group.itemsOrPlaceholder("targets")) {
      if (address.root().isScalar()
          && address.text().isEmpty()
          && !relabeling.mayWrite(Target.ADDRESS)) {
        continue;
      }
      Optional<String> text = Optional.of(address.text()).filter(Placeholders::isLiteral);
      Target.of(
              (own.isOpen() ? labels.opened() : labels).with(Target.ADDRESS, text),
              relabeling,
              address.origin())
          .map(each -> relabeling.mayWrite(Target.ADDRESS) ? each : each.withPortOf(address.text()))
          .map(each -> own.isOpen() ? each.withAnyFurtherLabels() : each)
          .ifPresent(targets::add);
    }
    return targets;
  }

  private static List<Target> withAnyLabels(
      ConfigFile place, PartialLabels defaults, Relabeling relabeling) {
    return Target.of(defaults.opened(), relabeling, place.origin())
        .map(Target::withAnyFurtherLabels)
        .stream()
        .toList();
  }
}
