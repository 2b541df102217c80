package dev.skew.rehearse.adopt;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.monitor.ScrapedTarget;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a target label, such as {@code job}, may take the value that an alert selects.
 */
record OwnTargetLabels(OwnSystem system, MissingNames missing) {

  /**
   * The name of a target's service, if an alert expects it in a label that the system leaves open.
   * Both {@code job="orders"} and {@code job!="orders"} do so.
   */
  Optional<String> serviceName(ScrapedTarget target, String label, WantedValue wanted) {
    Source source = Source.of(target.discovered());
    if (!source.isService() || !LabelKinds.canNameService(label) || system.states(target, label)) {
      return Optional.empty();
    }
    String current = target.labels().get(label);
    boolean expectsName =
        wanted.matchers().stream()
            .anyMatch(
                matcher -> refersTo(matcher, source.service()) && !refersTo(matcher, current));
    return expectsName ? Optional.of(source.service()) : Optional.empty();
  }

  /** Whether a matcher names a value, in order to select it or to exclude it. */
  private static boolean refersTo(LabelMatcher matcher, String value) {
    return matcher.matches(value) != matcher.isNegated();
  }

  /**
   * Whether a label may take a value that none of the selected targets has. A value that
   * contradicts the system is reported.
   */
  boolean mayAdopt(
      Selection use, List<Source> sources, String label, WantedValue wanted, ScrapedTarget target) {
    if (LabelKinds.isNamespace(label) && !mayAdoptNamespace(target.discovered(), label, wanted)) {
      return false;
    }
    List<String> values = system.valuesOf(use, sources, label);
    if (system.states(target, label)) {
      reportContradiction(target.discovered(), label, wanted, values);
      return false;
    }
    if (label.equals("region")) {
      return values.size() <= 1;
    }
    boolean wouldMergeServices =
        system.applicationsAmong(sources).size() > 1
            && LabelKinds.isIdentity(label)
            && !wanted.accepts(WantedValue.ANY);
    return !wouldMergeServices;
  }

  private void reportContradiction(
      DiscoveredTarget target, String label, WantedValue wanted, List<String> values) {
    boolean identifiesService =
        !target.service().isEmpty()
            && !LabelKinds.isNamespace(label)
            && (LabelKinds.isService(label) || LabelKinds.isInstance(label));
    if (label.equals("pod") && target.isPod()) {
      missing.reportGeneratedName(wanted, values);
    } else if (LabelKinds.isInstallation(label) || identifiesService) {
      missing.reportValue(wanted, values);
    }
  }

  /**
   * Whether a label may take a selected namespace. A system states the namespaces of its own pods,
   * but not those of exporters or proxies.
   */
  boolean mayAdoptNamespace(DiscoveredTarget target, String label, WantedValue wanted) {
    List<String> stated = statedNamespaces();
    boolean isOfWorkload =
        target.job().describesOthers()
            || label.startsWith("exported_")
            || (target.isPod() && system.isApplication(target.service()));
    if (stated.isEmpty() || !isOfWorkload || stated.stream().anyMatch(wanted::accepts)) {
      return true;
    }
    if (!wanted.accepts(OwnSystem.DEFAULT_NAMESPACE) || hasOnlyPodsIn(stated)) {
      missing.reportValue(wanted, stated);
    }
    return false;
  }

  private List<String> statedNamespaces() {
    return system.pods().stream()
        .map(DiscoveredTarget.Pod::namespace)
        .filter(name -> !name.equals(OwnSystem.DEFAULT_NAMESPACE))
        .distinct()
        .toList();
  }

  private boolean hasOnlyPodsIn(List<String> namespaces) {
    return system.pods().stream().allMatch(pod -> namespaces.contains(pod.namespace()));
  }
}
