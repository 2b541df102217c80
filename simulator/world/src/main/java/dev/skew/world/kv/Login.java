package dev.skew.world.kv;

/** The settings with which a client connects to a data store. */
public enum Login {
  VALID,
  WRONG_PASSWORD,
  WRONG_DATABASE;

  /** The name for which a client with {@link #WRONG_DATABASE} asks. */
  public static final String UNKNOWN_DATABASE = "app_old";
}
