package dev.skew.observe.lint;

import dev.skew.world.plugin.Plugin;
import java.util.List;

/** Information about a system's metrics, for rule linting. */
public interface MetricFacts extends Plugin {

  /** The metrics whose only values are 0 and 1. */
  default List<String> flagMetrics() {
    return List.of();
  }
}
