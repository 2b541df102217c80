package dev.skew.rehearse.drill;

/**
 * The responders' clock for one fault.
 *
 * @param startNanos when it starts: with the fault, or in a course drill with the callout
 * @param relievedNanos the time from which it runs at half speed, because users are served again
 */
record ResponseClock(long startNanos, long relievedNanos, Start start) {

  /** What starts the clock, in the words for a time after it and for one before it. */
  enum Start {
    FAULT("the fault started", "the fault started"),
    PAGE("the page", "the page"),
    CALL("the call from support", "any page or call"),
    /** Nothing paged, and the incident ended before support called. */
    AVOIDED_CALL("support would have called", "any page or call");

    private final String after;
    private final String before;

    Start(String after, String before) {
      this.after = after;
      this.before = before;
    }
  }

  private static final int NOTABLE_SECONDS = 10;

  static ResponseClock fromFault(long startNanos) {
    return new ResponseClock(startNanos, RecoveryTracker.NEVER, Start.FAULT);
  }

  /** The time since its start; infinite for {@link RecoveryTracker#NEVER}. */
  double elapsedSeconds(long nanos) {
    return nanos == RecoveryTracker.NEVER
        ? Double.POSITIVE_INFINITY
        : Scorer.seconds(Math.max(0, nanos - startNanos));
  }

  /** The time that counts for a medal. */
  double scoredSeconds(long nanos) {
    return elapsedSeconds(nanos) - relievedSeconds(nanos) / 2;
  }

  /** Whether a repair at this time earns gold for resolution. */
  boolean isPrompt(long nanos) {
    return nanos != RecoveryTracker.NEVER
        && Medal.forResolution(scoredSeconds(nanos)) == Medal.GOLD;
  }

  private double relievedSeconds(long nanos) {
    return nanos > relievedNanos ? elapsedSeconds(nanos) - elapsedSeconds(relievedNanos) : 0;
  }

  /** Describes a time in words such as "2m after the page". */
  String describe(long nanos) {
    if (nanos < startNanos) {
      return "before " + start.before;
    }
    String text = Scorer.formatSeconds(elapsedSeconds(nanos)) + " after " + start.after;
    return relievedSeconds(nanos) >= NOTABLE_SECONDS
        ? "%s (the %s after mitigation count half)"
            .formatted(text, Scorer.formatSeconds(relievedSeconds(nanos)))
        : text;
  }
}
