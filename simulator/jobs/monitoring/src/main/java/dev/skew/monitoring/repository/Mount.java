package dev.skew.monitoring.repository;

import dev.skew.monitoring.evidence.Origin;
import java.util.Optional;

/**
 * A file or directory in a container.
 *
 * @param target the absolute path in the container
 * @param source the {@link ConfigFile#id} of the file, or the common start of those in the
 *     directory; empty if the content is not in the repository
 * @param example its place in the example of a Compose override, if no other file has it
 */
public record Mount(String target, Optional<String> source, Optional<Origin> example) {
  /**
   * No file name has this character, so the files inside other files have a namespace of their own.
   */
  private static final String EMBEDDED = "\0";

  public Mount {
    target = FileNames.resolve("/", target);
  }

  public Mount(String target, Optional<String> source) {
    this(target, source, Optional.empty());
  }

  /** The source for the entries of a ConfigMap or Secret. */
  public static String volume(String name) {
    return EMBEDDED + name;
  }

  /** The source for an entry of {@code configs} in a Compose file. */
  static String inlineConfig(ConfigFile compose, String name) {
    return EMBEDDED + compose.id() + "/" + name;
  }

  /** Whether an ID is that of a file inside another file. */
  public static boolean isEmbedded(String id) {
    return id.startsWith(EMBEDDED);
  }

  /** The path that it gives a file, if it contains that file. */
  public Optional<String> pathOf(String id) {
    return source
        .filter(each -> isEmbedded(each) == isEmbedded(id))
        .flatMap(each -> FileNames.below(each, id))
        .map(rest -> target + rest);
  }

  /** The ID of the file at a path inside it, if its content is in the repository. */
  public Optional<String> idAt(String path) {
    return source.flatMap(
        each -> FileNames.below(target, path).map(rest -> (each + rest).replaceFirst("^/", "")));
  }
}
