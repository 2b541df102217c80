package dev.skew.rehearse.timeline;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.Trace;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import java.util.ArrayList;
import java.util.List;

/** Formats a run's last trace events for a failure report. */
public final class LastEvents {

  private LastEvents() {}

  /** A line for each, oldest first. */
  public static List<String> of(Trace trace) {
    List<String> lines = new ArrayList<>();
    trace.recall((atNanos, event) -> lines.add(new SimTime(atNanos) + " " + render(event)));
    return lines;
  }

  /** Kind and fields on one line. */
  static String render(TraceEvent event) {
    StringBuilder line = new StringBuilder(event.kind());
    event.describe(
        new TraceFields() {
          @Override
          public TraceFields put(String name, long value) {
            return put(name, Long.toString(value));
          }

          @Override
          public TraceFields put(String name, String value) {
            line.append(' ').append(name).append('=').append(value);
            return this;
          }

          @Override
          public TraceFields put(String name, boolean value) {
            return put(name, Boolean.toString(value));
          }
        });
    return line.toString();
  }
}
