package dev.skew.monitoring.scrape;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.FileNames;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A metric that the settings of an exporter define.
 *
 * @param name can hold references to the groups of a match, such as {@code $1}
 * @param entry its entry in the settings
 * @param group the module of the JSON exporter, or the collector of the SQL exporter, that has it
 * @param isEmbedded whether the settings are a text inside another file, such as a ConfigMap
 */
public record DefinedMetric(
    Exporter exporter, String name, ConfigFile entry, Optional<String> group, boolean isEmbedded) {
  private static final Pattern REFERENCE = Pattern.compile("\\$(\\d+|\\{\\w+})");
  private static final Pattern ILLEGAL = Pattern.compile("[^\\w:*]");
  private static final Pattern SUFFIX = Pattern.compile("_(total|sum|count|bucket)$");

  /** The exporters that take the names of their metrics from their settings. */
  public enum Exporter {
    JSON("json", "7979"),
    SQL("sql", "9399"),
    STATSD("statsd", "9102"),
    JMX("jmx", "5556");

    private final Predicate<String> isNamedBy;
    private final String port;

    Exporter(String word, String port) {
      // The name mysql does not suggest the SQL exporter.
      this.isNamedBy = Pattern.compile("(?i)(?<![a-z])" + word).asPredicate();
      this.port = port;
    }

    /** Whether the names or the port of a target suggest this exporter. */
    public boolean seemsToRunAt(Target target, TargetPrograms.Program program) {
      return target.port().equals(port) || program.names().stream().anyMatch(isNamedBy);
    }
  }

  /** Whether the name is too general to tell which metrics it produces, such as {@code $1_$2}. */
  public boolean isGeneral() {
    return name.startsWith("$");
  }

  /** Whether the StatsD exporter would give the metric the same name without this mapping. */
  public boolean keepsDefaultName() {
    return exporter == Exporter.STATSD
        && namePattern(entry.text("match")).equals(namePattern(name));
  }

  /** Whether it can produce a metric, or one of the series of a counter or a histogram. */
  public boolean mayProduce(String metric) {
    boolean addsSuffix = exporter == Exporter.JMX || exporter == Exporter.STATSD;
    String stem = addsSuffix ? SUFFIX.matcher(metric).replaceFirst("") : metric;
    return Stream.of(metric, stem).anyMatch(FileNames.glob(namePattern(name)));
  }

  /** Exporters replace the characters that the name of a metric cannot have. */
  private static String namePattern(String name) {
    return ILLEGAL.matcher(REFERENCE.matcher(name).replaceAll("*")).replaceAll("_");
  }
}
