package dev.skew.judge.gate;

import dev.skew.judge.score.Detection;
import dev.skew.judge.score.WeeklyRate;
import dev.skew.judge.statistics.ScoreText;
import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.simulation.CheckResult;
import dev.skew.world.fault.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A requirement on a rule file as a whole, such as {@code p95-delay<=2m}.
 *
 * @param text the text, as the user wrote it
 * @param bound a fraction, a count, seconds, or alarms per week
 */
public record Requirement(String text, Measure measure, boolean isUpper, double bound) {

  private static final Pattern FORM = Pattern.compile("([a-z0-9-]+)\\s*(<=|>=)\\s*(\\S+)");

  private static final Pattern FRACTION = Pattern.compile("\\d{1,3}(\\.\\d{1,9})?%?");

  /** The measures that a requirement can bound. */
  public enum Measure implements Keyword {
    RECALL,
    PAGE_RECALL,
    PRECISION,
    P50_DELAY,
    P95_DELAY,
    P99_DELAY,
    FALSE_ALERTS,
    /** The earlier name of {@link #FALSE_ALERTS}. */
    FALSE_PAGES,
    COVERAGE,
    SILENT_HARM,
    NEW_GAPS;

    /** Whether it is a measure of the coverage map. */
    boolean isOfMap() {
      return compareTo(COVERAGE) >= 0;
    }

    /** Whether it is a rate of notifications without a fault. */
    public boolean isRate() {
      return this == FALSE_PAGES || this == FALSE_ALERTS;
    }

    private double read(String text) {
      if (isRate()) {
        OptionalDouble rate = WeeklyRate.parse(text);
        require(rate.isPresent(), "a rate such as 1/week", text);
        return rate.getAsDouble();
      }
      if (this == NEW_GAPS) {
        require(text.matches("\\d{1,9}"), "a number such as 0", text);
        return Double.parseDouble(text);
      }
      if (this == RECALL || this == PAGE_RECALL || this == PRECISION || isOfMap()) {
        double value =
            FRACTION.matcher(text).matches()
                ? Double.parseDouble(text.replace("%", ""))
                : Double.NaN;
        double ratio = text.endsWith("%") ? value / 100 : value;
        require(ratio <= 1, "a ratio such as 0.95 or 95%", text);
        return ratio;
      }
      require(text.matches(Quantities.DURATION_PATTERN), "a duration such as 2m", text);
      return Quantities.duration(text).toMillis() / 1000.0;
    }

    private void require(boolean isValid, String form, String text) {
      if (!isValid) {
        throw new IllegalArgumentException(label() + " must be " + form + ", got " + text);
      }
    }
  }

  /**
   * The result of checking a requirement.
   *
   * @param subject the requirement and its fault, if any
   * @param result has the formatted value with its confidence interval as its detail
   * @param reasons why it was not met, beyond the value
   */
  public record RequirementResult(String subject, CheckResult result, List<String> reasons) {

    /** A measurement that decides nothing. */
    public static RequirementResult untested(
        String subject, String measured, List<String> reasons) {
      return new RequirementResult(
          subject,
          CheckResult.notTested(measured, "supply what is missing, or remove the requirement"),
          reasons);
    }

    public Status status() {
      if (result.holds()) {
        return Status.MET;
      }
      return result.fails() ? Status.NOT_MET : Status.NOT_TESTED;
    }

    public String measured() {
      return result.detail();
    }

    public boolean isMet() {
      return result.holds();
    }

    public RequirementResult explainedBy(List<String> causes) {
      return isMet() ? this : new RequirementResult(subject, result, causes);
    }

    /** The same measurement, which for the given reason decides nothing. */
    public RequirementResult inDoubt(String reason) {
      return untested(subject, measured(), List.of(reason));
    }

    public RequirementResult in(String group) {
      return new RequirementResult(subject + " in " + group, result, reasons);
    }

