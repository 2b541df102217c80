package dev.skew.world.fault;

import dev.skew.kernel.text.Keyword;
import java.time.Duration;

/** A fault of a node's physical clock or its synchronization. */
public sealed interface TimeFault extends Fault {

  @Override
  default <R> R accept(Fault.Handler<R> handler) {
    return handler.onTime(this);
  }

  <R> R acceptTime(Handler<R> handler);

  /** A visitor over the kinds of time fault. */
  interface Handler<R> {
    R onDrift(Drift fault);

    R onJump(Jump fault);

    R onLeap(Leap fault);

    R onNtp(Ntp fault);
  }

  /** How a clock handles an inserted leap second. */
  enum LeapMode implements Keyword {
    /** Steps back as the leap second begins, repeating 23:59:59, as the Linux kernel does. */
    REPEAT,
    /** Steps back after the leap second, repeating 00:00:00. */
    STEP,
    /** Runs slow for a day around it, as public time servers do. */
    SMEAR,
    /** Ignores it, and is a second ahead until corrected. */
    IGNORE
  }

  /** The state of NTP on a node. */
  enum NtpState implements Keyword {
    /** The daemon stops, or reaches no server; the clock runs free. */
    OFF,
    /** The daemon runs as configured. */
    ON,
    /** The clock is stepped to its server's time once, now: {@code ntpdate -b}. */
    SYNC,
    /** The server itself is wrong. */
    WRONG
  }

  /**
   * The clock runs fast or slow.
   *
   * @param ppm microseconds gained in a second; added to the clock's own drift
   */
  record Drift(double ppm) implements TimeFault {

    /** The maximum drift: half of real time. */
    public static final double MAX_PPM = 500_000;

    public Drift {
      if (!(StrictMath.abs(ppm) <= MAX_PPM)) {
        throw new IllegalArgumentException(
            "rate must be in [-500000ppm, +500000ppm], got " + Quantities.rate(ppm));
      }
    }

    @Override
    public <R> R acceptTime(Handler<R> handler) {
      return handler.onDrift(this);
    }

    @Override
    public boolean isNeutral() {
      return ppm == 0;
    }
  }

  /**
   * Steps the clock.
   *
   * @param by forward if positive
   */
  record Jump(Duration by) implements TimeFault {

    @Override
    public <R> R acceptTime(Handler<R> handler) {
      return handler.onJump(this);
    }

    @Override
    public boolean isNeutral() {
      return by.isZero();
    }
  }

  /** A leap second is inserted, now. */
  record Leap(LeapMode mode) implements TimeFault {

    @Override
    public <R> R acceptTime(Handler<R> handler) {
      return handler.onLeap(this);
    }
  }

  /**
   * Changes the state of NTP.
   *
   * @param error the error of the server's time with {@link NtpState#WRONG}, otherwise zero
   * @param source the only server that {@link NtpState#SYNC} queries; empty for the node's own
   */
  record Ntp(NtpState state, Duration error, String source) implements TimeFault {

    public Ntp(NtpState state, Duration error) {
      this(state, error, "");
    }

    public Ntp {
      if (state != NtpState.WRONG && !error.isZero()) {
        throw new IllegalArgumentException("error requires --state wrong");
      }
      if (state != NtpState.SYNC && !source.isEmpty()) {
        throw new IllegalArgumentException(
            "source requires --state sync; to make one server fail, use chaos time source");
      }
    }

    @Override
    public boolean isOperatorAct() {
      return state == NtpState.SYNC;
    }

    @Override
    public <R> R acceptTime(Handler<R> handler) {
      return handler.onNtp(this);
    }
  }
}
