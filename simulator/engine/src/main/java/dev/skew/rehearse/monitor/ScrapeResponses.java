package dev.skew.rehearse.monitor;

import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.world.node.NodeHandle;

/** Determines how each kind of exporter responds to a scrape now. */
public final class ScrapeResponses {

  /** The duration of a scrape of an idle target. */
  private static final long SCRAPE_NANOS = 5_000_000;

  /** The response of an exporter that is always available and idle. */
  static final ScrapeAnswer IMMEDIATE = ScrapeAnswer.page(SCRAPE_NANOS);

  /** An immediate connection refusal, because no process listens on the port. */
  public static final ScrapeAnswer REFUSED = ScrapeAnswer.refusal(0);

  private ScrapeResponses() {}

  /** For a process that serves its own metrics: a paused one times out, and a busy one is slow. */
  public static ScrapeAnswer ofProcess(NodeHandle handle) {
    if (!handle.isPowered() || handle.isPaused()) {
      return ScrapeAnswer.SILENCE;
    }
    return handle.isUp() ? ScrapeAnswer.page(SCRAPE_NANOS + handle.waitNanos()) : REFUSED;
  }

  /**
   * For a sidecar exporter, which responds without its server, and slowly if the server is paused.
   */
  static ScrapeAnswer ofSidecar(NodeHandle handle) {
    if (handle.isPaused()) {
      return ScrapeAnswer.BEFORE_TIMEOUT;
    }
    return handle.isUp() ? ofProcess(handle) : ofMachine(handle);
  }

  /** For an exporter that only needs the machine to be powered on. */
  public static ScrapeAnswer ofMachine(NodeHandle handle) {
    return handle.isPowered() ? IMMEDIATE : ScrapeAnswer.SILENCE;
  }
}
