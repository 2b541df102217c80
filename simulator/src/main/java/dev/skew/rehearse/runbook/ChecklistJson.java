package dev.skew.rehearse.runbook;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.runbook.Checklist.Item;
import java.io.IOException;
import java.util.Locale;

/** Writes runbooks and their progress as JSON. Times are virtual seconds. */
public final class ChecklistJson {

  private ChecklistJson() {}

  /** Writes the fields of one object: the list of runbooks. */
  public static void write(JsonGenerator json, Checklists checklists) throws IOException {
    json.writeArrayFieldStart("runbooks");
    for (Runbook each : checklists.runbooks()) {
      json.writeStartObject();
      writeSummary(json, each, checklists.isTriggered(each));
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  /** Writes the fields of one object: a runbook with its steps. */
  public static void write(JsonGenerator json, Checklist checklist) throws IOException {
    Runbook runbook = checklist.runbook();
    writeSummary(json, runbook, checklist.isTriggered());
    json.writeStringField("contact", runbook.contact());
    json.writeStringField("escalation", runbook.escalation());
    json.writeArrayFieldStart("steps");
    for (int i = 0; i < checklist.items().size(); i++) {
      json.writeStartObject();
      json.writeNumberField("number", i + 1);
      writeItem(json, checklist.items().get(i));
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writeSummary(JsonGenerator json, Runbook runbook, boolean isTriggered)
      throws IOException {
    json.writeStringField("name", runbook.name());
    json.writeStringField("symptom", runbook.symptom());
    JsonText.strings(json, "alerts", runbook.alerts());
    json.writeBooleanField("calledFor", isTriggered);
  }

  private static void writeItem(JsonGenerator json, Item item) throws IOException {
    Step step = item.step();
    json.writeStringField("do", step.task());
    json.writeStringField("why", step.why());
    json.writeStringField("run", step.command());
    JsonText.strings(json, "choose", step.choices());
    json.writeStringField("if", step.answer());
    json.writeStringField("state", item.state().name().toLowerCase(Locale.ROOT).replace('_', '-'));
    json.writeBooleanField("ticksItself", !step.done().isEmpty());
    if (item.sinceNanos().isPresent()) {
      json.writeNumberField("since", (double) item.sinceNanos().getAsLong() / SimTime.SECOND);
    }
    if (!item.problem().isEmpty()) {
      json.writeStringField("problem", item.problem());
    }
  }
}
