package dev.skew.world.replica;

/** The source of a variable's current value, as {@code variables_info} names it. */
public enum VariableSource {
  COMPILED,
  /** The option file. */
  GLOBAL,
  PERSISTED,
  /** It was set since the server started. */
  DYNAMIC
}
