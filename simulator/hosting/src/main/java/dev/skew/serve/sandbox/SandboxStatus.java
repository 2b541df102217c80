package dev.skew.serve.sandbox;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a sandbox does not store: warnings from its run, and who is present. Thread-safe. */
public final class SandboxStatus {

  private volatile @Nullable String divergence;
  private volatile @Nullable String limit;
  private volatile long advancedAtMillis = Long.MAX_VALUE;

  private final Presence presence = new Presence(System::nanoTime);

  public Presence presence() {
    return presence;
  }

  /** Where the run differs from its stored history. */
  public Optional<String> divergence() {
    return Optional.ofNullable(divergence);
  }

  /** The limit at which the server paused it. */
  public Optional<String> limit() {
    return Optional.ofNullable(limit);
  }

  /** The wall time of the last progress on this server, or {@link Long#MAX_VALUE}. */
  long advancedAtMillis() {
    return advancedAtMillis;
  }

  void setAdvancedAtMillis(long wallMillis) {
    advancedAtMillis = wallMillis;
  }

  void setDivergence(String text) {
    divergence = text;
  }

  void setLimit(@Nullable String text) {
    limit = text;
  }
}
