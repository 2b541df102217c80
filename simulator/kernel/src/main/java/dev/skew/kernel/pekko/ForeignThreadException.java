package dev.skew.kernel.pekko;

/** Thrown when a thread other than the owner submits work, which would break determinism. */
public final class ForeignThreadException extends IllegalStateException {

  private static final long serialVersionUID = 1L;

  ForeignThreadException(String thread, String owner, String task) {
    super(
        "foreign thread '"
            + thread
            + "' submitted "
            + task
            + ", but thread '"
            + owner
            + "' owns this virtual actor system; inside virtual time use messages and timers, not"
            + " futures, threads or ActorContext.ask");
  }
}
