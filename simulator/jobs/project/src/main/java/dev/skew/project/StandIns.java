package dev.skew.project;

import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.input.InputFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Puts named files in the places of the project's files that they replace, so that the audit says
 * what would happen if they were deployed there. A rule file without an evident counterpart is left
 * out of the audit, and its alerts share the fate of the project's alerts of the same names.
 */
record StandIns(Project project, NamedFiles inUse, Optional<SourceText> routing) {

  List<RepositoryFile> applyTo(List<RepositoryFile> files) {
    Map<Path, Supplier<String>> replacements = replacements();
    List<Path> candidates =
        inUse.paths().stream()
            .filter(each -> !project.has(each) && !project.sharesRulesWith(each))
            .toList();
    return files.stream()
        .filter(file -> candidates.stream().noneMatch(each -> Project.contains(each, pathOf(file))))
        .map(
            file ->
                file.withContent(
                    replacements.getOrDefault(Project.absolute(pathOf(file)), file.content())))
        .toList();
  }

  private static Path pathOf(RepositoryFile file) {
    return file.location().orElseGet(() -> Path.of(file.name()));
  }

  /** The new contents, by the absolute paths of the project's files. */
  private Map<Path, Supplier<String>> replacements() {
    Map<Path, Supplier<String>> contents = new HashMap<>(); // never iterated
    if (inUse.routing().filter(each -> !project.hasRouting(each)).isPresent()) {
      project
          .routing()
          .ifPresent(own -> contents.put(Project.absolute(own), routing.orElseThrow()::text));
    }
    for (Path named : inUse.rules()) {
      if (!project.hasRules(named) && Files.isRegularFile(named)) {
        counterpartOf(named)
            .ifPresent(
                own -> contents.put(Project.absolute(own), () -> InputFiles.routingText(named)));
      }
    }
    return contents;
  }

  /** The project's only rule file if only one is named, or else the one of the same name. */
  private Optional<Path> counterpartOf(Path named) {
    boolean isOneForOne = inUse.rules().size() == 1 && project.rules().size() == 1;
    return project.rules().stream()
        .filter(Files::isRegularFile)
        .filter(own -> isOneForOne || own.endsWith(named.getFileName()))
        .findFirst();
  }
}
