package dev.skew.monitoring.scrape;

import dev.skew.kernel.text.BundledYaml;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.evidence.Spellings;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The metrics that begin with the same word, and so by convention come from the same program.
 *
 * @param aliases further names of that program
 */
public record MetricFamily(String prefix, Author author, List<String> aliases) {
  /** A shorter word is part of too many names, as {@code kube} is of {@code kubelet}. */
  private static final int MIN_DISTINCT_LENGTH = 5;

  private static final Pattern SEPARATOR = Pattern.compile("[^a-z0-9]+");
  private static final String FILE = "metric-families.yaml";
  private static final Map<String, MetricFamily> KNOWN =
      BundledYaml.beside(MetricFamily.class, FILE).read(MetricFamily::readAll);

  /** Who defines the metrics. */
  public enum Author {
    LIBRARY,
    COMMON_PROGRAM,
    /** The team, or a program that Skew does not know. */
    OTHER
  }

  private static Map<String, MetricFamily> readAll(YamlValue file) {
    Map<String, MetricFamily> all = new TreeMap<>();
    file.itemsAt("libraries")
        .forEach(
            each -> all.put(each.text(), new MetricFamily(each.text(), Author.LIBRARY, List.of())));
    Objects.requireNonNull(file.at("programs"))
        .entries()
        .forEach(
            (prefix, aliases) ->
                all.put(
                    prefix,
                    new MetricFamily(
                        prefix,
                        Author.COMMON_PROGRAM,
                        aliases.items().stream().map(YamlValue::text).toList())));
    return all;
  }

  public static MetricFamily of(String metric) {
    String[] words = SEPARATOR.split(metric.toLowerCase(Locale.ROOT), 3);
    MetricFamily longer = words.length > 1 ? KNOWN.get(words[0] + "_" + words[1]) : null;
    return longer != null
        ? longer
        : KNOWN.getOrDefault(words[0], new MetricFamily(words[0], Author.OTHER, List.of()));
  }

  /** Whether an image, a job or a host has just the name of a common program or of its exporter. */
  static boolean isCommonProgram(String name) {
    String plain = Spellings.plain(name).replace("exporter", "");
    return KNOWN.values().stream()
        .anyMatch(
            each ->
                each.author == Author.COMMON_PROGRAM
                    && (each.prefix.equals(plain) || each.aliases.contains(plain)));
  }

  /** Whether the name of a job, a host, an image or a release is that of the program. */
  boolean isNamedBy(String name) {
    if (author == Author.LIBRARY || prefix.isEmpty()) {
      return false;
    }
    String plain = Spellings.plain(name);
    if (plain.equals(prefix) || aliases.stream().anyMatch(plain::contains)) {
      return true;
    }
    return prefix.length() >= MIN_DISTINCT_LENGTH
        ? plain.contains(Spellings.plain(prefix))
        : aliases.isEmpty()
            && SEPARATOR.splitAsStream(name.toLowerCase(Locale.ROOT)).anyMatch(prefix::equals);
  }
}
