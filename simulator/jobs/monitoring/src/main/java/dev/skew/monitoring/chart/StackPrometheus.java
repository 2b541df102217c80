package dev.skew.monitoring.chart;

import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import dev.skew.monitoring.repository.Provenance;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Renders the Prometheus resource of kube-prometheus-stack. */
final class StackPrometheus {
  static final List<String> SELECTED_KINDS =
      List.of("rule", "serviceMonitor", "podMonitor", "probe", "scrapeConfig");
  static final List<String> COPIED_KEYS =
      List.of(
          "scrapeInterval",
          "scrapeTimeout",
          "evaluationInterval",
          "externalLabels",
          "prometheusExternalLabelName",
          "replicaExternalLabelName",
          "enableFeatures",
          "enableRemoteWriteReceiver",
          "enableOTLPReceiver",
          "remoteRead",
          "remoteWrite",
          "scrapeClasses",
          "sampleLimit",
          "enforcedSampleLimit",
          "enforcedTargetLimit",
          "enforcedLabelLimit",
          "enforcedLabelNameLengthLimit",
          "enforcedLabelValueLengthLimit",
          "secrets",
          "configMaps",
          "volumes",
          "volumeMounts",
          "portName",
          "routePrefix",
          "ignoreNamespaceSelectors",
          "overrideHonorLabels",
          "enforcedNamespaceLabel",
          "excludedFromEnforcement",
          "prometheusRulesExcludedFromEnforce",
          "arbitraryFSAccessThroughSMs",
          "serviceDiscoveryRole");

  /** The chart stores these in Secrets. Here they stay in the resource, with their origins. */
  static final List<String> PLAIN_LISTS =
      List.of(
          "additionalScrapeConfigs",
          "additionalAlertManagerConfigs",
          "additionalAlertRelabelConfigs");

  /** The chart omits these if they are null, and writes the other selectors as empty maps. */
  private static final List<String> REMOVABLE_SELECTORS =
      List.of("ruleSelector", "scrapeConfigSelector", "scrapeConfigNamespaceSelector");

  private static final int PROMETHEUS_3_SINCE = 67;

  private final Stack stack;
  private final Rendering out;
  private final ConfigFile values;

  StackPrometheus(Stack stack) {
    this.stack = stack;
    this.out = stack.out();
    this.values = stack.values().section("prometheus", "prometheusSpec");
  }

  void render() {
    boolean isAgent = stack.values().isTrue("prometheus", "agentMode");
    Mapping spec = Values.pick(values, COPIED_KEYS).withCopy("replicas", values.part("replicas"));
    for (String kind : SELECTED_KINDS) {
      spec =
          withSelector(
              spec, kind + "Selector", !values.isFalse(kind + "SelectorNilUsesHelmValues"));
      spec = withSelector(spec, kind + "NamespaceSelector", /* defaultsToRelease= */ false);
    }
    for (String key : PLAIN_LISTS) {
      spec = withList(spec, key);
    }
    for (String key : List.of("prometheusExternalLabelName", "replicaExternalLabelName")) {
      spec = values.isTrue(key + "Clear") ? spec.with(key, "") : spec;
    }
    Optional<String> version =
        Values.text(values, "version")
            .or(() -> Values.text(values, "image", "tag"))
            .or(() -> Values.prometheusVersion(out.release(), PROMETHEUS_3_SINCE));
    if (version.isPresent()) {
      spec = spec.with("version", version.get());
    }
    if (!isAgent && !values.isTrue("disableAlerting") && !alertmanagers().isEmpty()) {
      spec = spec.with("alerting", out.map().with("alertmanagers", alertmanagers()));
    }
    spec = spec.mergedWith(Values.map(values, "additionalConfig"));
    // Releases can share their values, so only the place of the release identifies the server.
    out.add(
        out.object(
                isAgent ? "PrometheusAgent" : "Prometheus",
                stack.serverName("prometheus"),
                stack.namespace(),
                stack.labelsOf("prometheus"))
            .with("spec", new Mapping(spec.entries(), out.release().origin())),
        provenance());
  }

  private Provenance provenance() {
    Provenance usual = out.release().provenance();
    return Stream.concat(
            Stream.of(values),
            SELECTED_KINDS.stream()
                .flatMap(kind -> values.part(kind + "SelectorNilUsesHelmValues").stream()))
        .filter(each -> Placeholders.areIn(each.text()))
        .findFirst()
        .map(each -> usual.doubting(each.origin().says("is filled in at deployment")))
        .orElse(usual);
  }

  private Mapping withSelector(Mapping spec, String key, boolean defaultsToRelease) {
    if (Values.given(values, key).isPresent()) {
      return spec.withCopy(key, values.part(key));
    }
    if (defaultsToRelease) {
      return spec.with(key, out.map().with("matchLabels", out.map("release", out.releaseName())));
    }
    return REMOVABLE_SELECTORS.contains(key) && !values.has(key) ? spec : spec.with(key, out.map());
  }

  private Mapping withList(Mapping spec, String key) {
    ConfigFile secret = values.section(key + "Secret");
    if (secret.has("name")
        && (secret.isTrue("enabled") || !key.equals("additionalScrapeConfigs"))) {
      return spec.with(key, Values.pick(secret, List.of("name", "key", "optional")));
    }
    if (Values.given(values, key).isEmpty()) {
      return spec;
    }
    Optional<ConfigFile> list =
        out.release()
            .stated("prometheus", "prometheusSpec", key)
            .flatMap(each -> Values.documentsIn(each).stream().findFirst());
    return list.isPresent()
        ? spec.withCopy(key, list)
        : spec.with(key, out.map("name", "${SECRET}", "key", key));
  }

  private List<ConfigTree> alertmanagers() {
    if (Values.given(values, "alertingEndpoints").isPresent() || !stack.isEnabled("alertmanager")) {
      return values.items("alertingEndpoints").stream().map(ConfigTree::of).toList();
    }
    ConfigFile own = stack.values().section("alertmanager");
    Mapping endpoint =
        out.map("name", stack.nameOf("alertmanager"))
            .withCopy("port", own.part("alertmanagerSpec", "portName"))
            .withCopy("pathPrefix", own.part("alertmanagerSpec", "routePrefix"))
            .withCopy("apiVersion", own.part("apiVersion"));
    return List.of(
        stack.namespace().map(each -> endpoint.with("namespace", each)).orElse(endpoint));
  }
}
