package dev.skew.system.pekko.process;

import java.util.ArrayList;
import java.util.List;

/** A machine whose clocks a test sets. */
public final class FakeHost implements ProcessHost {

  /** 2026-01-01T00:00:00Z. */
  public static final long START_NANOS = 1_767_225_600_000_000_000L;

  public final List<Long> wakeUps = new ArrayList<>();
  public final List<LogRecord> lines = new ArrayList<>();
  public long nowNanos;

  @Override
  public long monotonicNanos() {
    return nowNanos;
  }

  @Override
  public long wallNanos() {
    return START_NANOS + nowNanos;
  }

  @Override
  public void wakeAt(long monotonicNanos) {
    wakeUps.add(monotonicNanos);
  }

  @Override
  public void log(LogRecord line) {
    lines.add(line);
  }
}
