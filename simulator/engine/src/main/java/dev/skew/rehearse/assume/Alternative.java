package dev.skew.rehearse.assume;

import static dev.skew.kernel.Checks.check;

/** Another plausible value of a setting that is only assumed. */
public record Alternative(SettingValue assumed, SettingValue other) {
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
}
