package dev.skew.monitoring.operator;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Deployment;
import dev.skew.monitoring.repository.LabelSelector;
import dev.skew.monitoring.repository.Manifest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies selectors to the namespaces of resources. */
public record NamespaceLabels(Deployment deployment) {
  public static final Fact IS_WHERE_SOUGHT =
      Origin.ASSUMED.says("a manifest without a namespace is deployed where it is looked for");

  /** The API server gives each namespace this label. */
  private static final String NAME = "kubernetes.io/metadata.name";

  /**
   * Whether a server searches the namespace of a resource. Without a selector, it searches only its
   * own.
   *
   * @param key the key of the selector in the specification of the server
   * @param confinement explains that the server has no such selector
   */
  public Conclusion searches(Manifest server, String key, Manifest resource, Fact confinement) {
    Optional<ConfigFile> stated = server.file().part("spec", key);
    if (stated.isPresent()) {
      LabelSelector selector = LabelSelector.of(stated.get());
      return select(selector, resource)
          .because(List.of(stated.get().origin().says(key + " is " + selector)));
    }
    Optional<String> own = deployment.overlays().namespaceOf(server);
    Optional<String> other = deployment.overlays().namespaceOf(resource);
    if (own.isEmpty() || other.isEmpty()) {
      return Conclusion.yes(IS_WHERE_SOUGHT);
    }
    return own.equals(other) ? Conclusion.YES : Conclusion.no(confinement);
  }

  /** Whether a selector selects the namespace of a resource. */
  private Conclusion select(LabelSelector selector, Manifest resource) {
    if (selector.requirements().isEmpty()) {
      return Conclusion.YES;
    }
    Optional<String> name = deployment.overlays().namespaceOf(resource);
    if (name.isEmpty()) {
      return Conclusion.yes(IS_WHERE_SOUGHT);
    }
    Answer byName = selector.selects(PartialLabels.ANY.with(NAME, name));
    List<Manifest> stated =
        deployment.cluster().named(name.get()).stream()
            .filter(each -> each.kind().equals("Namespace"))
            .toList();
    if (byName != Answer.UNKNOWN || stated.isEmpty()) {
      return Conclusion.of(
          byName,
          Doubt.OUTSIDE_SETTINGS,
          resource.file().originAt("metadata").says("is in the namespace " + name.get()));
    }
    return Conclusion.any(stated.stream().map(each -> selectStated(selector, each)).toList());
  }

  private Conclusion selectStated(LabelSelector selector, Manifest namespace) {
    PartialLabels stated = deployment.overlays().labelsOf(namespace.file());
    PartialLabels labels = stated.with(NAME, namespace.name());
    Answer answer = selector.selects(labels);
    return Conclusion.of(
        answer == Answer.NO && areSetByScript() ? Answer.UNKNOWN : answer,
        Doubt.OUTSIDE_SETTINGS,
        namespace
            .file()
            .originAt("metadata")
            .says("the %s has the labels %s".formatted(namespace, stated.knownLabels())));
  }

  private boolean areSetByScript() {
    return deployment.commands().stream()
        .anyMatch(
            each ->
                Stream.of("ns", "namespace", "namespaces")
                    .anyMatch(word -> each.after("label", word).isPresent()));
  }
}
