package dev.skew.monitoring.chart;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** Renders the Services that kube-prometheus-stack scrapes, and their monitors. */
final class StackTargets {
  private static final String MONITOR = "serviceMonitor";
  private static final Optional<String> SYSTEM = Optional.of("kube-system");

  private final Stack stack;
  private final Rendering out;
  private final ConfigFile values;

  /** Something to scrape, with the key of its values and the suffix of its objects. */
  private record Component(String section, String name, Optional<String> namespace) {}

  StackTargets(Stack stack) {
    this.stack = stack;
    this.out = stack.out();
    this.values = stack.values();
  }

  void render() {
    if (stack.isEnabled("kubernetesServiceMonitors")) {
      ifEnabled(
          new Component("kubeApiServer", "apiserver", Optional.of("default")), this::addApiServer);
      ifEnabled(
          new Component("kubelet", "kubelet", Values.text(values, "kubelet", "namespace")),
          this::addKubelet);
      ifEnabled(new Component("coreDns", "coredns", SYSTEM), this::addSystemService);
      ifEnabled(new Component("kubeDns", "kube-dns", SYSTEM), this::addSystemService);
      ifEnabled(
          new Component("kubeControllerManager", "kube-controller-manager", SYSTEM),
          this::addSystemService);
      ifEnabled(new Component("kubeEtcd", "kube-etcd", SYSTEM), this::addSystemService);
      ifEnabled(new Component("kubeProxy", "kube-proxy", SYSTEM), this::addSystemService);
      ifEnabled(new Component("kubeScheduler", "kube-scheduler", SYSTEM), this::addSystemService);
    }
    ifEnabled(new Component("prometheus", "prometheus", stack.namespace()), this::addServer);
    ifEnabled(new Component("alertmanager", "alertmanager", stack.namespace()), this::addServer);
    ifEnabled(
        new Component("prometheusOperator", "operator", stack.namespace()), this::addOperator);
    if (stack.isEnabled("kubeStateMetrics")) {
      ExporterCharts.addStateMetrics(out, values.section(ExporterCharts.STATE_METRICS));
    }
    if (stack.isEnabled("nodeExporter")) {
      ExporterCharts.addNodeExporter(out, values.section(ExporterCharts.NODE_EXPORTER));
    }
    if (stack.isEnabled("grafana")) {
      ExporterCharts.addGrafana(out, values.section("grafana"));
    }
  }

  private void ifEnabled(Component component, Consumer<Component> renderer) {
    if (stack.isEnabled(component.section)) {
      renderer.accept(component);
    }
  }

  private MonitorSettings settingsOf(Component component) {
    return MonitorSettings.at(values, component.section, MONITOR);
  }

  private void addApiServer(Component component) {
    addMonitor(
        component,
        ExporterCharts.addApiServer(out),
        List.of(settingsOf(component).endpoint("https")));
  }

  /** The operator creates the Service. */
  private void addKubelet(Component component) {
    MonitorSettings settings = settingsOf(component);
    ConfigFile stated = settings.values();
    Mapping labels = out.map("app.kubernetes.io/name", "kubelet", "k8s-app", "kubelet");
    out.addService(
        stack.nameOf("kubelet"),
        component.namespace,
        labels,
        out.port("https-metrics", "10250"),
        out.port("http-metrics", "10255"));
    String scheme = stated.isFalse("https") ? "http" : "https";
    Mapping main = settings.endpoint(scheme + "-metrics").with("scheme", scheme);
    List<Mapping> endpoints =
        new ArrayList<>(stated.isFalse("kubelet") ? List.of() : List.of(main));
    for (String key : List.of("cAdvisor", "probes", "resource")) {
      if (!stated.isFalse(key)) {
        endpoints.add(
            main.without("relabelings")
                .without("metricRelabelings")
                .with(
                    "path",
                    Values.text(stated, key + "Path")
                        .orElse("/metrics/" + key.toLowerCase(Locale.ROOT)))
                .withCopy(
                    "interval",
                    Values.given(stated, "interval")
                        .or(() -> Values.given(stated, key + "Interval")))
                .withCopy("relabelings", Values.given(stated, key + "Relabelings"))
                .withCopy("metricRelabelings", Values.given(stated, key + "MetricRelabelings")));
      }
    }
    addMonitor(component, labels, endpoints);
  }

