package dev.skew.conformance;

import dev.skew.rehearse.shell.ShellAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A command, and the reduction of its output to facts that are comparable on both sides. */
sealed interface Probe {

  String command();

  List<String> facts(ShellAnswer answer);

  default boolean agree(List<String> expected, List<String> actual) {
    return expected.equals(actual);
  }

  /** The exit code of a command, and the parts of its output that the filters select. */
  record Command(String command, List<Filter> filters) implements Probe {

    @Override
    public List<String> facts(ShellAnswer answer) {
      List<String> lines =
          Stream.concat(answer.out().lines(), answer.err().lines())
              .map(line -> line.strip().replaceAll("\\s+", " "))
              .filter(line -> !line.isEmpty())
              .toList();
      List<String> facts = new ArrayList<>(List.of("exit " + answer.exitCode()));
      filters.forEach(filter -> filter.select(lines).map(String::strip).forEach(facts::add));
      return facts;
    }
  }

  /** Selects facts from lines of output. */
  interface Filter {

    Stream<String> select(List<String> lines);

    /** The lines {@code NAME: value} with these names. */
    static Filter fields(Set<String> names) {
      return lines -> lines.stream().filter(line -> names.contains(line.split(":", 2)[0]));
    }

    /** The distinct matches, sorted. */
    static Filter matches(Pattern pattern) {
      Function<String, Stream<MatchResult>> results = line -> pattern.matcher(line).results();
      return lines -> lines.stream().flatMap(results).map(MatchResult::group).distinct().sorted();
    }
  }

  /** The labels and values of an instant vector. Instances lose their port. */
  record Series(String query, double tolerance) implements Probe {

    private static final Pattern SAMPLE = Pattern.compile("[\\w:]*(\\{.*})? *=> (\\S+).*");

    @Override
    public String command() {
      return "promql '" + query.replace("'", "'\\''") + "'";
    }

    @Override
    public List<String> facts(ShellAnswer answer) {
      if (answer.exitCode() != 0) {
        throw new IllegalArgumentException("the query failed: " + answer.text());
      }
      List<String> facts =
          answer
              .out()
              .lines()
              .map(SAMPLE::matcher)
              .filter(Matcher::matches)
              .map(Series::fact)
              .sorted()
              .toList();
      return facts.isEmpty() ? List.of(Step.NONE) : facts;
    }

    private static String fact(Matcher sample) {
      String labels = sample.group(1) == null ? "{}" : sample.group(1);
      String value = sample.group(2);
      if (value.contains(".")) {
        value = String.format(Locale.ROOT, "%.3f", Double.parseDouble(value));
        value = value.replaceFirst("\\.?0+$", "");
      }
      return labels.replaceFirst("(instance=\"[^\":]*):\\d+", "$1") + " " + value;
    }

    @Override
    public boolean agree(List<String> expected, List<String> actual) {
      return expected.size() == actual.size()
          && IntStream.range(0, actual.size()).allMatch(i -> near(expected.get(i), actual.get(i)));
    }

    private boolean near(String expected, String actual) {
      int value = expected.lastIndexOf(' ') + 1;
      String number = "-?[\\d.]+";
      return expected.equals(actual)
          || (actual.startsWith(expected.substring(0, value))
              && expected.substring(value).matches(number)
              && actual.substring(value).matches(number)
              && Math.abs(
                      Double.parseDouble(expected.substring(value))
                          - Double.parseDouble(actual.substring(value)))
                  <= tolerance);
    }
  }

  /**
   * The origin, name and instance of firing alerts.
   *
   * @param sinceStart whether alerts that have resolved count too
   * @param ignored names of alerts that differ between real runs
   */
  record Alerts(boolean sinceStart, boolean byName, Set<String> ignored) implements Probe {

    @Override
    public String command() {
      return series().command();
    }

    private Series series() {
      String firing = "ALERTS{alertstate=\"firing\"}";
      return new Series(sinceStart ? "last_over_time(" + firing + "[1h])" : firing, 0);
    }

    @Override
    public List<String> facts(ShellAnswer answer) {
      List<String> facts =
          series().facts(answer).stream()
              .filter(sample -> !sample.equals(Step.NONE))
              .filter(sample -> !ignored.contains(label(sample, "alertname")))
              .map(this::fact)
              .distinct()
              .sorted()
              .toList();
      return facts.isEmpty() ? List.of(Step.NONE) : facts;
    }

    private String fact(String sample) {
      String instance = byName ? "" : label(sample, "instance");
      return (label(sample, Rig.ORIGIN) + " " + label(sample, "alertname") + " " + instance)
          .strip();
    }

    private static String label(String sample, String name) {
      Matcher label = Pattern.compile("[{ ]" + name + "=\"([^\"]*)\"").matcher(sample);
      return label.find() ? label.group(1) : "";
    }
  }
}
