package dev.skew.monitoring.evidence;

import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What is known about the labels of a target, a series or an alert.
 *
 * @param known values by name; an empty value means that the label is absent
 * @param unknown the labels that the inputs mention without settling their value
 * @param isOpen whether there can be further labels
 */
public record PartialLabels(Map<String, String> known, Set<String> unknown, boolean isOpen) {
  public static final PartialLabels NONE = new PartialLabels(Map.of(), Set.of(), false);
  public static final PartialLabels ANY = NONE.opened();

  public PartialLabels {
    Cancellation.check();
    known = Collections.unmodifiableMap(new TreeMap<>(known));
    unknown = Collections.unmodifiableSet(new TreeSet<>(unknown));
    if (!Collections.disjoint(known.keySet(), unknown)) {
      throw new IllegalArgumentException(unknown + " overlaps the known labels " + known.keySet());
    }
  }

  /** The entries of a YAML map; none if it is absent. */
  public static PartialLabels of(@Nullable YamlValue map) {
    PartialLabels labels = NONE;
    if (map != null) {
      for (Map.Entry<String, YamlValue> entry : map.peekEntries().entrySet()) {
        labels = labels.with(entry.getKey(), entry.getValue().textAt());
      }
    }
    return labels;
  }

  /** The value, which is empty for an absent label; nothing if it is not known. */
  public Optional<String> value(String name) {
    if (known.containsKey(name)) {
      return Optional.of(known.get(name));
    }
    return isOpen || unknown.contains(name) ? Optional.empty() : Optional.of("");
  }

  public boolean lacks(String name) {
    return value(name).filter(String::isEmpty).isPresent();
  }

  /** The names of the known and the unknown labels, sorted. */
  public Set<String> names() {
    Set<String> names = new TreeSet<>(known.keySet());
    names.addAll(unknown);
    return names;
  }

  public Labels knownLabels() {
    Map<String, String> present = new TreeMap<>(known);
    present.values().removeIf(String::isEmpty);
    return Labels.of(present);
  }

  public Answer satisfy(LabelMatcher matcher) {
    Cancellation.check();
    if (Placeholders.areIn(matcher.value())) {
      return Answer.UNKNOWN;
    }
    return value(matcher.name())
        .map(value -> Answer.of(matcher.matches(value)))
        .orElse(Answer.UNKNOWN);
  }

  public Answer satisfy(List<LabelMatcher> matchers) {
    Answer all = Answer.YES;
    for (int i = 0; i < matchers.size() && all.isPossible(); i++) {
      all = all.and(satisfy(matchers.get(i)));
    }
    return all;
  }

  /** Sets a label. A value with a placeholder makes it unknown. */
  public PartialLabels with(String name, String value) {
    return with(name, Optional.of(value).filter(text -> !Placeholders.areIn(text)));
  }

  /** Sets a label to a result of {@link #value}. */
  public PartialLabels with(String name, Optional<String> value) {
    Map<String, String> values = new TreeMap<>(known);
    Set<String> unsettled = new TreeSet<>(unknown);
    if (value.isPresent()) {
      values.put(name, value.get());
      unsettled.remove(name);
    } else {
      values.remove(name);
      unsettled.add(name);
    }
    return new PartialLabels(values, unsettled, isOpen);
  }

  public PartialLabels withUnknown(Collection<String> names) {
    return copying(names, ANY);
  }

  /** Keeps these labels unknown, if they are, even after {@link #closed}. */
  public PartialLabels mentioning(Collection<String> names) {
    return copying(names, this);
  }

  public PartialLabels without(Collection<String> names) {
    return copying(names, NONE);
  }

  public PartialLabels keeping(Collection<String> names) {
    return NONE.copying(names, this);
  }

  /** The other labels replace those of the same name. */
  public PartialLabels overriddenBy(PartialLabels other) {
    return copying(other.names(), other);
  }

  public PartialLabels copying(Collection<String> names, PartialLabels source) {
    Map<String, String> values = new TreeMap<>(known);
    Set<String> unsettled = new TreeSet<>(unknown);
    for (String name : names) {
      values.remove(name);
      unsettled.remove(name);
      source
          .value(name)
          .ifPresentOrElse(value -> values.put(name, value), () -> unsettled.add(name));
    }
    return new PartialLabels(values, unsettled, isOpen);
  }

  /** What holds for both alternatives. */
  public PartialLabels or(PartialLabels other) {
    Set<String> different = names();
    different.addAll(other.names());
    different.removeIf(name -> value(name).isPresent() && value(name).equals(other.value(name)));
    PartialLabels common = overriddenBy(other).withUnknown(different);
    return other.isOpen ? common.opened() : common;
  }

  public PartialLabels opened() {
    return new PartialLabels(known, unknown, /* isOpen= */ true);
  }

  public PartialLabels closed() {
    return new PartialLabels(known, unknown, /* isOpen= */ false);
  }
}
