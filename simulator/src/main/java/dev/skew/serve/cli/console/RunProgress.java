package dev.skew.serve.cli.console;

import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.serve.result.Words;
import java.util.Locale;
import java.util.function.LongSupplier;

/** How far a run has come, or two that go on side by side, on the live line. */
public final class RunProgress implements RunListener {

  private static final long EVERY_NANOS = 200_000_000L;

  private final Console console;
  private final long durationNanos;
  private final LongSupplier wallNanos;
  private final long beganNanos;
  private long shownNanos;

  public RunProgress(Console console, long durationNanos, LongSupplier wallNanos) {
    this.console = console;
    this.durationNanos = durationNanos;
    this.wallNanos = wallNanos;
    this.beganNanos = wallNanos.getAsLong();
    this.shownNanos = beganNanos;
  }

  @Override
  public synchronized void onCheckpoint(Checkpoint checkpoint) {
    long nowNanos = wallNanos.getAsLong();
    if (nowNanos - shownNanos < EVERY_NANOS) {
      return;
    }
    shownNanos = nowNanos;
    double speed = checkpoint.atNanos() / (double) (nowNanos - beganNanos);
    console.live(
        String.format(
            Locale.ROOT,
            "%s of %s, %,.0fx real time, %s left",
            Words.clock(checkpoint.atNanos()),
            Words.clock(durationNanos),
            speed,
            Words.waiting((durationNanos - checkpoint.atNanos()) / speed / 1e9)));
  }
}
