package dev.skew.observe.exporter;

import dev.skew.observe.telemetry.Labels;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Caches label sets by key, so that scrapes do not rebuild them. */
public final class LabelsCache<K> {

  private final Function<K, Labels> factory;
  private final Map<K, Labels> cache = new HashMap<>(); // never iterated

  public LabelsCache(Function<K, Labels> factory) {
    this.factory = factory;
  }

  public Labels of(K key) {
    return cache.computeIfAbsent(key, factory);
  }
}
