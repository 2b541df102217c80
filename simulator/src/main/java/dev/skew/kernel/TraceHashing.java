package dev.skew.kernel;

/** How the parts of a trace event that are written for people enter the trace hash. */
public enum TraceHashing {
  /** Messages and type names are hashed as the first release spelled them. */
  RELEASED_TEXT,
  /** Only stable codes are hashed, so that messages and types can be renamed. */
  CODES
}
