package dev.skew.alerts.overlay;

import dev.skew.alerts.backtest.TimeRange;

/** A fault that changes the samples after the start of a range, up to its end. */
record OverlaidFault(RecordedService service, Effect effect, double size, TimeRange range) {}
