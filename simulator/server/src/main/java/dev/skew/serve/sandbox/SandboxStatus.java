package dev.skew.serve.sandbox;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Warnings for the users of a sandbox. Written by its run and readable from any thread. */
public final class SandboxStatus {

  private volatile @Nullable String divergence;
  private volatile @Nullable String limit;
  private volatile long advancedAtMillis = Long.MAX_VALUE;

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
