package dev.skew.serve.sandbox;

import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.alert.SkippedRule;
import java.util.List;

/** Messages about the ignored, approximated or skipped parts of a request's files. */
public record MonitoringNotes(List<String> notes, List<SkippedRule> skippedRules) {

  public static final MonitoringNotes NONE = new MonitoringNotes(List.of(), List.of());

  public MonitoringNotes {
    notes = List.copyOf(notes);
    skippedRules = List.copyOf(skippedRules);
  }

  /** Writes the fields that are not empty. */
  public void writeTo(JsonObject json) {
    json.putUnlessEmpty("notes", notes).putUnlessEmpty("skippedRules", skippedRules);
  }
}
