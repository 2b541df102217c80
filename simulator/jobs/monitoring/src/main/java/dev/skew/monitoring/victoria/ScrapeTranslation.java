package dev.skew.monitoring.victoria;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import dev.skew.monitoring.repository.Manifest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Rewrites a scrape resource as its counterpart of the Prometheus Operator, or as plain jobs if it
 * has none.
 *
 * @param template the relabeling steps that the agent appends for this kind
 */
record ScrapeTranslation(ScrapeKind kind, Manifest resource, List<ConfigFile> template) {
  boolean hasCounterpart() {
    return kind != ScrapeKind.STATIC && kind != ScrapeKind.NODE;
  }

  boolean isConverted() {
    return Selection.isConverted(resource);
  }

  Manifest asMonitor() {
    if (isConverted() && template.isEmpty()) {
      return resource;
    }
    ConfigFile spec = resource.spec();
    Mapping translated =
        switch (kind) {
          case SERVICE -> withEndpoints(spec, "endpoints");
          case POD -> withEndpoints(spec, "podMetricsEndpoints");
          case PROBE -> probe(spec);
          case CONFIG ->
              endpoint(spec)
                  .withCopy("metricsPath", spec.part("path"))
                  .withCopy("scrapeInterval", intervalOf(spec));
          case STATIC, NODE -> throw new IllegalStateException(resource + " has no counterpart");
        };
    return new Manifest(
        ConfigTree.mapOf(resource.file()).with("spec", translated).toFile(resource.file()),
        resource.source(),
        resource.provenance());
  }

  private Mapping withEndpoints(ConfigFile spec, String key) {
    return ConfigTree.mapOf(spec).with(key, spec.items(key).stream().map(this::endpoint).toList());
  }

  private Mapping endpoint(ConfigFile endpoint) {
    return ConfigTree.mapOf(endpoint)
        .withCopy("interval", intervalOf(endpoint))
        .with(
            "relabelings",
            withTemplate(endpoint.items(isConverted() ? "relabelings" : "relabelConfigs")))
        .with(
            "metricRelabelings",
            RelabelSteps.plain(
                endpoint.items(isConverted() ? "metricRelabelings" : "metricRelabelConfigs")));
  }

  private Mapping probe(ConfigFile spec) {
    Mapping targets = ConfigTree.emptyMap(spec.originAt("targets"));
    Optional<ConfigFile> listed =
        spec.part("targets", "static").or(() -> spec.part("targets", "staticConfig"));
    if (listed.isPresent()) {
      targets =
          targets.with(
              "staticConfig",
              probed(listed.get()).withCopy("static", listed.get().part("targets")));
    }
    Optional<ConfigFile> discovered =
        spec.part("targets", "ingress")
            .or(() -> spec.items("targets", "kubernetes").stream().findFirst());
    if (discovered.isPresent()) {
      targets = targets.with("ingress", probed(discovered.get()));
    }
    return endpoint(spec)
        .without("relabelings")
        .withCopy("prober", spec.part("vmProberSpec"))
        .with("targets", targets);
  }

  private Mapping probed(ConfigFile targets) {
    return ConfigTree.mapOf(targets)
        .with("relabelingConfigs", withTemplate(targets.items("relabelingConfigs")));
  }

  /** The entries of {@code scrape_configs} for a kind without a counterpart. */
  List<ConfigFile> asJobs(String namespace) {
    ConfigFile spec = resource.spec();
    String name = namespace + "/" + resource.name();
    if (kind == ScrapeKind.NODE) {
      return List.of(nodeJob(spec, name).toFile(spec));
    }
    List<ConfigFile> jobs = new ArrayList<>();
    List<Mapping> naming =
        spec.part("jobName").map(each -> setting("job", each.text())).stream().toList();
    for (ConfigFile endpoint : spec.items("targetEndpoints")) {
      Mapping group =
          ConfigTree.emptyMap(endpoint.origin())
              .withCopy("targets", endpoint.part("targets"))
              .withCopy("labels", endpoint.part("labels"));
      jobs.add(
          job(endpoint, name + "/" + jobs.size(), naming)
              .with("static_configs", List.of(group))
              .toFile(spec));
    }
    return jobs;
  }

  private Mapping nodeJob(ConfigFile spec, String name) {
    List<Mapping> steps = new ArrayList<>(List.of(fromNode("node", "name"), setting("job", name)));
    spec.texts("targetLabels").stream()
        .map(label -> label.replaceAll("\\W", "_"))
        .forEach(label -> steps.add(fromNode(label, "label_" + label)));
    spec.part("jobLabel")
        .ifPresent(
            label -> steps.add(fromNode("job", "label_" + label.text().replaceAll("\\W", "_"))));
    return job(spec, name, steps)
        .with(
            "kubernetes_sd_configs",
            List.of(ConfigTree.emptyMap(spec.origin()).with("role", "node")));
  }

  private Mapping job(ConfigFile endpoint, String name, List<Mapping> generatedSteps) {
    return ConfigTree.emptyMap(endpoint.origin())
        .with("job_name", kind.prefix() + "/" + name)
        .withCopy("metrics_path", endpoint.part("path"))
        .withCopy("scheme", endpoint.part("scheme"))
        .withCopy("params", endpoint.part("params"))
        .withCopy("scrape_interval", intervalOf(endpoint))
        .withCopy("honor_labels", endpoint.part("honorLabels"))
        .with(
            "relabel_configs",
            Stream.concat(
                    generatedSteps.stream(),
                    withTemplate(endpoint.items("relabelConfigs")).stream())
                .toList())
        .withCopy("metric_relabel_configs", endpoint.part("metricRelabelConfigs"));
  }

  private Mapping setting(String label, String value) {
    return ConfigTree.emptyMap(resource.file().origin())
        .with("target_label", label)
        .with("replacement", value);
  }

  private Mapping fromNode(String label, String metaLabel) {
    return setting(label, "$1")
        .with("regex", "(.+)")
        .withTexts("source_labels", List.of("__meta_kubernetes_node_" + metaLabel));
  }

  private List<Mapping> withTemplate(List<ConfigFile> steps) {
    return RelabelSteps.plain(Stream.concat(steps.stream(), template.stream()).toList());
  }

  private static Optional<ConfigFile> intervalOf(ConfigFile endpoint) {
    return endpoint.part("scrape_interval").or(() -> endpoint.part("interval"));
  }
}
