package dev.skew.monitoring.operator;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Release;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The namespaces in which the operator of kube-prometheus-stack sees resources. */
final class WatchedNamespaces {
  private static final String OPERATOR = "prometheusOperator";

  private WatchedNamespaces() {}

  /** Yes also if the namespace, or one of the watched ones, is not known. */
  static Conclusion include(Release release, String kind, Optional<String> namespace) {
    if (namespace.isEmpty()
        || release.stated(OPERATOR, "enabled").filter(ConfigFile::isFalse).isPresent()) {
      return Conclusion.YES;
    }
    List<String> allowed = ofKind(release, kind);
    if (allowed.isEmpty()) {
      allowed = ofAllKinds(release);
    }
    boolean isWatched =
        allowed.isEmpty()
            ? !listAt(release, OPERATOR, "denyNamespaces").contains(namespace.get())
            : allowed.contains(namespace.get()) || allowed.stream().anyMatch(Placeholders::areIn);
    return isWatched
        ? Conclusion.YES
        : Conclusion.no(
            release
                .values()
                .originAt(OPERATOR)
                .says("the operator does not watch the namespace " + namespace.get()));
  }

  private static List<String> ofKind(Release release, String kind) {
    return switch (kind) {
      case "Prometheus" -> listAt(release, OPERATOR, "prometheusInstanceNamespaces");
      case "Alertmanager" -> listAt(release, OPERATOR, "alertmanagerInstanceNamespaces");
      case "AlertmanagerConfig" -> listAt(release, OPERATOR, "alertmanagerConfigNamespaces");
      default -> List.of();
    };
  }

  private static List<String> ofAllKinds(Release release) {
    List<String> names = new ArrayList<>(listAt(release, OPERATOR, "namespaces", "additional"));
    if (release
        .stated(OPERATOR, "namespaces", "releaseNamespace")
        .filter(ConfigFile::isTrue)
        .isPresent()) {
      names.add(
          release
              .stated("namespaceOverride")
              .map(ConfigFile::text)
              .filter(name -> !name.isEmpty())
              .or(release::namespace)
              .orElse("${NAMESPACE}"));
    }
    return names;
  }

  private static List<String> listAt(Release release, String... keys) {
    return release.stated(keys).map(ConfigFile::textsOrPlaceholder).orElse(List.of());
  }
}
