package dev.skew.monitoring.chart;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.repository.Subject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Renders the chart {@code prometheus}, whose servers read plain files from ConfigMaps. */
final class PrometheusChart {
  private static final String CONFIGURATION = "prometheus.yml";
  private static final String ROUTING = "alertmanager.yml";
  private static final int PROMETHEUS_3_SINCE = 26;

  /** Before this version, the team's list of jobs replaces the default jobs. */
  private static final int JOB_MAP_SINCE = 28;

  private final Rendering out;
  private final Release release;
  private final ConfigFile values;
  private final ConventionalChart alertmanager;

  PrometheusChart(Rendering out) {
    this.out = out;
    this.release = out.release();
    this.values = release.valuesOver(Values.defaults("prometheus-defaults.yaml", release));
    this.alertmanager = new ConventionalChart(out, "alertmanager", values.section("alertmanager"));
  }

  void render() {
    addServer();
    ExporterCharts.addApiServer(out);
    if (isEnabled("alertmanager")) {
      addAlertmanager();
    }
    if (isEnabled(ExporterCharts.STATE_METRICS)) {
      ExporterCharts.addStateMetrics(out, values.section(ExporterCharts.STATE_METRICS));
    }
    if (isEnabled(ExporterCharts.NODE_EXPORTER)) {
      ExporterCharts.addNodeExporter(out, values.section(ExporterCharts.NODE_EXPORTER));
    }
    if (isEnabled("prometheus-pushgateway")) {
      ConventionalChart gateway =
          new ConventionalChart(
              out, "prometheus-pushgateway", values.section("prometheus-pushgateway"));
      gateway.addService(
          List.of(gateway.port("http", "9091")), out.map("prometheus.io/probe", "pushgateway"));
    }
    out.addObjectsAt("extraManifests");
  }

  private boolean isEnabled(String section) {
    return !values.isFalse(section, "enabled");
  }

