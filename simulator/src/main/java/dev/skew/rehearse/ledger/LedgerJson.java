package dev.skew.rehearse.ledger;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.world.fault.Quantities;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Optional;

/** Writes a ledger as JSON. A date is null if the budget lasts over 100 years. */
public final class LedgerJson {

  private LedgerJson() {}

  /** Writes the fields of one object. */
  public static void write(JsonGenerator json, Ledger ledger) throws IOException {
    Decision decision = ledger.decision();
    json.writeStringField("decision", decision.name());
    json.writeStringField("principal", decision.principal());
    json.writeStringField("since", decision.since().toString());
    json.writeStringField("after", Quantities.duration(decision.after()));
    json.writeNumberField("seeds", ledger.with().days().size());
    writeAccount(json, "without", ledger.without());
    writeAccount(json, "with", ledger.with());
    writeEstimate(json, "interest", ledger.interest());
  }

  private static void writeAccount(JsonGenerator json, String field, Account account)
      throws IOException {
    json.writeObjectFieldStart(field);
    writeEstimate(json, "conflicts", account.daily(ConflictCounts::conflicts));
    writeEstimate(json, "manualFixes", account.daily(ConflictCounts::manualFixes));
    writeEstimate(json, "lostUpdates", account.daily(ConflictCounts::lostUpdates));
    writeEstimate(json, "lostWrites", account.daily(ConflictCounts::lostWrites));
    writeEstimate(json, "dailyCost", account.dailyCost());
    writeEstimate(json, "totalDebt", account.totalDebt());
    json.writeObjectFieldStart("bankruptcy");
    writeDate(json, "mean", account.budgetExhaustedOn(account.dailyCost().mean()));
    writeDate(json, "low", account.budgetExhaustedOn(account.dailyCost().high()));
    writeDate(json, "high", account.budgetExhaustedOn(account.dailyCost().low()));
    json.writeEndObject();
    json.writeEndObject();
  }

  private static void writeEstimate(JsonGenerator json, String field, Estimate estimate)
      throws IOException {
    json.writeObjectFieldStart(field);
    JsonText.number(json, "mean", estimate.mean());
    JsonText.number(json, "low", estimate.low());
    JsonText.number(json, "high", estimate.high());
    json.writeEndObject();
  }

  private static void writeDate(JsonGenerator json, String field, Optional<LocalDate> date)
      throws IOException {
    json.writeStringField(field, date.map(LocalDate::toString).orElse(null));
  }
}
