package dev.skew.setup.read;

import dev.skew.rehearse.init.InitException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Collects the files of the chosen deployment. A repository often deploys the same system in
 * several ways, so a part that mostly repeats an earlier one is an alternative, and is not read.
 */
final class DeploymentFiles {

  private final Repository repository;
  private final DeploymentChoice choice;
  private final Environments environments;
  private final PartReader reader;
  private final Rivals rivals;

  private final Set<SourceFile> files = new LinkedHashSet<>();
  private final Set<String> applications = new HashSet<>();
  private final Set<String> directories = new HashSet<>();
  private final List<Part> readParts = new ArrayList<>();
  private final List<Part> alternatives = new ArrayList<>();
  private final List<String> readLabels = new ArrayList<>();
  private final List<String> alternativeLabels = new ArrayList<>();

  DeploymentFiles(
      Repository repository,
      DeploymentChoice choice,
      Environments environments,
      PartReader reader) {
    this.repository = repository;
    this.choice = choice;
    this.environments = environments;
    this.reader = reader;
    this.rivals =
        new Rivals(
            repository, choice, environments, new ComposeFiles(reader.documents(), environments));
  }

  /**
   * Returns the files other than those of Compose, and tells the user of the choice. Call it once.
   *
   * @param namedApplications the applications in the files that the user has named, which are read
   *     in any case
   * @param isNamed whether the user has named files with workloads, and so made the choice
   * @param composeProject the Compose files that are read
   */
  List<SourceFile> collect(
      List<String> namedApplications, boolean isNamed, List<SourceFile> composeProject) {
    rivals.remedy().ifPresent(reader.unread()::suggest);
    List<Part> outranked = rivals.outranked();
    applications.addAll(namedApplications);
    boolean hasDeployment =
        isNamed || choice.isCompose() || repository.parts().stream().anyMatch(Part::deploys);
    for (Part part : repository.parts().stream().sorted(preference()).toList()) {
      if (hasDeployment && !isForChosenEnvironment(part)) {
        skipOtherEnvironment(part);
      } else if (part.deploys()
          && (choice.isCompose()
              || outranked.contains(part)
              || isRepeated(part)
              || isUnusedBase(part))) {
        skipAlternative(part);
      } else {
        read(part);
      }
    }
    noteValuesWithoutChart();
    reportChoice(composeProject, isNamed);
    return List.copyOf(files);
  }

  /**
   * First what the user has chosen, then the environment's own parts, then a top-level
   * kustomization, then the largest parts.
   */
  private Comparator<Part> preference() {
    return Comparator.comparing((Part part) -> environments.isInPicked(part.file()))
        .thenComparing(this::namesChosenEnvironment)
        .thenComparing(Part::isTopLevelKustomization)
        .thenComparing(part -> part.applications().size())
        .reversed();
  }

  /** Production's rules and settings also apply to a deployment that names no environment. */
  private boolean isForChosenEnvironment(Part part) {
    return Environments.applies(part.environment(), choice.environment())
        || (environments.rank(choice.environment()) == Environments.DEFAULT_RANK
            && environments.rank(part.environment()) == Environments.PRODUCTION_RANK);
  }

  private boolean namesChosenEnvironment(Part part) {
    return !choice.environment().equals(Environments.DEFAULT)
        && part.namedEnvironments(environments).contains(choice.environment());
  }

  /** Where overlays define the environment, a base that none includes is not a part of it. */
  private boolean isUnusedBase(Part part) {
    return part.kind() == Part.Kind.KUSTOMIZATION
        && !namesChosenEnvironment(part)
        && repository.parts().stream()
            .filter(other -> other.kind() == Part.Kind.KUSTOMIZATION)
            .anyMatch(other -> namesChosenEnvironment(other) && !other.applications().isEmpty());
  }

  private boolean isRepeated(Part part) {
    if (part.kind() != Part.Kind.CHART) {
      return holdsForMost(part.applications(), applications::contains);
    }
    Charts charts = repository.charts();
    return applications.contains(charts.nameOf(part.file()))
        || holdsForMost(applications, name -> charts.seemsToDeploy(part.file(), name));
  }

  private static boolean holdsForMost(Collection<String> names, Predicate<String> condition) {
    return 2 * names.stream().filter(condition).count() > names.size();
  }

