package dev.skew.serve.cli.assess;

import dev.skew.rehearse.ledger.Account;
import dev.skew.rehearse.ledger.Decision;
import dev.skew.rehearse.ledger.Estimate;
import dev.skew.rehearse.ledger.Ledger;
import dev.skew.rehearse.ledger.Toll;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Console.Paint;
import dev.skew.world.fault.Quantities;
import java.io.PrintStream;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** A ledger for people: both sides beside each other, each figure above its interval. */
final class DebtText {

  private final Console console;
  private final PrintStream out;

  DebtText(Console console) {
    this.console = console;
    this.out = console.out();
  }

  void write(Ledger ledger) {
    Decision decision = ledger.decision();
    out.println(console.paint(Paint.STRONG, decision.name()));
    if (!decision.principal().isEmpty()) {
      out.println("Benefit: " + decision.principal());
    }
    out.println();
    row("", "baseline", "with the decision");
    both(ledger, "conflicts per day", account -> amount(account.daily(Toll::conflicts)));
    both(ledger, "manual fixes per day", account -> amount(account.daily(Toll::manualFixes)));
    both(ledger, "lost updates per day", account -> amount(account.daily(Toll::lostUpdates)));
    both(ledger, "lost writes per day", account -> amount(account.daily(Toll::lostWrites)));
    both(ledger, "cost per day", account -> amount(account.dailyCost()));
    both(
        ledger,
        "debt after " + Quantities.duration(decision.after()),
        each -> amount(each.totalDebt()));
    both(ledger, "budget exhausted on", DebtText::bankruptcy);
    out.println();
    out.printf(
        "The decision costs %s per day. Brackets show 95 %% confidence intervals over"
            + " %d seeds.%n",
        console.paint(Paint.STRONG, amount(ledger.interest())), ledger.with().days().size());
  }

  private void both(Ledger ledger, String what, Function<Account, String> figure) {
    row(what, figure.apply(ledger.without()), figure.apply(ledger.with()));
  }

  private void row(String what, String without, String with) {
    out.println(String.format("%-20s  %-32s  %s", what, without, with).stripTrailing());
  }

  private static String amount(Estimate estimate) {
    return "%s [%s, %s]"
        .formatted(number(estimate.mean()), number(estimate.low()), number(estimate.high()));
  }

  /** Whole numbers from a hundred on; nobody believes more digits. */
  private static String number(double value) {
    return value == 0 || Math.abs(value) >= 100
        ? String.format(Locale.ROOT, "%,.0f", value)
        : String.format(Locale.ROOT, "%.2f", value);
  }

  private static String bankruptcy(Account account) {
    Estimate cost = account.dailyCost();
    return "%s [%s, %s]"
        .formatted(
            date(account.bankruptcy(cost.mean())),
            date(account.bankruptcy(cost.high())),
            date(account.bankruptcy(cost.low())));
  }

  private static String date(Optional<LocalDate> date) {
    return date.map(LocalDate::toString).orElse("never");
  }
}
