package dev.skew.serve.cli.console;

import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.runs.result.DisplayText;
import java.util.Locale;
import java.util.function.LongSupplier;

/** Shows the progress of one run, or two parallel ones, on the progress line. */
public final class RunProgress implements RunListener {

  private static final long REFRESH_NANOS = 200_000_000L;

  private final Console console;
  private final long durationNanos;
  private final LongSupplier wallNanos;
  private final long startNanos;
  private long shownNanos;

  public RunProgress(Console console, long durationNanos, LongSupplier wallNanos) {
    this.console = console;
    this.durationNanos = durationNanos;
    this.wallNanos = wallNanos;
    this.startNanos = wallNanos.getAsLong();
    this.shownNanos = startNanos;
  }

  @Override
  public synchronized void onCheckpoint(Checkpoint checkpoint) {
    long nowNanos = wallNanos.getAsLong();
    if (nowNanos - shownNanos < REFRESH_NANOS) {
      return;
    }
    shownNanos = nowNanos;
    double speed = checkpoint.atNanos() / (double) (nowNanos - startNanos);
    console.live(
        String.format(
            Locale.ROOT,
            "%s of %s, %,.0fx real time, %s left",
            DisplayText.clock(checkpoint.atNanos()),
            DisplayText.clock(durationNanos),
            speed,
            DisplayText.roughDuration((durationNanos - checkpoint.atNanos()) / speed / 1e9)));
  }
}
