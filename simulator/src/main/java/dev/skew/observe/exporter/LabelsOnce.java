package dev.skew.observe.exporter;

import dev.skew.observe.telemetry.Labels;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Labels by what they tell of, each made when it is first said and found at later scrapes. */
public final class LabelsOnce<K> {

  private final Function<K, Labels> make;
  private final Map<K, Labels> made = new HashMap<>(); // never iterated

  public LabelsOnce(Function<K, Labels> make) {
    this.make = make;
  }

  public Labels of(K subject) {
    return made.computeIfAbsent(subject, make);
  }
}
