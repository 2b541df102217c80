package dev.skew.monitoring.victoria;

import dev.skew.monitoring.chart.ExporterCharts;
import dev.skew.monitoring.chart.Rendering;
import dev.skew.monitoring.chart.Values;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.repository.Subject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Renders the objects of the chart victoria-metrics-k8s-stack that affect wiring. */
public final class VictoriaStack {
  public static final String CHART = Release.VICTORIA_STACK;
  private static final int MAX_NAME_LENGTH = 63;
  private static final String NAME = "app.kubernetes.io/name";
  private static final String COMPONENT = "app.kubernetes.io/component";
  private static final List<String> CONTROL_PLANE =
      List.of("coreDns", "kubeControllerManager", "kubeEtcd", "kubeProxy", "kubeScheduler");

  private static final Pattern BUNDLED_TEMPLATE =
      Pattern.compile(
          "slack\\.monzo\\.(color|icon_emoji|link_button_text|text|title)|__alert_(silence_link|severity_prefix(_title)?)");

  private final Rendering out;
  private final Release release;
  private final ConfigFile values;
  private final String fullName;

  private VictoriaStack(Rendering out) {
    this.out = out;
    this.release = out.release();
    this.values = release.valuesOver(Values.defaults(CHART + ".yaml", release));
    this.fullName = Values.fullName(values, CHART, out.releaseName(), MAX_NAME_LENGTH);
  }

  public static void render(Rendering out) {
    VictoriaStack stack = new VictoriaStack(out);
    stack.addServers();
    stack.addAlertmanager();
    stack.addRules();
    stack.addSelfScrapes();
    stack.addExporter(ExporterCharts.STATE_METRICS, "http", ExporterCharts::addStateMetrics);
    stack.addExporter(ExporterCharts.NODE_EXPORTER, "metrics", ExporterCharts::addNodeExporter);
    stack.addKubelet();
    stack.addApiServer();
    CONTROL_PLANE.forEach(stack::addComponent);
    out.addObjectsAt("extraObjects");
  }

  /** Whether a release of the chart gives its Alertmanager a notification template. */
  public static boolean definesTemplate(String name, Repository repository) {
    return BUNDLED_TEMPLATE.matcher(name).matches()
        && repository.releases().stream()
            .anyMatch(
                each ->
                    each.chart().equals(CHART)
                        && !each.values().isFalse("alertmanager", "monzoTemplate", "enabled"));
  }

  private boolean isEnabled(String key) {
    return values.has(key) && !values.isFalse(key, "enabled");
  }

  private Mapping map(String... keys) {
    return Values.map(values, keys);
  }

  private Mapping object(String kind, String name, Mapping labels) {
    Mapping common =
        out.map(NAME, CHART, "app.kubernetes.io/instance", release.name().orElse("${RELEASE}"))
            .mergedWith(map("global", "extraLabels"));
    return out.object(kind, name, release.namespace(), common.mergedWith(labels));
  }

  private void addServer(String key, String kind, Mapping generated) {
    if (isEnabled(key)) {
      out.add(
          object(kind, fullName, map(key, "labels"))
              .with("spec", generated.mergedWith(map(key, "spec"))));
    }
  }

  private void addServers() {
    addServer("vmsingle", "VMSingle", out.map());
    addServer("vmcluster", "VMCluster", out.map());
    addServer(
        "vmagent",
        "VMAgent",
        out.map().with("remoteWrite", List.of(database("vminsert", "write"))));
    Mapping remotes = out.map().with("datasource", database("vmselect", "read"));
    if (!values.entries("vmalert", "additionalNotifierConfigs").isEmpty()) {
      remotes =
          remotes.with(
              "notifierConfigRef", out.map("name", "vmalert-" + fullName + "-additional-notifier"));
    } else if (isEnabled("alertmanager")) {
      remotes = remotes.with("notifiers", List.of(endpoint("vmalertmanager")));
    }
    addServer("vmalert", "VMAlert", remotes);
  }

  private Mapping database(String clusterComponent, String externalKey) {
    if (isEnabled("vmsingle")) {
      return endpoint("vmsingle");
    }
    return isEnabled("vmcluster") ? endpoint(clusterComponent) : map("external", "vm", externalKey);
  }

  private Mapping endpoint(String component) {
    return out.map("url", "http://" + component + "-" + fullName);
  }

  private void addAlertmanager() {
    if (!isEnabled("alertmanager")) {
      return;
    }
    Mapping spec = map("alertmanager", "spec");
    boolean usesValues =
        Stream.of("configSecret", "configRawYaml")
            .allMatch(key -> values.text("alertmanager", "spec", key).isEmpty());
    if (usesValues && values.isTrue("alertmanager", "useManagedConfig")) {
      spec = out.map().with("disableNamespaceMatcher", /* isTrue= */ true).mergedWith(spec);
      out.add(
          object("VMAlertmanagerConfig", fullName, out.map())
              .with("spec", map("alertmanager", "config")));
    } else if (usesValues) {
      String secret = "vmalertmanager-" + fullName;
      spec = spec.with("configSecret", secret);
      // Otherwise the routing may be in the values that are missing.
      if (release.provenance().doubt().isEmpty()
          || release.stated("alertmanager", "config", "route").isPresent()) {
        Mapping config =
            map("alertmanager", "config")
                .withTexts("templates", List.of("/etc/vm/templates/**/*.tmpl"));
        out.addEntry(
            secret, OperatedRouting.SECRET_KEY, config.toFile(values), Set.of(Subject.ROUTING));
      }
    }
    out.add(object("VMAlertmanager", fullName, map("alertmanager", "labels")).with("spec", spec));
  }

