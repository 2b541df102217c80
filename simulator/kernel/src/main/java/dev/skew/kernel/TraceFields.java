package dev.skew.kernel;

import java.util.List;

/**
 * Receives the fields of a trace event in a fixed order. The hash and the trace file use the same
 * description, so they cover the same fields. Names are kebab-case literals.
 */
public interface TraceFields {

  TraceFields put(String name, long value);

  TraceFields put(String name, String value);

  TraceFields put(String name, boolean value);

  /** Writes a message. Trace files show its text; the hash does not depend on the wording. */
  default TraceFields putReason(String name, Reason reason) {
    return put(name, reason.text());
  }

  /** Writes a list of numbers or names as one field. */
  default TraceFields putAll(String name, List<?> values) {
    for (Object value : values) {
      if (value instanceof Number number) {
        put(name, number.longValue());
      } else {
        put(name, value.toString());
      }
    }
    return this;
  }
}
