package dev.skew.setup.read;

import java.util.Optional;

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

  String text();

  /** The regular file at a path that is relative to this file's directory, if there is one. */
  Optional<SourceFile> sibling(String path);

  /** The output of a {@link Renderer}. */
  record Rendered(String source, String text) implements SourceFile {
    @Override
    public String name() {
      return source + " (rendered)";
    }

    @Override
    public Optional<SourceFile> sibling(String path) {
      return Optional.empty();
    }
  }
}
