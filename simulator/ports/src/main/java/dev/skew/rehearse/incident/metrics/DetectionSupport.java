package dev.skew.rehearse.incident.metrics;

import dev.skew.world.plugin.Plugin;
import java.util.Optional;

/** What a system contributes to the analysis of an incident's metrics. */
public interface DetectionSupport extends Plugin {
  /** Returns empty if the analysis ignores this system's servers. */
  default Optional<AnalysisSpec> analysisSpec() {
    return Optional.empty();
  }

  /** Present for the system that simulates applications. */
  default Optional<RecordedApplication.Reader> applicationReader() {
    return Optional.empty();
  }
}
