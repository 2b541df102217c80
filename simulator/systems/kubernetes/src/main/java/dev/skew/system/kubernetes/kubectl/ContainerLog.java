package dev.skew.system.kubernetes.kubectl;

import dev.skew.kernel.SimTime;
import dev.skew.observe.log.LogRecord;
import dev.skew.rehearse.shell.Dates;
import dev.skew.system.kubernetes.node.PodLogged;
import java.util.List;

/** The output of one container of a pod. */
public interface ContainerLog {

  /** The lines of all its runs. */
  List<LogRecord> all();

  /** The lines of its latest run, or of the latest that has ended. */
  List<LogRecord> ofRun(boolean isPrevious);

  boolean isRunning();

  /**
   * One line as the container wrote it.
   *
   * @param writtenNanos the date that it shows
   * @param isStamped whether the timestamp of the container runtime precedes it
   */
  static String text(LogRecord record, long writtenNanos, boolean isStamped) {
    boolean hasFields = !(record.line().event() instanceof PodLogged);
    return message(record, writtenNanos, isStamped)
        + (hasFields ? " " + record.line().fields() : "")
        + "\n";
  }

  /** The same line without the fields of its event, and without a line feed. */
  static String message(LogRecord record, long writtenNanos, boolean isStamped) {
    return "%s%s %-5s %s"
        .formatted(
            isStamped ? Dates.format(writtenNanos, "%FT%T.%NZ ") : "",
            Dates.iso(writtenNanos / SimTime.MILLISECOND),
            record.line().level().label(),
            record.line().message());
  }

  static KubectlException noPreviousRun(String pod, String container) {
    return KubectlException.badRequest(
        "previous terminated container \"%s\" in pod \"%s\" not found".formatted(container, pod));
  }
}