  /** The operator creates a Service and a VMServiceScrape for each server that it runs. */
  private void addSelfScrapes() {
    addSelfScrape("vmsingle", "vmsingle", "8428");
    addSelfScrape("vmcluster", "vminsert", "8480");
    addSelfScrape("vmcluster", "vmselect", "8481");
    addSelfScrape("vmcluster", "vmstorage", "8482");
    addSelfScrape("vmagent", "vmagent", "8429");
    addSelfScrape("vmalert", "vmalert", "8080");
    addSelfScrape("alertmanager", "vmalertmanager", "9093");
  }

  private void addSelfScrape(String key, String component, String defaultPort) {
    ConfigFile spec =
        values.part(key, "spec", component).orElseGet(() -> values.section(key, "spec"));
    if (isEnabled(key) && !spec.isTrue("disableSelfServiceScrape")) {
      String name = component + "-" + fullName;
      Mapping labels = out.map(NAME, component, "app.kubernetes.io/instance", fullName);
      Mapping port = out.port("http", spec.textOr("port", defaultPort));
      out.addService(name, release.namespace(), labels, port);
      out.add(
          out.object("VMServiceScrape", name, release.namespace(), labels)
              .with(
                  "spec",
                  selecting(labels, "http").mergedWith(Values.map(spec, "serviceScrapeSpec"))));
    }
  }

  private void addRules() {
    for (String key : List.of("additionalVictoriaMetricsMap", "extraRules")) {
      for (String name : values.entries(key).keySet()) {
        Mapping labels =
            map(key, name, "labels")
                .mergedWith(map(key, name, "additionalLabels"))
                .with(COMPONENT, "vmalert");
        release
            .stated(key, name)
            .ifPresent(
                source ->
                    out.addStated(
                        object("VMRule", CHART + "-" + name, labels)
                            .with("spec", out.map().withCopy("groups", source.part("groups"))),
                        source));
      }
    }
  }

  private void addExporter(
      String chart, String portName, BiConsumer<Rendering, ConfigFile> renderer) {
    if (isEnabled(chart)) {
      renderer.accept(out, values.section(chart));
      String name = values.text(chart, "nameOverride");
      addServiceScrape(chart, selecting(out.map(NAME, name.isEmpty() ? chart : name), portName));
    }
  }

  private void addApiServer() {
    if (isEnabled("kubeApiServer")) {
      addServiceScrape(
          "kubeApiServer",
          inNamespace("default", selecting(ExporterCharts.addApiServer(out), "https")));
    }
  }

  private void addComponent(String key) {
    if (isEnabled(key)) {
      Mapping labels =
          out.map(COMPONENT, kebabCase(key), "jobLabel", kebabCase(key))
              .mergedWith(map(key, "service", "labels"));
      Mapping port = out.port("http-metrics", values.text(key, "service", "port"));
      String namespace =
          values
              .part(key, "service", "namespace")
              .map(ConfigFile::text)
              .orElse(values.text("defaultScrapeService", "namespace"));
      out.addService(fullName + "-" + kebabCase(key), Optional.of(namespace), labels, port);
      addServiceScrape(
          key,
          inNamespace(namespace, selecting(labels, "http-metrics")).with("jobLabel", COMPONENT));
    }
  }

  private Mapping inNamespace(String namespace, Mapping spec) {
    return spec.with("namespaceSelector", out.map().withTexts("matchNames", List.of(namespace)));
  }

  private Mapping selecting(Mapping labels, String portName) {
    return out.map()
        .with("selector", out.map().with("matchLabels", labels))
        .with("endpoints", List.of(out.map("port", portName)));
  }

  private void addServiceScrape(String key, Mapping defaults) {
    if (!values.isFalse(key, "vmScrape", "enabled")) {
      Mapping stated = map(key, "vmScrape", "spec");
      boolean namesNamespace =
          !values.items(key, "vmScrape", "spec", "namespaceSelector", "matchNames").isEmpty();
      out.add(
          object("VMServiceScrape", fullName + "-" + kebabCase(key), map(key, "vmScrape", "labels"))
              .with(
                  "spec",
                  defaults.mergedWith(
                      namesNamespace ? stated : stated.without("namespaceSelector"))));
    }
  }

  private void addKubelet() {
    for (String name : values.entries("kubelet", "vmScrapes").keySet()) {
      if (isEnabled("kubelet") && !values.isFalse("kubelet", "vmScrapes", name, "enabled")) {
        Mapping spec =
            map("kubelet", "vmScrape", "spec")
                .mergedWith(map("kubelet", "vmScrapes", name, "spec"));
        out.add(
            object("VMNodeScrape", fullName + "-" + name, map("kubelet", "vmScrape", "labels"))
                .with("spec", spec));
      }
    }
  }

  private static String kebabCase(String key) {
    return key.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
  }
}
