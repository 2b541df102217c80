package dev.skew.rehearse.shell.interpreter;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The value and attributes of a shell variable. A scalar is the element {@code 0}.
 *
 * @param elements the elements, in the order of their indexes; none if the variable is unset
 * @param attributes letters as {@code declare} has them: a, A, i, r and x
 * @param size the characters of the elements
 */
record Variable(Map<String, String> elements, String attributes, long size) {

  static final Variable UNSET = new Variable(Map.of(), "", 0);

  boolean is(char attribute) {
    return attributes.indexOf(attribute) >= 0;
  }

  Variable marked(char attribute, boolean isOn) {
    String others = attributes.replace(String.valueOf(attribute), "");
    return new Variable(elements, isOn ? others + attribute : others, size);
  }

  Variable cleared() {
    return new Variable(Map.of(), attributes, 0);
  }

  Variable with(String key, String value) {
    return with(Map.of(key, value));
  }

  Variable with(Map<String, String> more) {
    Map<String, String> changed = copy();
    changed.putAll(more);
    return holding(changed);
  }

  Variable without(String key) {
    Map<String, String> changed = copy();
    changed.remove(key);
    return holding(changed);
  }

  /** One more than the highest index of an indexed array. */
  long nextIndex() {
    return elements.keySet().stream().mapToLong(Long::parseLong).max().orElse(-1) + 1;
  }

  private Map<String, String> copy() {
    Map<String, String> copy =
        is('A')
            ? new LinkedHashMap<>()
            : new TreeMap<>(
                Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
    copy.putAll(elements);
    return copy;
  }

  private Variable holding(Map<String, String> changed) {
    long characters =
        changed.entrySet().stream()
            .mapToLong(each -> (long) each.getKey().length() + each.getValue().length())
            .sum();
    return new Variable(changed, attributes, characters);
  }
}
