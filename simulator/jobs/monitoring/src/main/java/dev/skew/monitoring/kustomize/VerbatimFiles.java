package dev.skew.monitoring.kustomize;

import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.repository.GitOpsSource;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Repository;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files that Flux or Argo CD applies without filling in variables. */
public final class VerbatimFiles {
  /** Argo CD can choose a plugin that the Application does not name. */
  private static final Pattern PLUGIN = Pattern.compile("[cC]onfigManagementPlugin|argocd-cmp");

  private final Map<String, Fact> reasons = new TreeMap<>();

  public VerbatimFiles(Repository repository) {
    boolean hasPlugins = repository.mentions(PLUGIN);
    boolean patchesFlux =
        Stream.concat(
                repository.kustomizations().stream(),
                repository.ofKind("Kustomization").stream().map(Manifest::file))
            .anyMatch(each -> each.mentions("postBuild"));
    Set<String> filled = new TreeSet<>();
    for (Inclusions.Applied each : new Inclusions(repository).applied()) {
      boolean isFlux = each.source().kind() == GitOpsSource.Kind.FLUX_KUSTOMIZATION;
      boolean mayFill =
          each.source().settings().at(isFlux ? "postBuild" : "plugin") != null
              || (isFlux ? patchesFlux : hasPlugins)
              || !each.deployer().unapplied().isEmpty();
      if (mayFill) {
        filled.addAll(each.files());
      } else {
        Fact reason =
            each.deployer()
                .file()
                .origin()
                .says("applies the file without " + (isFlux ? "postBuild" : "a plugin"));
        each.files().forEach(file -> reasons.putIfAbsent(file, reason));
      }
    }
    reasons.keySet().removeAll(filled);
  }

  /**
   * Returns empty if something may fill in the file, or if neither program is known to apply it.
   */
  public Optional<Fact> of(String file) {
    return Optional.ofNullable(reasons.get(file));
  }
}
