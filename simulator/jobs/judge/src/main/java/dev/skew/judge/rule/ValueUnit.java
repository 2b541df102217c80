package dev.skew.judge.rule;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.skew.judge.statistics.RoundNumbers;
import dev.skew.kernel.text.Keyword;
import dev.skew.observe.lint.RecordingRules;
import dev.skew.observe.time.TimeText;
import dev.skew.rehearse.meter.Units;
import java.util.List;

/** The unit in which people read the value of a rule. The web UI has the same in value-axis.ts. */
public enum ValueUnit implements Keyword {
  /** The expression does not show a unit. */
  NONE,
  SECONDS,
  BYTES,
  /** A share, of which 1 is the whole. */
  RATIO,
  PERCENT,
  PER_SECOND,
  BYTES_PER_SECOND;

  private static final List<String> SIZES = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB");
  private static final int KIBI = 1024;
  private static final int MINUTE_SECONDS = 60;

  /** A longer time is a timestamp or an overflow, and no duration. */
  private static final double MAX_SECONDS = 1e9;

  /** A quotient with a threshold above 1, such as rows per query, is a factor and no share. */
  public static ValueUnit of(RuleLimit limit, RecordingRules recordings) {
    ValueUnit unit = new Dimensions(recordings).of(limit.measured()).unit();
    return unit == RATIO && Math.abs(limit.value()) > 1 ? NONE : unit;
  }

  @JsonValue
  @Override
  public String label() {
    return Keyword.super.label();
  }

  /** For example, {@code 1d3h}, {@code 1.5 GiB} or {@code 99.9%}. Takes the significant digits. */
  public String text(double value, int digits) {
    if (!Double.isFinite(value)) {
      return RoundNumbers.text(value, digits);
    }
    return switch (this) {
      case NONE -> RoundNumbers.text(value, digits);
      case SECONDS -> duration(value, digits);
      case BYTES -> size(value, digits);
      case RATIO -> percentage(100 * value, digits);
      case PERCENT -> percentage(value, digits);
      case PER_SECOND -> RoundNumbers.text(value, digits) + "/s";
      case BYTES_PER_SECOND -> size(value, digits) + "/s";
    };
  }

  /** Near the whole, the digits describe what is missing, so that 99.95% does not become 100%. */
  private static String percentage(double percent, int digits) {
    double rest = 100 - percent;
    int nines = rest > 1e-4 && rest < 1 ? (int) Math.ceil(-StrictMath.log10(rest)) : 0;
    return RoundNumbers.text(percent, Math.max(digits, nines + 3)) + "%";
  }

  private static String duration(double seconds, int digits) {
    double length = Math.abs(seconds);
    if (length >= MAX_SECONDS || (length > 0 && length < 1e-6)) {
      return RoundNumbers.text(seconds, digits) + "s";
    }
    return (seconds < 0 ? "-" : "")
        + (length < MINUTE_SECONDS
            ? Units.duration(length)
            : TimeText.duration(Math.round(1000 * length)));
  }

  private static String size(double bytes, int digits) {
    double scaled = bytes;
    int index = 0;
    while (Math.abs(scaled) >= KIBI && index < SIZES.size() - 1) {
      scaled /= KIBI;
      index++;
    }
    return RoundNumbers.text(scaled, Math.min(digits, 4)) + " " + SIZES.get(index);
  }
}
