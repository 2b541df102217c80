package dev.skew.rehearse.scenario;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Creates unmodifiable copies of maps that keep the file order. */
final class OrderedMaps {

  private OrderedMaps() {}

  static <V> Map<String, V> copy(Map<String, V> map) {
    return Collections.unmodifiableMap(new LinkedHashMap<>(map));
  }
}