  private void addSystemService(Component component) {
    String port = Values.text(values, component.section, MONITOR, "port").orElse("http-metrics");
    String number = Values.text(values, component.section, "service", "port").orElse("${PORT}");
    addService(
        component,
        out.map("jobLabel", component.name),
        out.map().with("ports", List.of(out.port(port, number))));
    addMonitor(
        component, stack.selectorOf(component.name), List.of(settingsOf(component).endpoint(port)));
  }

  private void addServer(Component component) {
    ConfigFile spec = values.section(component.section, component.section + "Spec");
    String port = spec.text("portName");
    List<ConfigTree> ports =
        new ArrayList<>(
            List.of(
                out.port(port, values.text(component.section, "service", "port")),
                out.port("reloader-web", "8080")));
    values
        .items(component.section, "service", "additionalPorts")
        .forEach(each -> ports.add(ConfigTree.of(each)));
    Mapping pods =
        out.map("app.kubernetes.io/name", component.name)
            .with(
                component.name.equals("prometheus")
                    ? "operator.prometheus.io/name"
                    : "alertmanager",
                stack.serverName(component.name));
    Mapping marker = out.map("self-monitor", "true");
    addService(component, marker, out.map().with("ports", ports).with("selector", pods));
    MonitorSettings settings = settingsOf(component);
    addMonitor(
        component,
        stack.selectorOf(component.name).mergedWith(marker),
        List.of(
            settings
                .endpoint(port)
                .with("path", spec.text("routePrefix").replaceFirst("/$", "") + "/metrics"),
            settings.endpoint("reloader-web")));
  }

  private void addOperator(Component component) {
    boolean isPlain = values.isFalse(component.section, "tls", "enabled");
    String scheme = isPlain ? "http" : "https";
    addService(
        component,
        out.map(),
        out.map().with("ports", List.of(out.port(scheme, isPlain ? "8080" : "443"))));
    addMonitor(
        component,
        stack.selectorOf(component.name),
        List.of(settingsOf(component).endpoint(scheme).with("scheme", scheme)));
  }

  private void addService(Component component, Mapping ownLabels, Mapping spec) {
    if (!values.isFalse(component.section, "service", "enabled")) {
      Mapping labels =
          stack
              .labelsOf(component.name)
              .mergedWith(ownLabels)
              .mergedWith(Values.map(values, component.section, "service", "labels"));
      out.add(
          out.object("Service", stack.nameOf(component.name), component.namespace, labels)
              .with("spec", spec));
    }
  }

  private void addMonitor(Component component, Mapping selected, List<Mapping> endpoints) {
    MonitorSettings settings = settingsOf(component);
    ConfigFile stated = settings.values();
    if (stated.isFalse("enabled") || stated.isFalse("selfMonitor")) {
      return;
    }
    Optional<String> namespace =
        values.isTrue("prometheus", "prometheusSpec", "ignoreNamespaceSelectors")
            ? component.namespace
            : stack.namespace();
    Mapping labels =
        stack.labelsOf(component.name).mergedWith(Values.map(stated, "additionalLabels"));
    Mapping spec =
        settings
            .spec("ServiceMonitor", selected, endpoints)
            .withCopy("selector", Values.given(stated, "selector"))
            .with("namespaceSelector", settings.namespaces(component.namespace));
    out.add(
        out.object("ServiceMonitor", stack.nameOf(component.name), namespace, labels)
            .with("spec", spec));
  }
}
