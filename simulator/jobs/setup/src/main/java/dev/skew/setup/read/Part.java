package dev.skew.setup.read;

import dev.skew.monitoring.repository.FileNames;
import java.util.List;
import java.util.stream.Stream;

/**
 * Files of a repository that are deployed together.
 *
 * @param file the {@code Chart.yaml}, the kustomization, or the first of the plain files
 * @param environment the one that its path names
 * @param files the values of a chart, the resources of a kustomization, or the plain files
 * @param applications their names; none for a chart, whose workloads are unknown until it is
 *     rendered
 * @param deploys false if it has only rules, dashboards or settings
 */
record Part(
    Kind kind,
    SourceFile file,
    String environment,
    List<SourceFile> files,
    List<String> applications,
    boolean deploys) {

  enum Kind {
    CHART,
    KUSTOMIZATION,
    /** The other files of one directory and one environment. */
    PLAIN
  }

  /** Its directory, or its only file, for messages. */
  String label() {
    if (files.equals(List.of(file))) {
      return file.name();
    }
    String directory = file.directory().replaceFirst("[/\\\\]$", "");
    return directory.isEmpty() ? "." : directory;
  }

  /** The environments that the paths of its files name. */
  List<String> namedEnvironments(Environments environments) {
    return Stream.concat(Stream.of(file), files.stream())
        .map(each -> environments.of(each.path()))
        .distinct()
        .toList();
  }

  /**
   * The path of its directory below the searched one, with a slash at the end unless it is empty.
   */
  String directory() {
    return FileNames.directory(file.path());
  }

  boolean canHaveApplications() {
    return kind == Kind.CHART || !applications.isEmpty();
  }

  /** False only if it is known to deploy nothing but data stores and add-ons. */
  boolean mayDeployApplication(Documents documents) {
    return canHaveApplications()
        || (kind == Kind.KUSTOMIZATION
            && new Kustomization(file, documents).incompleteFile().isPresent())
        || files.stream().anyMatch(documents::mayHideApplication);
  }

  boolean isTopLevelKustomization() {
    return kind == Kind.KUSTOMIZATION && !file.path().contains("/");
  }
}
