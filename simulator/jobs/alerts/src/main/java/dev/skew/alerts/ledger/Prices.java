package dev.skew.alerts.ledger;

import java.time.LocalDate;
import java.util.Optional;

/**
 * The costs of conflicts, in one currency.
 *
 * @param hourlyRate the labor cost of resolving conflicts
 * @param minutesPerConflict the time to resolve one
 * @param revenueLossPerConflict refunds and lost customers
 * @param budget the maximum acceptable total cost
 */
public record Prices(
    double hourlyRate, double minutesPerConflict, double revenueLossPerConflict, double budget) {

  private static final double HORIZON_DAYS = 100 * 365.25;

  /** The cost of a number of conflicts that need manual repair. */
  public double cost(double conflicts) {
    return conflicts * (minutesPerConflict / 60 * hourlyRate + revenueLossPerConflict);
  }

  /** The date on which the budget is exhausted; empty if that takes over 100 years. */
  public Optional<LocalDate> budgetExhaustedOn(LocalDate since, double dailyCost) {
    double days = budget / dailyCost;
    return days <= HORIZON_DAYS ? Optional.of(since.plusDays((long) days)) : Optional.empty();
  }
}
