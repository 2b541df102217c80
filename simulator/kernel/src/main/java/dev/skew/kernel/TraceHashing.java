package dev.skew.kernel;

/** How the human-readable parts of a trace event are hashed. */
public enum TraceHashing {
  /** Messages and type names are hashed as the first release spelled them. */
  RELEASED_TEXT,
  /** Only stable codes are hashed, so that messages and types can be renamed. */
  CODES
}
