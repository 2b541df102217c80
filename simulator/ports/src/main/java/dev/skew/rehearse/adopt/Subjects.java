package dev.skew.rehearse.adopt;

import dev.skew.kernel.text.BundledText;
import dev.skew.world.plugin.Plugin;
import dev.skew.world.plugin.Plugins;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A label of a known exporter whose values are names that a team chooses. Each system lists its own
 * in {@code names.txt}, with the columns below.
 *
 * @param jobs the default names of the jobs that have it
 * @param subject matches the value that planned faults hit, with a group for any suffix that tells
 *     its instances apart; {@code -} for a target label
 * @param valid matches the values that the real exporter can have or, after a {@code !}, those that
 *     the subject cannot take
 * @param origin where the values come from in a team's own system; this column is optional
 */
record Subjects(
    List<String> jobs,
    Pattern metric,
    Pattern label,
    String subject,
    Predicate<String> valid,
    Origin origin) {
  enum Origin {
    /** A constant of Skew. */
    DEFAULT,
    /** Skew makes them from the names of other things. */
    DERIVED,
    /** A draft copies them from the deployment files. In other scenarios, they are derived. */
    DRAFTED,
    /** The description of the system has them. */
    STATED
  }

  private static final String RESOURCE = "names.txt";

  private static final List<Subjects> ALL =
      Plugins.of(Plugin.class).stream()
          .map(Plugin::getClass)
          .filter(system -> system.getResource(RESOURCE) != null)
          .flatMap(system -> BundledText.lines(system, RESOURCE).stream())
          .map(line -> line.split(" +", -1))
          .map(
              words ->
                  new Subjects(
                      List.of(words[0].split(",", -1)),
                      Pattern.compile(words[1]),
                      Pattern.compile(words[2]),
                      words[3],
                      validity(words[4]),
                      words.length > 5
                          ? Origin.valueOf(words[5].toUpperCase(Locale.ROOT))
                          : Origin.DEFAULT))
          .toList();

  private static Predicate<String> validity(String column) {
    boolean isNegated = column.startsWith("!");
    Pattern pattern = Pattern.compile(column.substring(isNegated ? 1 : 0));
    return value -> pattern.matcher(value).matches() != isNegated;
  }

  static Optional<Subjects> of(Source source, String metric, String label) {
    return ALL.stream()
        .filter(each -> each.jobs.contains(source.job().label()))
        .filter(
            each -> each.label.matcher(label).matches() && each.metric.matcher(metric).matches())
        .findFirst();
  }

  /** Whether its values end in a generated suffix, as the names of pods do. */
  boolean hasSuffix() {
    return subject.contains("(");
  }

  boolean isTargetLabel() {
    return subject.equals("-");
  }
}
