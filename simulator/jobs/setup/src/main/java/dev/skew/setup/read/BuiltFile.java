package dev.skew.setup.read;

import dev.skew.kernel.text.Problem;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.kustomize.Build;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.rehearse.init.SourceLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The objects of a file, as a kustomization changes them.
 *
 * @param origins the place in the user's files of each line of the text
 * @param sources the files of the build
 */
record BuiltFile(
    SourceFile stated, String name, String text, List<Origin> origins, List<SourceFile> sources)
    implements SourceFile {

  /** The stated file itself, if the build leaves it unchanged. */
  static SourceFile of(SourceFile stated, Part part, Build build, List<SourceFile> sources) {
    Optional<List<ConfigTree.Mapping>> objects =
        build.changedObjectsOf(MonitoringSources.nameOf(stated));
    if (objects.isEmpty()) {
      return stated;
    }
    StringBuilder text = new StringBuilder();
    List<Origin> origins = new ArrayList<>();
    for (ConfigTree object : objects.get()) {
      text.append("--- ").append(object.toYaml());
      origins.addAll(object.lineOrigins());
    }
    String name = stated.name() + " (built for " + part.label() + ")";
    return new BuiltFile(stated, name, text.toString(), List.copyOf(origins), sources);
  }

  /** The line of the user's files from which a line of the text comes. */
  SourceLine locate(int line) {
    return originOf(line)
        .map(each -> new SourceLine(pathOf(each), each.line()))
        .orElseGet(() -> new SourceLine(stated.path(), 0));
  }

  private String pathOf(Origin origin) {
    return sources.stream()
        .filter(each -> MonitoringSources.nameOf(each).equals(origin.source()))
        .findFirst()
        .orElse(stated)
        .path();
  }

  /** A problem of the text, at its place in the user's files. */
  String describe(Problem problem) {
    String place = originOf(problem.line()).map(Origin::toString).orElse(stated.name());
    return place
        + ": "
        + (problem.path().isEmpty() ? "" : problem.path() + ": ")
        + problem.message();
  }

  /** Returns empty for the line 0, which stands for the whole file. */
  private Optional<Origin> originOf(int line) {
    return line < 1 || line > origins.size()
        ? Optional.empty()
        : Optional.of(origins.get(line - 1));
  }

  @Override
  public Optional<SourceFile> sibling(String path) {
    return stated.sibling(path);
  }
}
