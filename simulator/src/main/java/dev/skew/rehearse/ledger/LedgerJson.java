package dev.skew.rehearse.ledger;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.world.fault.Quantities;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Optional;

/** A ledger for programs. A date is null where the budget lasts for more than a hundred years. */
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
    account(json, "without", ledger.without());
    account(json, "with", ledger.with());
    estimate(json, "interest", ledger.interest());
  }

  private static void account(JsonGenerator json, String field, Account account)
      throws IOException {
    json.writeObjectFieldStart(field);
    estimate(json, "conflicts", account.daily(Toll::conflicts));
    estimate(json, "manualFixes", account.daily(Toll::manualFixes));
    estimate(json, "lostUpdates", account.daily(Toll::lostUpdates));
    estimate(json, "lostWrites", account.daily(Toll::lostWrites));
    estimate(json, "dailyCost", account.dailyCost());
    estimate(json, "totalDebt", account.totalDebt());
    json.writeObjectFieldStart("bankruptcy");
    date(json, "mean", account.bankruptcy(account.dailyCost().mean()));
    date(json, "low", account.bankruptcy(account.dailyCost().high()));
    date(json, "high", account.bankruptcy(account.dailyCost().low()));
    json.writeEndObject();
    json.writeEndObject();
  }

  private static void estimate(JsonGenerator json, String field, Estimate estimate)
      throws IOException {
    json.writeObjectFieldStart(field);
    JsonText.number(json, "mean", estimate.mean());
    JsonText.number(json, "low", estimate.low());
    JsonText.number(json, "high", estimate.high());
    json.writeEndObject();
  }

  private static void date(JsonGenerator json, String field, Optional<LocalDate> date)
      throws IOException {
    json.writeStringField(field, date.map(LocalDate::toString).orElse(null));
  }
}
