package dev.skew.alerts.ledger;

import dev.skew.judge.statistics.Interval;
import dev.skew.kernel.text.Opening;
import dev.skew.kernel.text.Paint;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Table;
import dev.skew.runs.document.Table.Row;
import dev.skew.world.fault.Quantities;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** A cost estimate as a table, with and without the decision. */
public final class DebtDocument {

  private DebtDocument() {}

  public static Document of(Ledger ledger) {
    Decision decision = ledger.decision();
    List<Row> rows =
        List.of(
            daily(ledger, "conflicts", ConflictCounts::conflicts),
            daily(ledger, "manual fixes", ConflictCounts::manualFixes),
            daily(ledger, "lost updates", ConflictCounts::lostUpdates),
            daily(ledger, "lost writes", ConflictCounts::lostWrites),
            compare(ledger, "cost per day", account -> amount(account.dailyCost())),
            compare(
                ledger,
                "debt after " + Quantities.duration(decision.after()),
                each -> amount(each.totalDebt())),
            compare(ledger, "budget exhausted on", DebtDocument::exhaustionDate));
    Table costs = new Table(List.of("", "baseline", "with the decision"), rows);
    return Document.of(decision.name(), opening(ledger), costs.unwrapped());
  }

  private static Opening opening(Ledger ledger) {
    Decision decision = ledger.decision();
    Interval cost = ledger.interest();
    Opening opening = new Opening();
    opening.result(Paint.STRONG, decision.name());
    opening.result("The decision costs %s per day.".formatted(amount(cost)));
    opening.result(
        "Brackets show 95 %% confidence intervals over %d seeds."
            .formatted(ledger.with().days().size()));
    if (!decision.principal().isEmpty()) {
      opening.result("Benefit: " + decision.principal());
    }
    if (cost.low() > 0) {
      opening.step("Keep the decision only if its benefit is worth this cost.");
    } else if (cost.high() > 0) {
      opening.step("Use more --seeds: the interval includes zero, so the cost is uncertain.");
    } else {
      opening.step("Nothing to fix: the decision added no cost in these runs.");
    }
    return opening;
  }

  private static Row daily(Ledger ledger, String label, ToDoubleFunction<ConflictCounts> count) {
    return compare(ledger, label + " per day", account -> amount(account.daily(count)));
  }

  private static Row compare(Ledger ledger, String label, Function<Account, String> figure) {
    return Row.of(label, figure.apply(ledger.without()), figure.apply(ledger.with()));
  }

  private static String amount(Interval estimate) {
    return "%s [%s, %s]"
        .formatted(number(estimate.value()), number(estimate.low()), number(estimate.high()));
  }

  /** Rounds to whole numbers from 100 on, to avoid false precision. */
  private static String number(double value) {
    return value == 0 || Math.abs(value) >= 100
        ? String.format(Locale.ROOT, "%,.0f", value)
        : String.format(Locale.ROOT, "%.2f", value);
  }

  private static String exhaustionDate(Account account) {
    Interval cost = account.dailyCost();
    return "%s [%s, %s]"
        .formatted(
            date(account.budgetExhaustedOn(cost.value())),
            date(account.budgetExhaustedOn(cost.high())),
            date(account.budgetExhaustedOn(cost.low())));
  }

  private static String date(Optional<LocalDate> date) {
    return date.map(LocalDate::toString).orElse("never");
  }
}
