package dev.skew.system.kubernetes.kubectl;

import dev.skew.observe.log.LogRecord;
import java.util.List;

/** The output of one container of a pod. */
interface ContainerLog {

  /** The lines of all its runs. */
  List<LogRecord> all();

  /** The lines of its latest run, or of the latest that has ended. */
  List<LogRecord> ofRun(boolean isPrevious);

  boolean isRunning();

  static KubectlException noPreviousRun(String pod, String container) {
    return new KubectlException(
        "Error from server (BadRequest): previous terminated container \"%s\" in pod \"%s\" not found"
            .formatted(container, pod));
  }
}
