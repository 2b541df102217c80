package dev.skew.setup.source;

import dev.skew.monitoring.files.FileTree;
import dev.skew.monitoring.files.LeftOut;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.input.BadInputException;
import dev.skew.setup.read.SourceFile;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The files of a request as one directory. A path leads to another upload, or to nothing. */
public final class Uploads implements Source {

  /** The output of helm or kustomize. It counts as named by the user, so it replaces a chart. */
  static final String RENDERED = "manifests.yaml";

  private final Map<String, SourceFile> files = new TreeMap<>(FileTree.ORDER);

  /** The start of the names that stands for the searched directory, such as {@code shop/}. */
  private final String root;

  private record Upload(String name, String text, Uploads all) implements SourceFile {
    @Override
    public String path() {
      return name.startsWith(all.root) ? name.substring(all.root.length()) : name;
    }

    @Override
    public Optional<SourceFile> sibling(String path) {
      return resolve(name.substring(0, name.lastIndexOf('/') + 1), path).map(all.files::get);
    }

    @Override
    public Map<String, SourceFile> filesAt(String path, Predicate<String> isListed) {
      String start = FileNames.resolve(name, path);
      Map<String, SourceFile> found = new TreeMap<>();
      String directory = start.isEmpty() ? "" : start + "/";
      all.files.forEach(
          (each, file) -> {
            if (each.equals(start)) {
              found.put("", file);
            } else if (each.startsWith(directory)
                && isListed.test(each.substring(directory.length()))) {
              found.put(each.substring(directory.length()), file);
            }
          });
      return found;
    }
  }

  /**
   * Takes files whose names are relative paths with slashes.
   *
   * @throws BadInputException if a name is repeated, or leads out of the upload
   */
  public Uploads(List<SourceText> given) {
    for (SourceText file : given) {
      String name =
          resolve("", file.name())
              .orElseThrow(() -> invalid(file, "the name must be a path within the upload"));
      if (files.put(name, new Upload(name, file.text(), this)) != null) {
        throw invalid(file, "two files have this name");
      }
    }
    root = rootOf(files.keySet());
  }

  /** The files to search. The others are read only if a file refers to them. */
  List<SourceFile> visibleFiles() {
    return files.values().stream()
        .filter(
            file -> !LeftOut.isHiddenSetting(file.name()) && !LeftOut.belongsToTool(file.name()))
        .toList();
  }

  List<RepositoryFile> asRepository() {
    return RepositoryFile.uploaded(
        files.values().stream().map(each -> new SourceText(each.name(), each.text())).toList());
  }

  private static String rootOf(Collection<String> names) {
    List<String> folders =
        names.stream()
            .filter(name -> !name.equals(RENDERED))
            .map(name -> name.substring(0, name.indexOf('/') + 1))
            .distinct()
            .toList();
    return folders.size() == 1 && !SourceFile.isEnvironment(folders.get(0).replace("/", ""))
        ? folders.get(0)
        : "";
  }

  private static BadInputException invalid(SourceText file, String problem) {
    return new BadInputException(file.name() + ": " + problem);
  }

  /** Returns empty if the path is absolute, or names nothing below the root. */
  private static Optional<String> resolve(String directory, String path) {
    return Optional.of(FileNames.resolve(directory, path))
        .filter(
            name -> !name.isEmpty() && !name.startsWith("/") && !(name + "/").startsWith("../"));
  }
}
