package dev.skew.setup.read;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Which of a repository's deployments describes the system.
 *
 * @param compose the leading file of the best Compose project. Unless that project is the
 *     deployment, it only adds to the dependencies of the manifests.
 * @param available the environments among which the choice was made
 */
record DeploymentChoice(
    String environment, boolean isCompose, Optional<SourceFile> compose, List<String> available) {

  /** An unrendered chart counts as more applications than any plain manifests have. */
  private static final int APPLICATIONS_OF_A_CHART = 1_000;

  /**
   * Makes the choice.
   *
   * @param isNamed whether the user has named files with workloads
   */
  static DeploymentChoice of(
      Repository repository,
      ComposeFiles projects,
      Environments environments,
      Documents documents,
      boolean isNamed) {
    List<String> available = new ArrayList<>(environmentsOf(repository.parts(), environments));
    List<Part> picked =
        repository.parts().stream()
            .filter(part -> part.deploys() && environments.isInPicked(part.file()))
            .toList();
    List<SourceFile> pickedCompose =
        repository.composeFiles().stream()
            .filter(file -> picked.isEmpty() && environments.isInPicked(file))
            .toList();
    environments.offer(repository.deployments(), !picked.isEmpty() || !pickedCompose.isEmpty());
    String ofManifests =
        (picked.isEmpty() ? available : environmentsOf(picked, environments))
            .stream().min(environments.order()).orElse(Environments.DEFAULT);
    Optional<SourceFile> compose =
        projects.best(pickedCompose.isEmpty() ? repository.composeFiles() : pickedCompose);
    // An environment such as staging must not displace production unless it gives the application.
    boolean isMarginal =
        picked.isEmpty()
            && environments.rank(ofManifests) > Environments.DEFAULT_RANK
            && repository.parts().stream()
                .noneMatch(
                    part ->
                        isNamed
                            ? part.canHaveApplications()
                            : part.mayDeployApplication(documents));
    if (isMarginal && (isNamed || hasProduction(repository, environments))) {
      ofManifests = Environments.DEFAULT;
    }
    if (compose.isPresent() && picked.isEmpty()) {
      String ofCompose = environments.of(compose.get().path());
      if (available.isEmpty()
          || !pickedCompose.isEmpty()
          || (isMarginal && environments.rank(ofCompose) <= Environments.DEFAULT_RANK)
          || prefersCompose(environments.rank(ofCompose), environments.rank(ofManifests))) {
        repository.composeFiles().forEach(file -> available.add(environments.of(file.path())));
        return new DeploymentChoice(ofCompose, /* isCompose= */ true, compose, available);
      }
    }
    return new DeploymentChoice(ofManifests, /* isCompose= */ false, compose, available);
  }

  private static boolean hasProduction(Repository repository, Environments environments) {
    return repository.parts().stream()
        .anyMatch(part -> environments.rank(part.environment()) == Environments.PRODUCTION_RANK);
  }

  /**
   * Compose wins if only it has the wanted environment, or production against one such as staging.
   */
  private static boolean prefersCompose(int composeRank, int manifestRank) {
    return (composeRank == Environments.WANTED_RANK && manifestRank != Environments.WANTED_RANK)
        || (composeRank == Environments.PRODUCTION_RANK
            && manifestRank > Environments.DEFAULT_RANK);
  }

  /**
   * The files that name no environment form one only if no other has more applications. Otherwise
   * they are what the environments share.
   */
  private static Set<String> environmentsOf(List<Part> parts, Environments environments) {
    Map<String, Integer> applications = new TreeMap<>();
    for (Part part : parts) {
      if (part.kind() == Part.Kind.CHART) {
        for (String environment : part.namedEnvironments(environments)) {
          applications.merge(environment, APPLICATIONS_OF_A_CHART, Integer::sum);
        }
      } else if (part.deploys()) {
        applications.merge(part.environment(), part.applications().size(), Integer::sum);
      }
    }
    int most = applications.values().stream().max(Integer::compare).orElse(0);
    if (applications.getOrDefault(Environments.DEFAULT, 0) < most) {
      applications.remove(Environments.DEFAULT);
    }
    return applications.keySet();
  }
}
