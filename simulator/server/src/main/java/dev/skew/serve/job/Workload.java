package dev.skew.serve.job;

import dev.skew.serve.sandbox.MonitoringFiles;

/**
 * The scenario that a job runs.
 *
 * @param file the file name, for display
 * @param model the model version number
 */
public record Workload(String file, String text, int model, MonitoringFiles monitoring) {

  public Workload(String file, String text, int model) {
    this(file, text, model, MonitoringFiles.NONE);
  }
}
