package dev.skew.alerts.ledger;

import dev.skew.judge.statistics.Interval;
import dev.skew.kernel.text.JsonObject;
import dev.skew.world.fault.Quantities;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** Writes a ledger as JSON. A date is null if the budget lasts over 100 years. */
public final class LedgerJson {

  private LedgerJson() {}

  /** Writes the fields of one object. */
  public static void write(JsonObject json, Ledger ledger) {
    Decision decision = ledger.decision();
    json.put("decision", decision.name())
        .put("principal", decision.principal())
        .put("since", decision.since().toString())
        .put("after", Quantities.duration(decision.after()))
        .put("seeds", ledger.with().days().size());
    writeAccount(json.putObject("without"), ledger.without());
    writeAccount(json.putObject("with"), ledger.with());
    json.put("interest", estimate(ledger.interest()));
  }

  private static void writeAccount(JsonObject json, Account account) {
    json.put("conflicts", estimate(account.daily(ConflictCounts::conflicts)))
        .put("manualFixes", estimate(account.daily(ConflictCounts::manualFixes)))
        .put("lostUpdates", estimate(account.daily(ConflictCounts::lostUpdates)))
        .put("lostWrites", estimate(account.daily(ConflictCounts::lostWrites)))
        .put("dailyCost", estimate(account.dailyCost()))
        .put("totalDebt", estimate(account.totalDebt()));
    json.putObject("bankruptcy")
        .put("mean", exhaustedOn(account, account.dailyCost().value()))
        .put("low", exhaustedOn(account, account.dailyCost().high()))
        .put("high", exhaustedOn(account, account.dailyCost().low()));
  }

  private static JsonObject.Fields estimate(Interval estimate) {
    return json ->
        json.putRounded("mean", estimate.value())
            .putRounded("low", estimate.low())
            .putRounded("high", estimate.high());
  }

  private static @Nullable String exhaustedOn(Account account, double dailyCost) {
    return account.budgetExhaustedOn(dailyCost).map(LocalDate::toString).orElse(null);
  }
}
