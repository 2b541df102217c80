package dev.skew.setup.read;

import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.rehearse.init.Setting;
import dev.skew.rehearse.init.SourceLine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** An input file, through which a reader reaches the files that it refers to. */
public interface SourceFile {

  /** The name to show. It is the same however the file was reached. */
  String name();

  /** Its path below the directory that was searched, with forward slashes. */
  default String path() {
    return name().replace('\\', '/');
  }

  /**
   * Whether a searched directory is named after an environment, and so stays in the {@link #path}.
   */
  static boolean isEnvironment(String directory) {
    return directory.matches("prod(uction)?|staging|dev(elopment)?");
  }

  /** Its {@link #name} up to and including the last separator. */
  default String directory() {
    return name().replaceFirst("[^/\\\\]*$", "");
  }

  /** The name of the directory that holds it; empty if that is unknown. */
  default String folder() {
    return directory().replaceFirst("[/\\\\]$", "").replaceFirst(".*[/\\\\]", "");
  }

  String text();

  /** The regular file at a path that is relative to this file's directory, if there is one. */
  Optional<SourceFile> sibling(String path);

  /**
   * The file at a relative path under the empty key, or else the files below that directory that
   * can be configuration, by their paths in it. What cannot be read is left out.
   */
  default Map<String, SourceFile> filesAt(String path) {
    return filesAt(path, SourceFile::canBeConfiguration);
  }

  /** The same, with another test for the paths of the files below a directory. */
  default Map<String, SourceFile> filesAt(String path, Predicate<String> isListed) {
    return Map.of();
  }

  /** Whether {@link #filesAt} lists a file of a directory. Keys and pages are not listed. */
  private static boolean canBeConfiguration(String pathInDirectory) {
    return pathInDirectory.matches(
        "(?i)([^/]+/){0,2}([^/.]+|[^/]*[.-](conf|template|tmpl|tpl|inc))|(.*/)?sites-\\w+/[^/]+");
  }

  /** This file as the setting of a container that has it at a path. */
  default Setting asSetting(String key, String pathInContainer) {
    return new Setting(key, text(), Setting.Origin.FILE)
        .statedAt(new SourceLine(path(), 1))
        .placedAt(pathInContainer);
  }

  /**
   * The output of a {@link Renderer}.
   *
   * @param origins the chart or the kustomization, and then the files that it was made from
   */
  record Rendered(String source, String text, List<SourceFile> origins) implements SourceFile {

    public Rendered(String source, String text) {
      this(source, text, List.of());
    }

    /** Whether a {@link #name} is that of such a text, which no file has. */
    public static boolean isName(String name) {
      return name.endsWith(RepositoryFile.RENDERED);
    }

    @Override
    public String name() {
      return source + RepositoryFile.RENDERED;
    }

    @Override
    public Optional<SourceFile> sibling(String path) {
      return Optional.empty();
    }
  }
}
