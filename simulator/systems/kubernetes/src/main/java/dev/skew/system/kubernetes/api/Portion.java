package dev.skew.system.kubernetes.api;

/** A number of pods, or a percentage of them. */
public record Portion(int value, boolean isPercent) {
  static Portion read(Fields field) {
    if (field.text().matches("[0-9]{1,3}%")) {
      return new Portion(Integer.parseInt(field.text().replace("%", "")), /* isPercent= */ true);
    }
    if (!(field.value() instanceof Long)) {
      throw field.expected("an integer, or a percentage such as 25%");
    }
    return new Portion(field.count(0, Scalable.MAX_REPLICAS), /* isPercent= */ false);
  }

  public int roundedUp(int total) {
    return isPercent ? (value * total + 99) / 100 : value;
  }

  public int roundedDown(int total) {
    return isPercent ? value * total / 100 : value;
  }

  @Override
  public String toString() {
    return value + (isPercent ? "%" : "");
  }
}
