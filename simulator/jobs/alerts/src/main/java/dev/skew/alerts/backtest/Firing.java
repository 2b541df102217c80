package dev.skew.alerts.backtest;

import dev.skew.observe.telemetry.Labels;
import java.util.Map;

/**
 * An interval in which one alert was firing.
 *
 * @param range from the first firing evaluation to the resolving one, clipped to the backtest
 * @param wasAlreadyFiring whether it began before the backtest's range
 * @param value of the expression when the alert fired
 * @param isExcluded whether it belongs to a known incident
 */
public record Firing(
    Labels labels,
    TimeRange range,
    boolean wasAlreadyFiring,
    End end,
    double value,
    Map<String, String> annotations,
    boolean isExcluded) {
  /** Why the interval ends. */
  public enum End {
    RESOLVED,
    GAP,
    STILL_FIRING
  }
}
