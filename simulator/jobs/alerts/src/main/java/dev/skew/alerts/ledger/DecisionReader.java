package dev.skew.alerts.ledger;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.YamlFields;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.world.fault.Quantities;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses a decision file and reports all its errors at once. */
final class DecisionReader {

  private static final YamlTree.Kind KIND =
      new YamlTree.Kind("a decision", "decision, scenario, change, since and prices");

  private static final Pattern AMOUNT = Pattern.compile("\\d{1,12}(\\.\\d{1,6})?");

  private DecisionReader() {}

  static Decision read(String name, String text) throws BadFileException {
    return YamlValue.parse(name, text, KIND, DecisionReader::decision);
  }

  private static Decision decision(YamlValue file) {
    Map<String, YamlValue> fields =
        file.fields(
            "decision", "principal", "scenario", "change", "every", "since", "after", "prices");
    YamlValue principal = fields.get("principal");
    Duration after = duration(fields, "after");
    return new Decision(
        text(file, fields, "decision", "a short title"),
        principal == null ? "" : principal.text(),
        text(file, fields, "scenario", "the baseline scenario"),
        changes(file, fields),
        duration(fields, "every"),
        since(file, fields),
        after == null ? Duration.ofDays(90) : after,
        prices(file, fields));
  }

  private static String text(
      YamlValue map, Map<String, YamlValue> fields, String key, String meaning) {
    YamlValue value = fields.get(key);
    if (value == null) {
      map.reject("missing key " + key + ": " + meaning);
      return "";
    }
    return value.text();
  }

  private static List<SettingOverride> changes(YamlValue file, Map<String, YamlValue> fields) {
    List<SettingOverride> changes = new ArrayList<>();
    YamlValue value = fields.get("change");
    if (value == null) {
      file.reject("missing key change: the scenario settings to override, with their new values");
    } else {
      value
          .entries()
          .forEach((path, setting) -> changes.add(new SettingOverride(path, setting.source())));
    }
    return changes;
  }

  private static @Nullable Duration duration(Map<String, YamlValue> fields, String key) {
    YamlValue value = fields.get(key);
    if (value == null) {
      return null;
    }
    if (value.text().matches(Quantities.DURATION_PATTERN)) {
      Duration duration = Quantities.duration(value.text());
      if (!duration.isZero()) {
        return duration;
      }
    }
    value.reject("must be a duration such as 7d, got " + value.text());
    return null;
  }

  private static LocalDate since(YamlValue file, Map<String, YamlValue> fields) {
    String text = text(file, fields, "since", "the date of the decision, such as 2026-11-01");
    try {
      return LocalDate.parse(text);
    } catch (DateTimeException e) {
      YamlFields.reject(fields, "since", "must be a date such as 2026-11-01, got " + text);
      return LocalDate.EPOCH;
    }
  }

  private static Prices prices(YamlValue file, Map<String, YamlValue> fields) {
    YamlValue prices = fields.get("prices");
    if (prices == null) {
      file.reject(
          "missing key prices: hourlyRate, minutesPerConflict, revenueLossPerConflict "
              + "and budget");
      return new Prices(0, 0, 0, 0);
    }
    Map<String, YamlValue> each =
        prices.fields("hourlyRate", "minutesPerConflict", "revenueLossPerConflict", "budget");
    return new Prices(
        number(prices, each, "hourlyRate", "the labor cost per hour of resolving conflicts"),
        number(prices, each, "minutesPerConflict", "the time to resolve one conflict"),
        number(
            prices,
            each,
            "revenueLossPerConflict",
            "the cost of refunds and lost customers per conflict"),
        number(prices, each, "budget", "the maximum acceptable total cost"));
  }

  private static double number(
      YamlValue map, Map<String, YamlValue> fields, String key, String meaning) {
    String text = text(map, fields, key, meaning);
    if (AMOUNT.matcher(text).matches()) {
      return Double.parseDouble(text);
    }
    YamlFields.reject(fields, key, "must be an amount such as 12.50, got " + text);
    return 0;
  }
}
