package dev.skew.serve.history;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.skew.monitoring.api.PrometheusClient;
import dev.skew.runs.input.BadInputException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The Prometheus-compatible servers that the administrator has configured under {@code
 * skew.history-sources}. A request selects one by name, and never learns its credentials.
 */
public final class HistorySources {

  static final String SECTION = "skew.history-sources";

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,62}");

  private final Map<String, ConfiguredSource> sources = new TreeMap<>();

  private HistorySources() {}

  /**
   * Reads the {@code skew} section of a configuration, without contacting a source.
   *
   * @throws ConfigException if the settings of a source are invalid
   */
  public static HistorySources of(Config skew) {
    Config section = skew.getConfig("history-sources");
    HistorySources all = new HistorySources();
    for (String name : section.root().keySet()) {
      if (!NAME.matcher(name).matches()) {
        throw new ConfigException.BadValue(
            SECTION, "name each source with up to 63 letters, digits, hyphens and underscores");
      }
      all.sources.put(name, ConfiguredSource.read(name, section.getConfig(name)));
    }
    return all;
  }

  /** In alphabetical order. */
  public List<String> names() {
    return List.copyOf(sources.keySet());
  }

  /**
   * A client for the source that a request names. Its calls block, and its messages and {@code
   * endpoint().toString()} give the name of the source instead of its URL.
   *
   * @param field the field of the request that holds the name, for messages
   * @throws BadInputException if no source has this name, as is the case for every URL and path
   * @throws HistoryException if a file that the settings name can no longer be read
   */
  public PrometheusClient client(String field, String name) {
    ConfiguredSource source = sources.get(name);
    if (source != null) {
      return source.client();
    }
    // A URL can contain a password, so it is not repeated.
    throw NAME.matcher(name).matches()
        ? new BadInputException("%s: unknown source '%s'; %s".formatted(field, name, remedy()))
        : refusalOfLocation(field);
  }

  /** The error for a field of a request that holds a URL or a path. */
  public BadInputException refusalOfLocation(String field) {
    return new BadInputException(
        field + ": a server reads no URL or path that a request names; " + remedy());
  }

  private String remedy() {
    String choice =
        sources.isEmpty() ? "" : "name one of the sources (" + String.join(", ", names()) + "), ";
    return choice + "upload the data, or ask an admin to add a source to " + SECTION;
  }
}
