package dev.skew.world.replica;

import java.util.Locale;

/** The plugins that {@code INSTALL PLUGIN} can load. They stay installed over a restart. */
public enum Plugin {
  RPL_SEMI_SYNC_SOURCE,
  RPL_SEMI_SYNC_REPLICA;

  /** Its name in MySQL. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
