package dev.skew.kernel;

import java.util.List;

/**
 * Receives the fields of a trace event in a fixed order. One description serves both the hash and
 * the trace file, so that nothing can be in one and not in the other. Names are kebab-case
 * literals.
 */
public interface TraceFields {

  TraceFields put(String name, long value);

  TraceFields put(String name, String value);

  TraceFields put(String name, boolean value);

  /** A message for people. Trace files show its text; the hash does not depend on the wording. */
  default TraceFields putReason(String name, Reason reason) {
    return put(name, reason.text());
  }

  /** Several values of one field, numbers or names, in this order. */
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
