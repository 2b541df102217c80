package dev.skew.rehearse.assume;

import static dev.skew.kernel.Checks.check;

import java.util.List;
import java.util.stream.Collectors;

/** Another plausible value of a setting that is only assumed. */
public record Alternative(SettingValue assumed, SettingValue other) {
  private static final int MAX_CLAUSES = 3;

  public Alternative {
    check(
        assumed.name().equals(other.name()) && !assumed.equals(other),
        "%s is no alternative to %s",
        other,
        assumed);
  }

  public SettingName name() {
    return assumed.name();
  }

  /** Says that some alternatives are all true, in words that can follow "if". */
  public static String allHold(List<Alternative> all) {
    return joined(all.stream().map(Alternative::other).toList(), " and ");
  }

  /** Says that at least one of them is not. */
  public static String notAllHold(List<Alternative> all) {
    return joined(all.stream().map(Alternative::assumed).toList(), " or ");
  }

  private static String joined(List<SettingValue> values, String conjunction) {
    String shown =
        values.stream()
            .limit(MAX_CLAUSES)
            .map(SettingValue::clause)
            .collect(Collectors.joining(conjunction));
    return values.size() <= MAX_CLAUSES
        ? shown
        : shown + conjunction + "%d more like these".formatted(values.size() - MAX_CLAUSES);
  }
}
