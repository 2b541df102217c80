package dev.skew.monitoring.operator;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Version;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Deployment;
import dev.skew.monitoring.repository.LabelSelector;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Overlays;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.rules.RuleLoading;
import dev.skew.monitoring.rules.RuleUnit;
import java.util.List;
import java.util.Optional;

/**
 * Which resources a Prometheus or an Alertmanager of the operator selects.
 *
 * @param namespace the namespace of the server; empty if it is not known
 */
public record OperatorSelection(
    Manifest manifest, ConfigFile spec, Optional<String> namespace, Deployment deployment)
    implements RuleLoading {
  public static final Fact HAS_SELECTED_LABELS =
      Origin.ASSUMED.says(
          "a server selects the labels of your resources where these files do not state the values that it wants");

  /** The servers of a kind, which is {@code Prometheus} or {@code Alertmanager}. */
  static List<OperatorSelection> ofKind(String kind, Deployment deployment) {
    Overlays overlays = deployment.overlays();
    return deployment.objects(kind).stream()
        .filter(server -> server.file().has("spec"))
        .map(
            server ->
                new OperatorSelection(
                    server, server.spec(), overlays.namespaceOf(server), deployment))
        .toList();
  }

  /**
   * A prefix such as {@code serviceMonitor}, which starts the names of its selectors and of its
   * jobs.
   */
  static String prefixOf(Manifest resource) {
    String kind = resource.kind();
    return kind.equals("PrometheusRule")
        ? "rule"
        : Character.toLowerCase(kind.charAt(0)) + kind.substring(1);
  }

  /** The release that runs. The image takes precedence over {@code version}. */
  public Optional<Version> version() {
    String tag = spec.text("image").replaceFirst("@.*", "").replaceFirst(".*:", "");
    return Version.parse(tag, spec.originAt("image"))
        .or(() -> Version.parse(spec.text("version"), spec.originAt("version")));
  }

  /** The release of kube-prometheus-stack that creates the server. */
  public Optional<Release> release() {
    return deployment.repository().releases().stream()
        .filter(each -> each.chart().equals(Release.STACK) && each.origin().equals(spec.origin()))
        .findFirst();
  }

  @Override
  public Optional<Conclusion> loads(RuleUnit unit) {
    return resourceOf(unit).map(resource -> isStarted().and(selects(resource)));
  }

  @Override
  public RuleUnit asLoaded(RuleUnit unit) {
    Optional<EnforcedLabel> label =
        resourceOf(unit)
            .flatMap(
                resource ->
                    EnforcedLabel.of(
                        spec, resource.kind(), Identity.of(resource, deployment.overlays())));
    return new RuleChanges(label, version().filter(each -> each.major() < 3).isPresent())
        .applyTo(unit);
  }

  private static Optional<Manifest> resourceOf(RuleUnit unit) {
    return unit.form() == RuleUnit.Form.RESOURCE ? unit.resource() : Optional.empty();
  }

  public Conclusion selects(Manifest resource) {
    String labelKey = prefixOf(resource) + "Selector";
    String namespaceKey = prefixOf(resource) + "NamespaceSelector";
    Conclusion stated =
        unlessOverridden(labelKey, byLabels(labelKey, resource))
            .and(unlessOverridden(namespaceKey, byNamespace(namespaceKey, resource)))
            .and(isWatched(resource));
    if (resource.isPresumed() && !stated.isPossible()) {
      return Conclusion.unknown(
              Doubt.OUTSIDE_SETTINGS,
              resource.file().origin().says("the chart may give its monitor further labels"))
          .because(stated.evidence());
    }
    return resource.provenance().qualify(manifest.provenance().qualify(stated));
  }

  /** Turns a no into unknown if the key on which it rests can get another value. */
  Conclusion unlessOverridden(String key, Conclusion stated) {
    return stated.isPossible()
        ? stated
        : overrideOf(key)
            .map(
                fact -> Conclusion.unknown(Doubt.OUTSIDE_SETTINGS, fact).because(stated.evidence()))
            .orElse(stated);
  }

  /** Why a key of the spec can have another value in the cluster. */
  Optional<Fact> overrideOf(String key) {
    if (!spec.has(key) && spec.hasTemplatedKeys()) {
      return Optional.of(spec.origin().says("a template may add " + key));
    }
    return deployment.overlays().mayPatch(manifest, key)
        ? Optional.of(spec.originAt(key).says("a patch may change " + key))
        : manifest.provenance().doubt();
  }

  private Conclusion isWatched(Manifest resource) {
    return release()
        .map(
            each ->
                WatchedNamespaces.include(
                    each, resource.kind(), deployment.overlays().namespaceOf(resource)))
        .orElse(Conclusion.YES);
  }

  /** Whether the operator runs any pod of the server. */
  public Conclusion isStarted() {
    return spec.text("replicas").equals("0")
        ? unlessOverridden(
            "replicas", Conclusion.no(spec.originAt("replicas").says("the server has no replicas")))
        : Conclusion.YES;
  }

  private Conclusion byLabels(String key, Manifest resource) {
    Optional<LabelSelector> selector = spec.part(key).map(LabelSelector::of);
    if (selector.isEmpty()) {
      return Conclusion.no(spec.origin().says("has no " + key + ", and so selects none"));
    }
    PartialLabels labels = deployment.overlays().labelsOf(resource.file());
    Fact setting = spec.originAt(key).says(key + " is " + selector.get());
    Answer answer = selector.get().selects(labels);
    return answer == Answer.UNKNOWN
            && selector.get().acceptingAnyForPlaceholders().selects(labels) == Answer.YES
        ? Conclusion.yes(setting, HAS_SELECTED_LABELS)
        : Conclusion.of(answer, Doubt.TEMPLATED_VALUE, setting);
  }

  private Conclusion byNamespace(String key, Manifest resource) {
    Fact confinement =
        spec.origin().says("has no " + key + ", and so selects only in its own namespace");
    return new NamespaceLabels(deployment).searches(manifest, key, resource, confinement);
  }
}
