package dev.skew.monitoring.victoria;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.operator.NamespaceLabels;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Deployment;
import dev.skew.monitoring.repository.LabelSelector;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Release;
import java.util.List;
import java.util.stream.Stream;

/** Which resources a VMAlert, VMAgent or VMAlertmanager selects ({@code k8stools/selectors.go}). */
final class Selection {
  private static final Fact CONVERTS =
      Origin.ASSUMED.says(
          "the VictoriaMetrics operator converts the resources of the Prometheus Operator, as it does by default");

  private static final String OPERATOR_CHART = "victoria-metrics-operator";

  private final Deployment deployment;
  private final NamespaceLabels namespaces;
  private final Conclusion converts;

  Selection(Deployment deployment) {
    this.deployment = deployment;
    this.namespaces = new NamespaceLabels(deployment);
    this.converts =
        deployment.repository().releases().stream()
            .map(
                each ->
                    each.chart().equals(VictoriaStack.CHART)
                        ? each.dependency(OPERATOR_CHART, "", OPERATOR_CHART)
                        : each)
            .filter(
                each -> each.chart().equals(OPERATOR_CHART) && !each.values().isFalse("enabled"))
            .map(Selection::convertsIn)
            .reduce(Conclusion::or)
            .orElse(Conclusion.yes(CONVERTS));
  }

  private static Conclusion convertsIn(Release operator) {
    return operator
        .stated("operator", "disable_prometheus_converter")
        .filter(ConfigFile::isTrue)
        .map(
            setting ->
                operator
                    .provenance()
                    .qualify(
                        Conclusion.no(
                            setting
                                .origin()
                                .says(
                                    "disables the conversion of the Prometheus Operator's resources"))))
        .orElse(Conclusion.YES);
  }

  /** The resources of some kinds, without the patches for them. */
  List<Manifest> all(String... kinds) {
    return deployment.objects(kinds);
  }

  /** Whether it is a resource of the Prometheus Operator. */
  static boolean isConverted(Manifest resource) {
    return !resource.kind().startsWith("VM");
  }

  /**
   * Whether a server selects a resource of either operator.
   *
   * @param prefix the prefix of the server's two selectors for that kind, such as {@code rule}
   */
  Conclusion selects(Manifest server, String prefix, Manifest resource) {
    Conclusion stated = bySelectors(server, prefix, resource);
    boolean mayBePatched =
        Stream.of(prefix + "Selector", prefix + "NamespaceSelector", "selectAllByDefault")
            .anyMatch(key -> deployment.overlays().mayPatch(server, key));
    Conclusion deployed =
        mayBePatched
            ? Conclusion.unknown(
                Doubt.OUTSIDE_SETTINGS,
                server.file().origin().says("a patch can change its selectors"))
            : server.provenance().qualify(resource.provenance().qualify(stated));
    return isConverted(resource) ? deployed.and(converts) : deployed;
  }

  private Conclusion bySelectors(Manifest server, String prefix, Manifest resource) {
    ConfigFile spec = server.spec();
    String key = prefix + "Selector";
    String namespaceKey = prefix + "NamespaceSelector";
    if (!spec.has(key) && !spec.has(namespaceKey)) {
      Origin place = spec.originAt("selectAllByDefault");
      if (Placeholders.areIn(spec.text("selectAllByDefault"))) {
        return Conclusion.unknown(
            Doubt.TEMPLATED_VALUE, place.says("selectAllByDefault is a placeholder"));
      }
      return spec.isTrue("selectAllByDefault")
          ? Conclusion.yes(place.says(server + " selects all by default"))
          : Conclusion.no(
              place.says(
                  server + " has neither " + key + " nor selectAllByDefault, and so selects none"));
    }
    LabelSelector selector = LabelSelector.at(spec, key);
    Conclusion byLabels =
        Conclusion.of(
            selector.selects(deployment.overlays().labelsOf(resource.file())),
            Doubt.OUTSIDE_SETTINGS,
            spec.originAt(key).says("the " + key + " of " + server + " is " + selector));
    Fact confinement =
        spec.originAt(key)
            .says(
                "with %s but no %s, it selects only in its own namespace"
                    .formatted(key, namespaceKey));
    return byLabels.and(namespaces.searches(server, namespaceKey, resource, confinement));
  }
}
