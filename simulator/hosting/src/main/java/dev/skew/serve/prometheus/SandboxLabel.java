package dev.skew.serve.prometheus;

import dev.skew.observe.telemetry.Labels;

/** The label that tells the series and alerts of a sandbox from those of real systems. */
public final class SandboxLabel {

  private static final String NAME = "sandbox";

  private SandboxLabel() {}

  /** Adds the label. An existing one is kept as {@code exported_sandbox}. */
  public static Labels addTo(Labels labels, String sandbox) {
    Labels kept = labels.has(NAME) ? labels.with("exported_" + NAME, labels.get(NAME)) : labels;
    return kept.with(NAME, sandbox);
  }
}