  private void addServer() {
    String name =
        Values.text(values, "server", "fullnameOverride")
            .orElse(new ConventionalChart(out, Release.PROMETHEUS, values).name() + "-server");
    ConfigFile own = Values.map(values, "server").with("fullnameOverride", name).toFile(values);
    Optional<String> replacement =
        Values.text(own, "configMapOverrideName")
            .map(each -> out.releaseName() + "-" + each)
            .or(() -> Values.text(own, "configFromSecret"));
    boolean isKnown =
        release.provenance().doubt().isEmpty() || release.stated("serverFiles").isPresent();
    if (replacement.isEmpty() && isKnown) {
      addServerFiles(name);
    }
    String tag =
        Values.text(own, "image", "tag")
            .or(() -> Values.prometheusVersion(release, PROMETHEUS_3_SINCE))
            .orElse("latest");
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--config.file="
                    + Values.text(own, "configPath").orElse("/etc/config/" + CONFIGURATION)));
    own.texts("extraFlags").forEach(flag -> arguments.add("--" + flag));
    ConventionalChart server = new ConventionalChart(out, Release.PROMETHEUS, own);
    addWorkload(
        server,
        out.map("image", "quay.io/prometheus/prometheus:" + tag).withTexts("args", arguments),
        replacement.orElse(name),
        "/etc/config");
    server.addService(
        List.of(
            out.port("http", Values.text(own, "service", "servicePort").orElse("80"))
                .with("targetPort", "9090")),
        out.map());
  }

  private void addServerFiles(String configMap) {
    Map<String, ConfigTree> files = new LinkedHashMap<>();
    for (String section : List.of("ruleFiles", "serverFiles")) {
      values
          .entries(section)
          .forEach(
              (file, merged) -> {
                files.put(file, ConfigTree.text("", merged.origin()));
                if (!file.equals(CONFIGURATION)) {
                  Values.documentsIn(release.stated(section, file).orElse(merged))
                      .forEach(each -> out.addEntry(configMap, file, each, Set.of(Subject.RULES)));
                }
              });
    }
    out.addEntry(
        configMap, CONFIGURATION, configuration().toFile(values), Set.of(Subject.PROMETHEUS));
    out.add(
        out.object("ConfigMap", configMap, release.namespace(), out.map())
            .with("data", new Mapping(files, release.origin())));
  }

  private Mapping configuration() {
    Mapping configuration =
        out.map()
            .withCopy("global", values.part("server", "global"))
            .withCopy("remote_read", Values.given(values, "server", "remoteRead"))
            .withCopy("scrape_config_files", Values.given(values, "scrapeConfigFiles"))
            .mergedWith(Values.map(values, "serverFiles", CONFIGURATION))
            .with("scrape_configs", jobs());
    if (hasUnknownJobs()) {
      configuration = configuration.withTexts("scrape_config_files", List.of("${UNKNOWN_JOBS}"));
    }
    Optional<ConfigFile> stated = Values.given(values, "server", "alertmanagers");
    if (stated.isEmpty() && !isEnabled("alertmanager")) {
      return configuration;
    }
    // The chart discovers the pods behind this Service.
    Mapping own =
        out.map()
            .with(
                "static_configs",
                List.of(out.map().withTexts("targets", List.of(alertmanager.name() + ":9093"))));
    return configuration.with(
        "alerting",
        Values.map(values, "alertRelabelConfigs")
            .with("alertmanagers", List.of(own))
            .withCopy("alertmanagers", stated));
  }

  private boolean hasUnknownJobs() {
    return release.provenance().doubt().isPresent()
        || Values.given(values, "extraScrapeConfigs")
            .filter(
                each -> Values.documentsIn(each).stream().allMatch(jobs -> jobs.items().isEmpty()))
            .isPresent();
  }

  private List<ConfigTree> jobs() {
    List<ConfigFile> stated =
        new ArrayList<>(values.items("serverFiles", CONFIGURATION, "scrape_configs"));
    boolean hasJobMap =
        release
            .majorVersion()
            .map(major -> major >= JOB_MAP_SINCE)
            .orElseGet(() -> release.stated("scrapeConfigs").isPresent());
    List<ConfigTree> jobs = new ArrayList<>();
    if (hasJobMap || !values.has("serverFiles", CONFIGURATION, "scrape_configs")) {
      values
          .entries("scrapeConfigs")
          .forEach(
              (key, job) -> {
                String name =
                    key.equals("kubernetes-api-servers") && release.isBefore(JOB_MAP_SINCE)
                        ? "kubernetes-apiservers"
                        : key;
                if (!job.isFalse("enabled")) {
                  jobs.add(
                      ConfigTree.mapOf(job)
                          .without("enabled")
                          .with("job_name", Values.text(job, "job_name").orElse(name)));
                }
              });
    }
    release
        .stated("extraScrapeConfigs")
        .map(Values::documentsIn)
        .orElse(List.of())
        .forEach(each -> stated.addAll(each.items()));
    stated.forEach(each -> jobs.add(ConfigTree.of(each)));
    return jobs;
  }

  /** Old versions of the chart have the routing under {@code alertmanagerFiles}. */
  private void addAlertmanager() {
    String name = alertmanager.name();
    Optional<ConfigFile> current = release.stated("alertmanager", "config", "route");
    Optional<ConfigFile> old =
        values.part("alertmanagerFiles", ROUTING).filter(each -> current.isEmpty());
    boolean isKnown =
        current.isPresent() || old.isPresent() || release.provenance().doubt().isEmpty();
    if (isKnown && !values.isFalse("alertmanager", "config", "enabled")) {
      Mapping merged = Values.map(values, "alertmanager", "config").without("enabled");
      Mapping routing = old.map(each -> merged.overriddenBy(ConfigTree.mapOf(each))).orElse(merged);
      out.addEntry(name, ROUTING, routing.toFile(values), Set.of(Subject.ROUTING));
      out.add(
          out.object("ConfigMap", name, release.namespace(), out.map())
              .with(
                  "data",
                  Values.map(values, "alertmanager", "templates").with(ROUTING, routing.toYaml())));
    }
    String path =
        Values.text(alertmanager.values(), "extraArgs", "config.file")
            .orElse("/etc/alertmanager/" + ROUTING);
    addWorkload(
        alertmanager,
        out.map("image", "quay.io/prometheus/alertmanager")
            .withTexts("args", List.of("--config.file=" + path)),
        name,
        "/etc/alertmanager");
    alertmanager.addService(List.of(out.port("http", "9093")), out.map());
  }

  private void addWorkload(
      ConventionalChart chart, Mapping container, String configMap, String directory) {
    ConfigFile own = chart.values();
    List<ConfigTree> mounts =
        new ArrayList<>(List.of(out.map("name", "config", "mountPath", directory)));
    List<ConfigTree> volumes =
        new ArrayList<>(
            List.of(out.map("name", "config").with("configMap", out.map("name", configMap))));
    for (String key :
        List.of(
            "extraVolumeMounts",
            "extraConfigmapMounts",
            "extraSecretMounts",
            "extraHostPathMounts")) {
      own.items(key)
          .forEach(each -> mounts.add(Values.pick(each, List.of("name", "mountPath", "subPath"))));
    }
    own.items("extraVolumes").forEach(each -> volumes.add(ConfigTree.of(each)));
    own.items("extraConfigmapMounts")
        .forEach(
            each ->
                volumes.add(
                    out.map("name", each.text("name"))
                        .with("configMap", out.map("name", each.text("configMap")))));
    own.items("extraSecretMounts")
        .forEach(
            each ->
                volumes.add(
                    out.map("name", each.text("name"))
                        .with("secret", Values.pick(each, List.of("secretName")))));
    chart.addWorkload(
        "Deployment", container.with("name", chart.chart()).with("volumeMounts", mounts), volumes);
  }
}
