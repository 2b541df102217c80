package dev.skew.monitoring.container;

import dev.skew.kernel.text.YamlValue;
import java.util.function.UnaryOperator;

/**
 * An entry of the {@code volumes} or {@code configs} of a service.
 *
 * @param source the name of a config or a volume, or a path on the host; empty for an anonymous
 *     volume
 */
public record ComposeMount(String source, String target) {

  /**
   * Reads a volume.
   *
   * @param variables replaces variables, which can contain the colon that separates the fields
   */
  public static ComposeMount ofVolume(YamlValue entry, UnaryOperator<String> variables) {
    String text =
        entry.isMap() ? entry.textAt("source") + ":" + entry.textAt("target") : entry.textAt();
    String[] fields = variables.apply(text.replaceFirst("^\\$(PWD|\\{PWD})/", "./")).split(":", -1);
    if (fields.length == 1) {
      return new ComposeMount("", fields[0]);
    }
    boolean isPath = entry.isMap() && !entry.textAt("type").equals("volume");
    return new ComposeMount(isPath ? asPath(fields[0]) : fields[0], fields[1]);
  }

  public static ComposeMount ofConfig(YamlValue entry) {
    String name = entry.textAt() + entry.textAt("source");
    return new ComposeMount(
        name, entry.textAt("target").isEmpty() ? "/" + name : entry.textAt("target"));
  }

  /** Makes a relative path start with a dot, which tells it from the name of a volume. */
  public static String asPath(String path) {
    return path.matches("[^./~$].*") ? "./" + path : path;
  }

  /** Whether the source is a path that starts in the directory of the Compose file. */
  public boolean isRelative() {
    return source.startsWith(".");
  }
}
