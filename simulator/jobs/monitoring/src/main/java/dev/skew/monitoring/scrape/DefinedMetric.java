package dev.skew.monitoring.scrape;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.FileNames;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A metric that the settings of an exporter define.
 *
 * @param name can hold references to the groups of a match, such as {@code $1}
 * @param entry its entry in the settings
 * @param group the module of the JSON exporter, or the collector of the SQL exporter, that has it
 */
public record DefinedMetric(
    Exporter exporter, String name, ConfigFile entry, Optional<String> group, SettingsFile file) {
  private static final Pattern REFERENCE = Pattern.compile("\\$(\\d+|\\{\\w+})");
  private static final Pattern ILLEGAL = Pattern.compile("[^\\w:*]");
  private static final Pattern SUFFIX = Pattern.compile("_(total|sum|count|bucket)$");

  /** The exporters that take the names of their metrics from their settings. */
  public enum Exporter {
    JSON("JSON", "7979"),
    SQL("SQL", "9399"),
    STATSD("StatsD", "9102"),
    JMX("JMX", "5556");

    private final Pattern inName;
    private final String word;
    private final String port;

    Exporter(String word, String port) {
      // The name mysql does not suggest the SQL exporter.
      this.inName = Pattern.compile("(?i)(?<![a-z])" + word);
      this.word = word;
      this.port = port;
    }

    /** The name of the exporter in a sentence. */
    public String title() {
      return "the " + word + " exporter";
    }

    /** Whether the name of a program or a host suggests this exporter. */
    public boolean isNamedBy(String name) {
      return inName.matcher(name).find();
    }

    /** Whether the names or the port of a target suggest this exporter. */
    public boolean seemsToRunAt(Target target, TargetPrograms.Program program) {
      return target.port().equals(port) || program.names().stream().anyMatch(this::isNamedBy);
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
    boolean addsSuffix =
        exporter == Exporter.JMX
            || (exporter == Exporter.STATSD && (!metric.endsWith("_bucket") || hasBuckets()));
    String stem = addsSuffix ? SUFFIX.matcher(metric).replaceFirst("") : metric;
    return Stream.of(metric, stem).anyMatch(FileNames.glob(namePattern(name)));
  }

  /** Whether a part of the name comes from a bean, and is changed to lower case. */
  public boolean lowersCase() {
    return name.contains("$") && file.content().isTrue("lowercaseOutputName");
  }

  /** Whether its entry gives the series a label. */
  public boolean statesLabel(String label) {
    boolean ignoresCase = file.content().isTrue("lowercaseOutputLabelNames");
    return Stream.of(
            entry.entries("labels").keySet(),
            entry.entries("static_labels").keySet(),
            entry.texts("key_labels"),
            List.of(entry.text("value_label")))
        .flatMap(Collection::stream)
        .anyMatch(each -> ignoresCase ? each.equalsIgnoreCase(label) : each.equals(label));
  }

  /** The StatsD exporter makes a summary of a timer, unless the settings ask for a histogram. */
  private boolean hasBuckets() {
    return Stream.of(entry, file.content().section("defaults"))
        .flatMap(each -> Stream.of(each.text("observer_type"), each.text("timer_type")))
        .filter(type -> !type.isEmpty())
        .findFirst()
        .filter(type -> !type.equals("summary"))
        .isPresent();
  }

  /** Exporters replace the characters that the name of a metric cannot have. */
  private static String namePattern(String name) {
    return ILLEGAL.matcher(REFERENCE.matcher(name).replaceAll("*")).replaceAll("_");
  }
}
