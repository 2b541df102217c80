package dev.skew.rehearse.runbook;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.runbook.Checklist.Item;
import java.util.Locale;
import java.util.stream.IntStream;

/** Writes runbooks and their progress as JSON. Times are virtual seconds. */
public final class ChecklistJson {

  private ChecklistJson() {}

  /** Writes the fields of one object: the list of runbooks. */
  public static void write(JsonObject json, Checklists checklists) {
    json.putObjects(
        "runbooks",
        checklists.listed(),
        (out, each) -> writeSummary(out, each, checklists.isTriggered(each)));
  }

  /** Writes the fields of one object: a runbook with its steps. */
  public static void write(JsonObject json, Checklist checklist) {
    Runbook runbook = checklist.runbook();
    writeSummary(json, runbook, checklist.isTriggered());
    json.put("contact", runbook.contact()).put("escalation", runbook.escalation());
    json.putUnlessEmpty("markdown", runbook.markdown());
    json.putObjects(
        "steps",
        IntStream.range(0, checklist.items().size()).boxed().toList(),
        (out, i) -> writeItem(out.put("number", i + 1), checklist.items().get(i)));
  }

  private static void writeSummary(JsonObject json, Runbook runbook, boolean isTriggered) {
    json.put("name", runbook.name())
        .put("symptom", runbook.symptom())
        .put("alerts", runbook.alerts())
        .put("calledFor", isTriggered);
  }

  private static void writeItem(JsonObject json, Item item) {
    Step step = item.step();
    json.put("do", step.task())
        .put("why", step.why())
        .put("run", step.command())
        .put("choose", step.choices())
        .put("if", step.answer())
        .put("state", item.state().name().toLowerCase(Locale.ROOT).replace('_', '-'))
        .put("ticksItself", !step.done().isEmpty());
    if (item.sinceNanos().isPresent()) {
      json.put("since", (double) item.sinceNanos().getAsLong() / SimTime.SECOND);
    }
    if (item.isSkipped()) {
      json.put("skipped", true);
    }
    json.putUnlessEmpty("problem", item.problem());
  }
}