    /** For example, {@code not met, measured 0 % [0, 66]}. */
    public String verdict() {
      return status() == Status.NOT_TESTED
          ? "not tested, " + (measured().equals("-") ? "no data" : measured())
          : (isMet() ? "met" : "not met") + ", measured " + measured();
    }

    /** The failure message; empty if it is met. */
    public String failure() {
      List<String> parts = new ArrayList<>(reasons);
      parts.add(0, status() == Status.NOT_TESTED ? verdict() : "measured " + measured());
      return isMet() ? "" : String.join("; ", parts);
    }
  }

  /** The result of a check. Only {@link #MET} passes a gate. */
  public enum Status implements Keyword {
    MET,
    NOT_MET,
    NOT_TESTED
  }

  /**
   * Parses a comma-separated list.
   *
   * @throws IllegalArgumentException if an item is invalid
   */
  public static List<Requirement> parse(String text) {
    List<Requirement> all = new ArrayList<>();
    for (String each : text.split(",", -1)) {
      Matcher form = FORM.matcher(each.strip());
      if (!form.matches()) {
        throw new IllegalArgumentException(
            "invalid requirement '%s'; expected a comparison such as recall>=0.95"
                .formatted(each.strip()));
      }
      Measure measure = measure(form.group(1));
      boolean isUpper = form.group(2).equals("<=");
      all.add(new Requirement(each.strip(), measure, isUpper, measure.read(form.group(3))));
    }
    return all;
  }

  private static Measure measure(String label) {
    List<String> known = Stream.of(Measure.values()).map(Measure::label).toList();
    if (!known.contains(label)) {
      throw new IllegalArgumentException(
          "unknown measure '%s'; expected one of %s".formatted(label, String.join(", ", known)));
    }
    return Measure.values()[known.indexOf(label)];
  }

  /** Whether it needs the coverage map of a system. */
  public boolean needsMap() {
    return measure.isOfMap();
  }

  /**
   * Why it cannot be checked with these inputs, if so.
   *
   * @param prefix the prefix of the names of inputs, such as {@code --}
   */
  public Optional<String> missingInput(boolean hasSystem, boolean hasBaseline, String prefix) {
    if (needsMap() && !hasSystem) {
      return Optional.of(text() + " needs a coverage map; add " + prefix + "system");
    }
    return needsBaseline() && !hasBaseline
        ? Optional.of(text() + " needs an earlier version; add " + prefix + "against")
        : Optional.empty();
  }

  /** Whether it needs earlier rules or an earlier system. */
  public boolean needsBaseline() {
    return measure == Measure.NEW_GAPS;
  }

  public boolean isPerFault() {
    return measure != Measure.PRECISION && !measure.isRate();
  }

  /** Whether only pages count. Otherwise every notification does, under any routing. */
  public boolean countsOnlyPages() {
    return measure == Measure.PAGE_RECALL;
  }

  public RequirementResult evaluate(String fault, Detection detection) {
    String suffix = " for " + fault;
    if (measure == Measure.RECALL || measure == Measure.PAGE_RECALL) {
      return result(suffix, detection.recall().value(), ScoreText.percentage(detection.recall()));
    }
    int percent =
        switch (measure) {
          case P50_DELAY -> 50;
          case P95_DELAY -> 95;
          default -> 99;
        };
    return result(suffix, detection.delay(percent), ScoreText.delay(detection.delay(percent)));
  }

  /** NaN means not measured, and meets no requirement. */
  public RequirementResult result(String suffix, double value, String formatted) {
    boolean isMet = isUpper ? value <= bound : value >= bound;
    return Double.isNaN(value)
        ? RequirementResult.untested(text + suffix, formatted, List.of())
        : new RequirementResult(text + suffix, CheckResult.of(isMet, 1, formatted), List.of());
  }

  public RequirementResult notTested(String reason) {
    return result("", Double.NaN, reason);
  }
}
