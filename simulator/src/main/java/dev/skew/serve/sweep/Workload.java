package dev.skew.serve.sweep;

import dev.skew.serve.sandbox.MonitoringFiles;

/**
 * A scenario as it is run.
 *
 * @param file its name, for people
 * @param model the number of the model version
 */
public record Workload(String file, String text, int model, MonitoringFiles monitoring) {

  public Workload(String file, String text, int model) {
    this(file, text, model, MonitoringFiles.NONE);
  }
}