  private void skipOtherEnvironment(Part part) {
    if (part.deploys() || part.files().stream().anyMatch(reader.documents()::hasRules)) {
      reader.notes().omit("The files of other environments", part.label());
    }
  }

  /**
   * Keeps the rules of an alternative. In a directory that has been read, it also keeps the files
   * that repeat nothing: {@code web-prod.yaml} replaces {@code web.yaml}, but not {@code
   * cache.yaml}.
   */
  private void skipAlternative(Part part) {
    alternatives.add(part);
    alternativeLabels.add(part.label());
    Documents documents = reader.documents();
    boolean isInReadDirectory =
        !choice.isCompose() && directories.contains(part.file().directory());
    for (SourceFile file : part.files()) {
      boolean hasOnlyRules = documents.hasRules(file) && !documents.deploys(file);
      boolean repeats = !Collections.disjoint(applications, documents.applications(List.of(file)));
      if ((isInReadDirectory || hasOnlyRules) && !repeats) {
        files.addAll(reader.plain(List.of(file)));
      }
    }
  }

  private void read(Part part) {
    directories.add(part.file().directory());
    if (part.deploys()) {
      readLabels.add(part.label());
    }
    if (part.canHaveApplications()) {
      readParts.add(part);
    }
    for (SourceFile file : plainFilesOf(part)) {
      if (files.add(file)) {
        applications.addAll(reader.documents().applications(List.of(file)));
      }
    }
  }

  private List<SourceFile> plainFilesOf(Part part) {
    try {
      return switch (part.kind()) {
        case CHART -> readChart(part);
        case KUSTOMIZATION -> reader.kustomization(part);
        case PLAIN -> reader.plain(part.files());
      };
    } catch (InitException e) {
      throw e.followedBy(rivals.remedy().stream().toList());
    }
  }

  private List<SourceFile> readChart(Part part) {
    List<SourceFile> values = valuesOf(part);
    values.forEach(file -> readLabels.add(file.name()));
    List<SourceFile> rendered = reader.chart(part, values);
    // What the chart shop calls shop-web, plain manifests call web.
    String prefix = repository.charts().nameOf(part.file()) + "-";
    reader.documents().applications(rendered).stream()
        .filter(name -> name.startsWith(prefix))
        .forEach(name -> applications.add(name.substring(prefix.length())));
    return rendered;
  }

  /**
   * The values of a chart, from general to specific: shared values, then those of production, then
   * of production-eu.
   */
  private List<SourceFile> valuesOf(Part chart) {
    Comparator<String> generalFirst =
        Comparator.comparing((String name) -> !name.equals(Environments.DEFAULT))
            .thenComparing(Comparator.naturalOrder());
    return chart.files().stream()
        .filter(file -> Environments.applies(environments.of(file.path()), choice.environment()))
        .sorted(Comparator.comparing(file -> environments.of(file.path()), generalFirst))
        .toList();
  }

  /**
   * Such values show that the real deployment is elsewhere, which a developer's Compose file must
   * not replace.
   */
  private void noteValuesWithoutChart() {
    String found =
        choice.compose().map(file -> environments.of(file.path())).orElse(choice.environment());
    if (applications.isEmpty() && environments.rank(found) > Environments.PRODUCTION_RANK) {
      String remedy = "values without a chart; add the chart to --from, and add --render";
      repository
          .valuesWithoutChart()
          .forEach(file -> reader.unread().addApplication(file.name(), remedy));
    }
  }

  private void reportChoice(List<SourceFile> composeProject, boolean isNamed) {
    boolean composeGivesWorkloads = choice.isCompose() || applications.isEmpty();
    List<String> projectNames = composeProject.stream().map(SourceFile::name).toList();
    for (SourceFile file : repository.composeFiles()) {
      if (composeGivesWorkloads && projectNames.contains(file.name())) {
        readLabels.add(file.name());
      } else {
        alternativeLabels.add(file.name());
      }
    }
    List<String> paths =
        composeGivesWorkloads || readParts.isEmpty()
            ? rivals.ofCompose(composeProject)
            : rivals.ofManifests(readParts, alternatives);
    environments.report(
        readLabels,
        choice.environment(),
        choice.available(),
        alternativeLabels,
        isNamed ? List.of() : paths,
        reader.notes());
  }
}
