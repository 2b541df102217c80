package dev.skew.audit.change;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.files.FileTree;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.monitoring.source.SourceCode;
import java.nio.file.Path;
import java.util.List;

/**
 * The files to audit, as they are in one state of a repository.
 *
 * @param chartSources the templates and values in whose place the files have the output of Helm
 */
public record Revision(
    List<RepositoryFile> files, List<RepositoryFile> chartSources, SourceCode code, WorkTree tree) {

  public Revision(List<RepositoryFile> files, SourceCode code, WorkTree tree) {
    this(files, List.of(), code, tree);
  }

  String pathOf(Origin place) {
    return tree.pathOf(place.source());
  }

  /** The name in messages of a path from the root, whether or not a file has that path. */
  String nameOf(String path) {
    Path file = tree.root().resolve(path);
    boolean isAbsolute =
        files.stream().limit(1).anyMatch(each -> Path.of(each.name()).isAbsolute());
    return FileTree.nameOf(isAbsolute ? file : Path.of("").toAbsolutePath().relativize(file));
  }

  Revision withFiles(List<RepositoryFile> others) {
    return new Revision(others, chartSources, code, tree);
  }

  /** A line of another revision, under the name that its file would have in this one. */
  Origin placeOf(Origin place, Revision other) {
    return place.isInFile() ? Origin.stated(nameOf(other.pathOf(place)), place.line()) : place;
  }
}
