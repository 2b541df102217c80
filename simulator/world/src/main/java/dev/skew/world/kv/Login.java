package dev.skew.world.kv;

/** How a client connects to a data store. */
public enum Login {
  VALID,
  /** Valid, and all that the client wants: its operation only selects the server. */
  WITHOUT_QUERY,
  WRONG_PASSWORD,
  WRONG_DATABASE;

  /** The name for which a client with {@link #WRONG_DATABASE} asks. */
  public static final String UNKNOWN_DATABASE = "app_old";

  /** Whether a server rejects it. */
  public boolean isWrong() {
    return this == WRONG_PASSWORD || this == WRONG_DATABASE;
  }
}
