package dev.skew.serve.job;

import dev.skew.alerts.ledger.Decision;
import java.time.Duration;

/**
 * A decision and its workloads without and with it.
 *
 * @param duration the duration of the scenario
 */
public record TradeOff(Decision decision, Duration duration, Workload without, Workload with) {}
