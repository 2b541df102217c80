package dev.skew.world.replica;

/** Where the current value of a variable comes from, as {@code variables_info} names it. */
public enum VariableSource {
  COMPILED,
  /** The option file. */
  GLOBAL,
  PERSISTED,
  /** It was set since the server started. */
  DYNAMIC
}
