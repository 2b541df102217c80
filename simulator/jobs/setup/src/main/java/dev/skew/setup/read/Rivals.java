package dev.skew.setup.read;

import dev.skew.monitoring.repository.FileNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the deployments that could stand in the place of the chosen one, because no name of an
 * environment ranks them lower. A user chooses among them by their paths.
 */
record Rivals(
    Repository repository,
    DeploymentChoice choice,
    Environments environments,
    ComposeFiles projects) {

  /** A directory as an answer has it. */
  static String spelled(String directory) {
    return directory.isEmpty() ? "./" : directory;
  }

  /**
   * The path of the manifests that were read, followed by those of their rivals.
   *
   * @param read the parts with applications, the preferred one first
   * @param skipped the alternatives to them
   */
  List<String> ofManifests(List<Part> read, List<Part> skipped) {
    Map<String, List<String>> others = new LinkedHashMap<>();
    for (Part part : read) {
      for (Part other : skipped) {
        if (areRivals(part, other)) {
          others
              .computeIfAbsent(branchOf(part, other), key -> new ArrayList<>())
              .add(branchOf(other, part));
        }
      }
    }
    String own = others.keySet().stream().findFirst().orElseGet(() -> commonDirectory(read));
    Stream<String> directories =
        Stream.concat(Stream.of(own), others.getOrDefault(own, List.of()).stream());
    Stream<String> files =
        choice.compose().filter(this::ranksWithManifests).stream()
            .flatMap(best -> composeFilesLike(best, List.of()))
            .filter(file -> projects.hasApplication(List.of(file)))
            .map(SourceFile::path);
    return Stream.concat(directories.map(Rivals::spelled), files).distinct().toList();
  }

  /** The paths of the files that rival a Compose project which gives the workloads. */
  List<String> ofCompose(List<SourceFile> project) {
    return choice.compose().stream()
        .flatMap(best -> composeFilesLike(best, project))
        .map(SourceFile::path)
        .toList();
  }

  private boolean ranksWithManifests(SourceFile compose) {
    String environment = environments.of(compose.path());
    return environment.equals(choice.environment())
        || (environments.isOpen()
            && environments.rank(environment) == Environments.PRODUCTION_RANK);
  }

  /**
   * Most files that name no environment only add to a project, so only a twin counts among them.
   */
  private Stream<SourceFile> composeFilesLike(SourceFile best, List<SourceFile> merged) {
    String environment = environments.of(best.path());
    return Stream.concat(
        Stream.of(best),
        repository.composeFiles().stream()
            .filter(file -> !file.equals(best) && !merged.contains(file))
            .filter(file -> environments.of(file.path()).equals(environment))
            .filter(
                file -> !environment.equals(Environments.DEFAULT) || projects.areTwins(best, file))
            .filter(file -> projects.hasApplication(List.of(file))));
  }

  /** The parts in the directories that lose to the one that the user has chosen. */
  List<Part> outranked() {
    List<Part> losers = new ArrayList<>();
    List<Part> deploying = repository.parts().stream().filter(Part::deploys).toList();
    for (Part part :
        deploying.stream().filter(each -> environments.isInPicked(each.file())).toList()) {
      for (Part other : deploying) {
        String own = branchOf(part, other);
        String rival = branchOf(other, part);
        if (environments.isPicked(own) && areRivals(part, other)) {
          // One of the two directories can contain the other.
          deploying.stream()
              .filter(each -> each.directory().startsWith(rival))
              .filter(each -> !each.directory().startsWith(own) || rival.length() > own.length())
              .forEach(losers::add);
        }
      }
    }
    return losers;
  }

  private boolean areRivals(Part first, Part second) {
    return !first.directory().equals(second.directory())
        && namesChoice(first) == namesChoice(second)
        && Environments.applies(first.environment(), choice.environment())
        && Environments.applies(second.environment(), choice.environment())
        && (Environments.mostlyShare(first.applications(), second.applications())
            || isChartOf(first, second)
            || isChartOf(second, first));
  }

  private boolean namesChoice(Part part) {
    return part.namedEnvironments(environments).contains(choice.environment());
  }

  private boolean isChartOf(Part chart, Part other) {
    return chart.kind() == Part.Kind.CHART
        && other.applications().stream()
            .anyMatch(name -> repository.charts().seemsToDeploy(chart.file(), name));
  }

  /** The outermost directory that has one part and not the other, or else that of the part. */
  private static String branchOf(Part part, Part other) {
    String directory = part.directory();
    int end = directory.indexOf('/', commonDirectory(List.of(part, other)).length());
    return end < 0 ? directory : directory.substring(0, end + 1);
  }

  private static String commonDirectory(List<Part> parts) {
    String common = parts.get(0).directory();
    for (Part part : parts) {
      while (!part.directory().startsWith(common)) {
        common = FileNames.directory(common.substring(0, common.length() - 1));
      }
    }
    return common;
  }

  /** What a user can draft instead, if the chosen deployment cannot be read. */
  Optional<String> remedy() {
    Stream<String> files =
        repository.composeFiles().stream()
            .filter(file -> !choice.isCompose())
            .map(SourceFile::path)
            .filter(
                path -> environments.rank(environments.of(path)) <= Environments.PRODUCTION_RANK);
    List<String> others =
        Stream.concat(
                files, environments.othersThan(choice.environment(), choice.available()).stream())
            .toList();
    return others.stream()
        .findFirst()
        .map(
            first ->
                "or draft another environment with --env %s, or with the correction env=%1$s; the inputs also have %s"
                    .formatted(first, String.join(", ", others)));
  }
}
